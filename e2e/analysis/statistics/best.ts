/**
 * Checks the picks and intervals of `best` against many more runs, and prints the table of the README beside it:
 * `node e2e/analysis/statistics/best.ts [seeds, 20]`. No constant of the search was chosen on these graphs.
 */

import { UndirectedGraph } from 'graphology';
import louvain from 'graphology-communities-louvain';
import { listCandidates } from '../../../src/analysis/best/candidates.ts';
import { listEntrants } from '../../../src/analysis/best/search.ts';
import { edgeList } from '../../../src/apps/cli/command.fixture.ts';
import { best } from '../../../src/apps/library/index.ts';
import { planCall } from '../../../src/apps/library/simulate-with.ts';
import { mean } from '../../../src/base/statistics/index.ts';
import { generate } from '../../../src/graph/generators/index.ts';
import { createMeasurer, simulateRows } from '../../../src/simulator/index.ts';
import { createStrategies } from '../../../src/simulator/model/strategies.ts';
import { exitCode, report } from '../../../testing/report.ts';

const SEEDS = Number(process.argv[2] ?? 20);
const CHURN = { churn: { share: 0.3, session: { mean: 5 }, pause: { mean: 5 } } };
const DOWN = { crash: { share: 0.1, at: 1 } };
const CASES = [
  ['erdos-renyi', { nodeCount: 150, probability: 0.03 }, {}],
  ['holme-kim', { nodeCount: 150, newEdges: 2, triangleProbability: 0.6 }, {}],
  ['random-regular', { nodeCount: 150, degree: 4 }, {}],
  ['random-geometric', { nodeCount: 120, radius: 0.17 }, { start: 'random' }],
  ['watts-strogatz', { nodeCount: 100, neighbors: 4, probability: 0.2 }, { faults: { loss: 0.2 } }],
  ['hypercube', { dimension: 7 }, {}],
  ['barabasi-albert', { nodeCount: 60, newEdges: 2 }, { faults: CHURN }],
  ['barabasi-albert', { nodeCount: 60, newEdges: 3 }, { faults: DOWN }],
];
/** What the searches must be right about. Each of these runs has its own cluster, and no candidate is left out. */
const TRUTH = { runningFor: 40, start: 'source', seed: 0 };
const SCREENING = { first: 1, end: 201 };
const REFERENCE = { first: 1001, end: 7001 };
const TOLERANCE = 0.02;

const keyOf = ({ algorithm, parameters }) => JSON.stringify([algorithm, parameters]);

/** Generates a graph with fixed communities. Detected ones depend on the seed, so each search would need its own truth. */
function createGraph(family, parameters) {
  const text = edgeList(generate({ family, parameters, seed: 1, connect: 'largest' }).graph);
  const graph = new UndirectedGraph();
  for (const line of text.trim().split('\n')) graph.mergeEdge(...line.split(' '));
  louvain.assign(graph, { randomWalk: false });
  return graph;
}

/** Returns the mean rounds of the finalists, and of all candidates that may be the best. */
async function findTruth(graph, options, finalists) {
  const candidates = listCandidates(createStrategies());
  const algorithm = [...new Set(candidates.map((candidate) => candidate.algorithm))];
  const { plans } = await planCall(graph, { ...TRUTH, algorithm, ...options });
  const entrants = listEntrants(candidates, plans);
  const notice = () => {};
  const measurer = createMeasurer({ jobs: 1, exact: true, sample: null, notice });
  async function simulate(some, repetitions) {
    const all = await simulateRows(
      some.map(({ plan }) => plan),
      repetitions,
      { measurer, notice, jobs: 1 },
    );
    return all.map(({ rows }) => rows.map((row) => row.num_rounds));
  }
  const screened = await simulate(entrants, SCREENING);
  const leader = screened.toSorted((a, b) => mean(a) - mean(b))[0];
  // A candidate is close unless it is slower than the leader by three standard errors.
  const isClose = (rounds) => {
    const gaps = rounds.map((count, run) => count - leader[run]);
    const gap = mean(gaps);
    return gap <= 3 * Math.sqrt(mean(gaps.map((one) => (one - gap) ** 2)) / gaps.length);
  };
  const named = finalists.map(keyOf);
  const close = entrants.filter(
    ({ candidate }, index) => isClose(screened[index]) || named.includes(keyOf(candidate)),
  );
  const reference = await simulate(close, REFERENCE);
  return new Map(close.map(({ candidate }, index) => [keyOf(candidate), mean(reference[index])]));
}

const totals = { answers: 0, close: 0, allCover: 0, intervals: 0, covering: 0 };
console.log('| graph | conditions | picks within 2 % | largest gap (%) | intervals that cover |');
for (const [family, parameters, conditions] of CASES) {
  const graph = createGraph(family, parameters);
  const options = { ...conditions, communities: 'community' };
  const answers = [];
  for (let seed = 1; seed <= SEEDS; seed++) answers.push(await best(graph, { ...options, seed }));
  const truth = await findTruth(
    graph,
    options,
    answers.flatMap(({ finalists }) => finalists),
  );
  const gaps = [];
  const covers = [];
  for (const answer of answers) {
    gaps.push(truth.get(keyOf(answer.best)) / Math.min(...truth.values()) - 1);
    const baseline = truth.get(keyOf({ algorithm: 'default', parameters: {} }));
    const ofAnswer = answer.finalists.flatMap(({ speedUp: { interval }, ...row }) => {
      const ratio = baseline / truth.get(keyOf(row));
      return interval === null ? [] : interval.low <= ratio && ratio <= interval.high;
    });
    covers.push(...ofAnswer);
    totals.allCover += +ofAnswer.every(Boolean);
  }
  const close = gaps.filter((gap) => gap <= TOLERANCE).length;
  const covering = covers.filter(Boolean).length;
  console.log(
    `| ${family} | ${JSON.stringify(conditions)} | ${close} of ${SEEDS} | ${(100 * Math.max(...gaps)).toFixed(1)} | ${covering} of ${covers.length} |`,
  );
  totals.answers += SEEDS;
  totals.close += close;
  totals.intervals += covers.length;
  totals.covering += covering;
}

const { answers, close, allCover, intervals, covering } = totals;
report(
  `${close} of ${answers} picks are within 2 % of the best`,
  close >= 0.95 * answers ? [] : ['fewer than 95 %'],
);
// With 120 answers, a true coverage of 95 % shows as under 90 % in less than 1 % of cases.
report(
  `all intervals cover in ${allCover} of ${answers} answers, and ${covering} of ${intervals} single ones`,
  allCover >= 0.9 * answers ? [] : ['fewer than 90 %'],
);
process.exitCode = exitCode();
