import { type GossipError, inputError } from '../../base/errors/index.ts';
import { createGraphBuilder } from '../builder.ts';
import { createPairList } from '../pair-list.ts';
import type { GraphSource } from '../source.ts';
import { countUnused, fileSource, type Unused } from './file-source.ts';
import { joinArcs } from './join-arcs.ts';
import { forEachLine } from './lines.ts';

type Fail = (reason: string) => GossipError;

const ascii = new TextDecoder('latin1');

/**
 * Reads the adjacency matrix in a Matrix Market file (.mtx). It must be square and in coordinate format. Its rows are
 * the nodes 1 to n. A matrix declared as general must also be symmetric; otherwise the graph is directed and is
 * refused.
 *
 * @throws GossipError with file and line
 */
export async function readMatrixMarket(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
): Promise<GraphSource> {
  const unused: Unused = new Map();
  const entries = createPairList();
  let isGeneral = false;
  let rows = 0;
  let expected = 0;

  await forEachLine(file, chunks, (bytes, start, end, line) => {
    const fail: Fail = (reason) => inputError(reason, { place: { file, line } });
    const text = ascii.decode(bytes.subarray(start, end)).trim();
    if (line === 1) isGeneral = readHeader(text, fail);
    if (text === '' || text.startsWith('%')) return;
    const [row, column, value] = text.split(/\s+/);
    if (rows === 0) {
      rows = readInteger(row, fail);
      expected = readInteger(value, fail);
      if (column === row) return;
      throw fail(
        `an adjacency matrix must be square, but this one has ${row} rows and ${column} columns`,
      );
    }
    const pair = [readInteger(row, fail), readInteger(column, fail)];
    if (Math.max(...pair) > rows)
      throw fail(`this entry is outside the matrix, which has ${rows} rows and columns`);
    entries.push(pair[0], pair[1]);
    if (value === undefined) return;
    if (Number(value) === 0) {
      throw fail(
        'it is unclear whether an entry of 0 is an edge: remove the line, or use another value',
      );
    }
    countUnused(unused, 'edge weight');
  });

  if (rows === 0) throw inputError('the size line is missing, such as "34 34 78"', { place: file });
  if (entries.length !== expected) {
    throw inputError(
      `the size line announces ${expected} entries, but there are ${entries.length}; the file may be incomplete`,
      { place: file },
    );
  }
  // A small file must not be able to claim any amount of memory.
  if (rows > 1_000_000 && rows > 10 * expected) {
    throw inputError(`most of the ${rows} nodes have no edge; remove them`, { place: file });
  }
  let edges = entries;
  if (isGeneral) {
    edges = createPairList();
    joinArcs(edges, entries, rows + 1, file, String);
  }
  const builder = createGraphBuilder();
  for (let node = 1; node <= rows; node++) builder.addNode(node);
  for (const chunk of edges.drain()) {
    for (let i = 0; i < chunk.length; i += 2) builder.addEdge(chunk[i], chunk[i + 1]);
  }
  return fileSource(file, builder.build(), unused);
}

/** Reads the first line. Returns whether the matrix is declared as general, not symmetric. */
function readHeader(text: string, fail: Fail): boolean {
  const words = text.toLowerCase().split(/\s+/);
  const [mark, object, form, field, symmetry] = words;
  if (mark !== '%%matrixmarket') {
    throw fail('this is not a Matrix Market file: those begin with %%MatrixMarket');
  }
  if (
    object === 'matrix' &&
    form === 'coordinate' &&
    ['pattern', 'real', 'integer'].includes(field) &&
    ['general', 'symmetric'].includes(symmetry)
  ) {
    return symmetry === 'general';
  }
  throw fail(
    `"${words.slice(1, 5).join(' ').slice(0, 60)}" is not supported; use "matrix coordinate", then pattern, real or integer, then symmetric or general`,
  );
}

function readInteger(word: string | undefined, fail: Fail): number {
  const integer = /^[1-9]\d{0,14}$/.test(word ?? '') ? Number(word) : 0;
  if (integer > 0) return integer;
  throw fail(`found ${JSON.stringify((word ?? '').slice(0, 60))} instead of an integer from 1`);
}
