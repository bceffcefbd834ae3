import { GossipError, spellError } from '../../base/errors/index.ts';
import { spellFlag } from '../../simulator/model/notation/to-flags.ts';
import { labelOf } from '../graph.ts';
import { valuesByEntry } from '../listed-edges.ts';
import { type GraphSource, spellSource } from '../source.ts';
import { readGraphChunks } from './graph-chunks.ts';
import { readChunksFromBytes } from './read-chunks.ts';
import type { Reading } from './reading.ts';

/** Reads the content of a file. Errors and warnings name options as flags. */
export function read(content: string | Uint8Array, name = 'g.txt', reading?: Reading) {
  return readGraphChunks(name, readChunksFromBytes(name, Buffer.from(content)), reading).then(
    (source) => spellSource(source, spellFlag),
    (error) => Promise.reject(error instanceof GossipError ? spellError(error, spellFlag) : error),
  );
}

/** Returns the edges as "a–b c–d", in the order of the nodes. With an attribute, each is "a–b:3". */
export function edgesOf({ graph, listedEdges }: GraphSource, attribute?: string): string {
  const values = attribute && valuesByEntry(graph, listedEdges!, attribute).values;
  const edges: string[] = [];
  for (let node = 0; node < graph.nodeCount; node++) {
    for (let entry = graph.offsets[node]; entry < graph.offsets[node + 1]; entry++) {
      const other = graph.neighbors[entry];
      if (other > node)
        edges.push(
          `${labelOf(graph, node)}–${labelOf(graph, other)}${values ? `:${values[entry]}` : ''}`,
        );
    }
  }
  return edges.join(' ');
}

/** Returns each run of flags in a message, as the words that a shell makes of it. */
export function advisedFlags(message: string): string[][] {
  const flag = String.raw`--(?:(?:no-)?(?:header|comments)\b|[a-z-]+ (?:'[^']*'|[^\s.]+))`;
  return Array.from(
    message.matchAll(new RegExp(`(?<=use |or )${flag}(?: ${flag})*`, 'g')),
    ([flags]) => flags.match(/'[^']*'|\S+/g)!.map((word) => word.replace(/^'(.*)'$/, '$1')),
  );
}

/** Returns the readings that a message advises. */
export function advised(message: string): Reading[] {
  return advisedFlags(message).map((words) => {
    const reading: Record<string, unknown> = {};
    while (words.length > 0) {
      const [, no, flag] = /^--(no-)?(.*)/.exec(words.shift()!)!;
      const field = flag.replace(/-(.)/g, (_, letter) => letter.toUpperCase());
      if (field === 'header' || field === 'comments') reading[field] = no === undefined;
      else if (field === 'columns' || field === 'missing')
        reading[field] = words.shift()!.split(',');
      else reading[field] = field === 'skipLines' ? Number(words.shift()) : words.shift();
    }
    return reading;
  });
}
