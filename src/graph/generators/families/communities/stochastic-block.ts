import * as z from 'zod';
import { inputError } from '../../../../base/errors/index.ts';
import { deriveKey, type Key, log, unit } from '../../../../base/random/index.ts';
import { formatCount } from '../../../../base/text/index.ts';
import type { EdgeList } from '../../../edge-list.ts';
import { createFamily, expectEdges } from '../../family.ts';
import { text } from '../../parameters.ts';
import { computeSkipScale } from '../erdos-renyi.ts';
import { layOut } from './sizes.ts';

/**
 * The stochastic block model: the communities of two nodes determine the probability of an edge between them (P. W.
 * Holland, K. B. Laskey, S. Leinhardt: Stochastic blockmodels, Social Networks 5, 1983).
 */
export default createFamily({
  summary: 'communities of given sizes, with an edge probability for each pair of communities',
  parameters: z.strictObject({
    sizes: text('"100,200,300"', 'community sizes, separated by commas, such as 100,200,300'),
    probabilities: text(
      '"0.1,0.01;0.01,0.2"',
      'edge probabilities between communities: one row per community, rows separated by semicolons, such as 0.1,0.01;0.01,0.2',
    ),
  }),
  sizeOf: (parameters) => {
    const sizes = parseSizes(parameters.sizes);
    const probabilities = parseProbabilities(parameters.probabilities, sizes.length);
    const nodes = sizes.reduce((sum, size) => sum + size, 0);
    return { nodes, edges: expectedEdges(sizes, probabilities) };
  },
  make(parameters, key) {
    const sizes = parseSizes(parameters.sizes);
    const probabilities = parseProbabilities(parameters.probabilities, sizes.length);
    const edges = expectEdges(expectedEdges(sizes, probabilities));
    const { communities, starts } = layOut(sizes);
    for (let row = 0; row < sizes.length; row++) {
      for (let column = 0; column <= row; column++) {
        if (probabilities[row][column] === 0) continue;
        const blockKey = deriveKey([row, column], key);
        joinBlocks(edges, starts, row, column, probabilities[row][column], blockKey);
      }
    }
    return { graph: edges.toGraph(communities.length), communities };
  },
});

/**
 * Connects each node of community `row` to each node of community `column` with the given probability. `column` must
 * not be greater than `row`. Instead of testing every node pair, this draws how many pairs to skip until the next edge.
 * A skip can continue into the pairs of the next node, so each edge needs only one random draw.
 */
function joinBlocks(
  edges: EdgeList,
  starts: Uint32Array,
  row: number,
  column: number,
  probability: number,
  { k0, k1 }: Key,
): void {
  const scale = computeSkipScale(probability);
  let draw = 0;
  const next = (other: number) => other + Math.floor(log(1 - unit(k0, k1, draw++, 0)) * scale);
  const first = starts[column];
  let other = next(first);
  for (let node = starts[row]; node < starts[row + 1]; node++) {
    const end = row === column ? node : starts[column + 1];
    for (; other < end; other = next(other + 1)) edges.add(node, other);
    other -= end - first;
  }
}

function expectedEdges(sizes: readonly number[], probabilities: readonly (readonly number[])[]) {
  let expected = 0;
  sizes.forEach((size, row) => {
    expected += ((size * (size - 1)) / 2) * probabilities[row][row];
    for (let column = 0; column < row; column++)
      expected += size * sizes[column] * probabilities[row][column];
  });
  return expected;
}

/**
 * Parses community sizes such as "100,200,300".
 *
 * @throws GossipError if a size is not an integer of at least 1
 */
function parseSizes(text: string): number[] {
  return text.split(',').map((cell, i) => {
    const size = numberIn(cell);
    if (Number.isInteger(size) && size >= 1 && size < 2 ** 32 - 1) return size;
    throw inputError(
      `sizes: size ${i + 1} is ${JSON.stringify(cell.trim())}; use positive integers separated by commas, such as 100,200,300`,
      { field: 'sizes' },
    );
  });
}

/**
 * Parses a symmetric matrix such as "0.1,0.01;0.01,0.2", with rows separated by semicolons.
 *
 * @throws GossipError if the number of rows or columns is not the number of communities, if a value is not a
 * probability, or if the matrix is not symmetric
 */
function parseProbabilities(text: string, count: number): number[][] {
  const matrixError = (problem: string) =>
    inputError(`probabilities: ${problem}`, { field: 'probabilities' });
  const rows = text.split(';').map((line) => line.split(','));
  if (rows.length !== count)
    throw matrixError(
      `it must have ${formatCount(count, 'row')} (one per community, separated by ";"), not ${rows.length}`,
    );
  const matrix = rows.map((cells, i) => {
    if (cells.length !== count)
      throw matrixError(
        `row ${i + 1} has ${formatCount(cells.length, 'value')}, but must have ${count}, one per community`,
      );
    return cells.map((cell, j) => {
      const value = numberIn(cell);
      if (value >= 0 && value <= 1) return value;
      const given = JSON.stringify(cell.trim());
      throw matrixError(`row ${i + 1}, column ${j + 1} is ${given}; use a number from 0 to 1`);
    });
  });
  for (let i = 0; i < count; i++) {
    for (let j = 0; j < i; j++) {
      if (matrix[i][j] === matrix[j][i]) continue;
      const below = matrix[i][j];
      const above = matrix[j][i];
      throw matrixError(
        `row ${i + 1}, column ${j + 1} is ${below}, but row ${j + 1}, column ${i + 1} is ${above}; edges have no direction, so the matrix must be symmetric`,
      );
    }
  }
  return matrix;
}

/** Parses a number. Returns NaN for an empty cell, which `Number` would read as 0. */
function numberIn(cell: string): number {
  return cell.trim() === '' ? Number.NaN : Number(cell);
}
