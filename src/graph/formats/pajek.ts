import { inputError, type Place } from '../../base/errors/index.ts';
import { createPairList } from '../pair-list.ts';
import type { GraphSource } from '../source.ts';
import { countUnused, type Unused } from './file-source.ts';
import { joinArcs } from './join-arcs.ts';
import { listedSource } from './listed-graph.ts';
import { readText } from './read-text.ts';

const mostBytes = 64 << 20;
const sections = ['network', 'vertices', 'edges', 'arcs', 'edgeslist', 'arcslist'];

/**
 * Reads a Pajek network (.net): *Vertices, and *Edges, *Edgeslist, *Arcs or *Arcslist. Vertices are named by their
 * labels if these are unique, otherwise by their numbers. Arcs are accepted if each has an opposite; otherwise the
 * graph is directed and is refused. Other sections are refused, too.
 *
 * @throws GossipError with file and line
 */
export async function readPajek(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
): Promise<GraphSource> {
  const text = await readText(file, chunks, mostBytes);
  const unused: Unused = new Map();
  const edges = createPairList();
  const arcs = createPairList();
  let labels: (string | undefined)[] = [];
  let section = '';

  for (const [index, line] of text.split(/\r\n|\r|\n/).entries()) {
    const place = { file, line: index + 1 };
    const words = line.match(/[^ \t]+/g) ?? ['%'];
    if (words[0].startsWith('%')) continue;
    if (words[0].startsWith('*')) {
      section = readSection(words[0], place);
      // A network may have several relations, such as *Edges :2 "is a friend of".
      if (words[1]?.startsWith(':')) countUnused(unused, 'relation');
      if (section !== 'vertices') continue;
      if (labels.length > 0)
        throw inputError('the file has a second network; put each network in its own file', {
          place,
        });
      labels = new Array(readCount(words[1], text.length, place)).fill(undefined);
    } else if (section === '') {
      throw inputError('this is not a Pajek network: those begin with *Vertices', { place });
    } else if (section === 'vertices') {
      const vertex = readVertex(words[0], labels.length, place);
      if (labels[vertex] !== undefined) throw inputError(`duplicate vertex ${words[0]}`, { place });
      labels[vertex] = readLabel(line, place);
    } else {
      const isList = section.endsWith('list');
      const ends = isList ? words : words.slice(0, 2);
      const [from, ...others] = ends.map((word) => readVertex(word, labels.length, place));
      if (others.length === 0 && !isList)
        throw inputError('an edge needs two vertices, such as 1 2', { place });
      for (const to of others) (section.startsWith('arcs') ? arcs : edges).push(from, to);
      if (words.length > ends.length) countUnused(unused, 'edge weight');
    }
  }
  joinArcs(edges, arcs, labels.length, file, (vertex) => labels[vertex] ?? String(vertex + 1));
  const nodes = labels.map((label, vertex) => ({ id: String(vertex + 1), label, place: { file } }));
  return listedSource(file, nodes, edges, unused);
}

function readSection(word: string, place: Place): string {
  const [, name] = /^\*([a-z]*)/i.exec(word) ?? [];
  const section = name.toLowerCase();
  if (sections.includes(section)) return section;
  throw inputError(
    `*${name.slice(0, 60)} is not supported; a network has *Vertices, and *Edges or *Edgeslist`,
    { place },
  );
}

/**
 * Reads the number of vertices. Vertices may have no line, but a small file must not be able to claim any amount of
 * memory.
 */
function readCount(word: string | undefined, bytes: number, place: Place): number {
  const count = Number(word);
  if (Number.isInteger(count) && count > 0 && count <= Math.max(bytes, 1000)) return count;
  throw inputError('*Vertices needs the number of vertices, such as *Vertices 34', { place });
}

function readVertex(word: string, count: number, place: Place): number {
  const number = /^\d+$/.test(word) ? Number(word) : 0;
  if (number >= 1 && number <= count) return number - 1;
  throw inputError(
    `found ${JSON.stringify(word.slice(0, 60))} instead of a vertex from 1 to ${count}, the number after *Vertices`,
    { place },
  );
}

/** A vertex's number, its label, and drawing options. Other quotes may occur only after coordinates. */
const quotedVertex = /^[ \t]*\d+[ \t]+"([^"]*)"([ \t]+[-+.\d][^"]*("[^"]*"[^"]*)*|[ \t][^"]*)?$/;
/** After a label without quotes, only coordinates may follow: another word could be part of the label. */
const plainVertex =
  /^[ \t]*\d+([ \t]+([^ \t"][^ \t]*)(([ \t]+[-+.\de]+){2,3}([ \t]+[a-z].*)?)?)?[ \t]*$/i;

function readLabel(line: string, place: Place): string | undefined {
  const quoted = quotedVertex.exec(line);
  if (quoted !== null) return quoted[1];
  const plain = plainVertex.exec(line);
  if (plain !== null) return plain[2];
  throw inputError(
    'put labels with blanks in quotes, such as 1 "New York"; they must not contain quotes',
    {
      place,
    },
  );
}
