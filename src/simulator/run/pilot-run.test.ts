import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type GraphSource, graphFromEdges } from '../../graph/index.ts';
import { modelRounds } from '../estimate/rounds.ts';
import { computeSimulationSizes } from '../estimate/sizes.ts';
import { simulationSpec } from '../model/settings.ts';
import { planOne } from '../plan/plan.fixture.ts';
import type { SimulationPlan } from '../plan/plan.ts';
import { openStrategies } from '../plugins/index.ts';
import { createMeasurer } from './measures.ts';
import { estimateRoundsByPilot } from './pilot-run.ts';

const measurer = createMeasurer({ jobs: 1, exact: true, sample: null, notice: () => {} });

function path(nodes: number, name = `path-${nodes}`): GraphSource {
  const sources = Uint32Array.from({ length: nodes - 1 }, (_, node) => node);
  return {
    name,
    labels: {},
    graphType: 'undefined',
    valueList: null,
    properties: {},
    graph: graphFromEdges(
      nodes,
      sources,
      sources.map((node) => node + 1),
    ),
    adjacencyText: null,
    file: name,
    warnings: [],
  };
}

function planOf(graphs: readonly GraphSource[], more: object = {}): Promise<SimulationPlan> {
  const spec = simulationSpec.parse({
    graphSelector: { matchLabels: {} },
    repetitions: 5,
    start: 'source',
    source: 0,
    ...more,
  });
  return planOne({ name: 'trial', spec, place: 'test' }, graphs, openStrategies(), 1);
}

test('runs a small graph, whose shape the model ignores', async () => {
  const plan = await planOf([path(200)]);
  const [model] = modelRounds(computeSimulationSizes(plan)).byGraph;
  const { byGraph, tried, unfinished } = await estimateRoundsByPilot(plan, measurer);
  assert.is(tried, 3);
  assert.is(unfinished, 0);
  assert.ok(byGraph[0] > 3 * model, `${byGraph[0]} rounds, the model says ${model}`);
});

test('runs some of many graphs and corrects the model for the others', async () => {
  const plan = await planOf(
    Array.from({ length: 40 }, (_, i) => path(100, `path-${i}`)),
    { repetitions: 1 },
  );
  const { byGraph, tried } = await estimateRoundsByPilot(plan, measurer);
  assert.is(tried, 8);
  assert.is(byGraph.length, 40);
  assert.ok(Math.max(...byGraph) < 2 * Math.min(...byGraph));
});

test('tries some of the executions', async () => {
  const plan = await planOf([path(30)], {
    algorithm: 'weighted_factor',
    favor: 'inside',
    factor: [1, 2, 4, 8],
  });
  const { tried } = await estimateRoundsByPilot(plan, measurer);
  assert.is(tried, 9);
});

test('counts runs that do not finish in pilot runs', async () => {
  const plan = await planOf([path(100_000)], { repetitions: 1 });
  const { byGraph, tried, unfinished } = await estimateRoundsByPilot(plan, measurer);
  assert.equal([tried, unfinished], [1, 1]);
  assert.is(byGraph[0], 200);
});

test('a run that reaches maxRounds counts as finished', async () => {
  const { byGraph, unfinished } = await estimateRoundsByPilot(
    await planOf([path(200)], { maxRounds: 7 }),
    measurer,
  );
  assert.equal([byGraph, unfinished], [[7], 0]);
});

test('nodes pick uniformly in pilot runs if measuring takes long', async () => {
  const measured: string[] = [];
  const watched = {
    ...measurer,
    measure: (...args: Parameters<typeof measurer.measure>) => {
      measured.push(...args[1]);
      return measurer.measure(...args);
    },
  };
  const plan = await planOf([path(50_000)], {
    algorithm: 'betweenness_weighted',
    weightingParamA: [0],
  });
  await estimateRoundsByPilot(plan, watched);
  assert.equal(measured, []);
  await estimateRoundsByPilot(
    await planOf([path(50)], { algorithm: 'betweenness_weighted', weightingParamA: [0] }),
    watched,
  );
  assert.ok(measured.includes('betweenness'));
});

test.run();
