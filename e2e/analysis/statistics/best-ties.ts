/** Checks that `best` keeps `default` where little beats it: `node e2e/analysis/statistics/best-ties.ts`. */

import { UndirectedGraph } from 'graphology';
import { best } from '../../../src/apps/library/index.ts';
import { exitCode, report } from '../../../testing/report.ts';

const GRAPHS = 20;
const wrong: string[] = [];
let kept = 0;
for (let seed = 1; seed <= GRAPHS; seed++) {
  const nodeCount = 25 + 4 * seed;
  const graph = new UndirectedGraph();
  for (let node = 0; node < nodeCount; node++)
    for (let other = 0; other < node; other++) graph.mergeEdge(other, node);
  const { algorithm, speedUp } = (await best(graph, { seed })).best;
  if (algorithm === 'default') kept++;
  else if (!(speedUp.interval.low > 1))
    wrong.push(`${nodeCount} nodes: ${algorithm}, with ${JSON.stringify(speedUp)}`);
}
report(
  `default is the pick on ${kept} of ${GRAPHS} complete graphs, and the intervals of the other picks exclude 1`,
  wrong,
);
process.exitCode = exitCode();
