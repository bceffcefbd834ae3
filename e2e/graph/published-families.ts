// node e2e/graph/published-families.ts: checks whether the published Holme-Kim graphs match our generator. For each of
// them, it draws 50 graphs with the same parameters. If both have the same model, the rank of the published graph among
// ours is uniformly distributed. Exits with 1 if these ranks are too high or too low overall.
import { existsSync } from 'node:fs';
import { readResources } from '../../src/simulator/requests/index.ts';
import { publicData } from '../../testing/public-data.ts';
import { drawNumbers, measure, NAMES } from './families/draw-numbers.ts';

const FOLDER = publicData('published/graphs');
const COUNT = 50;
/**
 * Limit in standard deviations; the maximum possible value is 7.1. Values of about 3 are expected: like in networkx,
 * the published hubs are slightly larger than in the model, and triangles are rarer (see draw_subset in
 * families/reference.py).
 */
const LIMIT = 5;

if (!existsSync(FOLDER)) throw new Error(`needs ${FOLDER}`);
const published = (await readResources([FOLDER])).graphs.filter(
  ({ properties }) => properties.triangleProbability !== undefined,
);
const rows = published.map(({ graph, properties }) => {
  const ours = drawNumbers(
    'holme-kim',
    {
      nodeCount: graph.nodeCount,
      newEdges: Number(properties.newEdges),
      triangleProbability: Number(properties.triangleProbability),
    },
    COUNT,
  );
  const theirs = measure(graph);
  return NAMES.map((name) => shareBelow(ours[name], theirs[name]));
});
const distances = NAMES.map((_, column) => {
  const sum = rows.reduce((sum, row) => sum + row[column] - 0.5, 0);
  return sum * Math.sqrt(12 / rows.length);
});
published.forEach(({ name }, i) => {
  console.log(
    `${name}: ${NAMES.map((measure, column) => `${measure} ${rows[i][column]}`).join(', ')}`,
  );
});
console.log(`${rows.length} graphs, in standard deviations:`);
NAMES.forEach((name, column) => {
  console.log(`${name} ${distances[column].toFixed(1)}`);
});
process.exitCode = distances.every((distance) => Math.abs(distance) < LIMIT) ? 0 : 1;

/** Equal values count half. */
function shareBelow(values: readonly number[], value: number): number {
  const sum = values.reduce((sum, other) => sum + (Math.sign(value - other) + 1) / 2, 0);
  return sum / values.length;
}
