/** Executes runs in this process without storing them, and draws from them. */
import assert from 'node:assert/strict';
import { parseStatistic } from '../../../src/analysis/compare/data/parse-statistic.ts';
import { buildCompletedSamples, type Sample } from '../../../src/analysis/compare/index.ts';
import { evaluateRequirement } from '../../../src/analysis/compare/questions/choice/evaluate.ts';
import { parseRequirement } from '../../../src/analysis/compare/questions/choice/requirement.ts';
import { seededDraw } from '../../../src/base/statistics/seeded-draw.fixture.ts';
import { createHost } from '../../../src/simulator/engine/index.ts';
import {
  createMeasurer,
  createRunSetup,
  executeRun,
  simulateRows,
} from '../../../src/simulator/index.ts';
import { simulationSpec } from '../../../src/simulator/model/settings.ts';
import { planOn, planResources, type SimulationPlan } from '../../../src/simulator/plan/index.ts';
import { openStrategies } from '../../../src/simulator/plugins/index.ts';
import { readResources } from '../../../src/simulator/requests/index.ts';

const quiet = () => {};
const measurer = createMeasurer({ jobs: 1, exact: true, sample: null, notice: quiet });
const strategies = openStrategies();
const { graphs } = await readResources(['examples/karate.yaml']);

type Fields = { readonly seed?: number; readonly [field: string]: unknown };

function planOf({ seed = 1, ...fields }: Fields) {
  const spec = simulationSpec.parse({ graphSelector: { matchLabels: {} }, ...fields });
  return planOn({ name: 'study', spec, place: 'here' }, graphs, strategies, seed);
}

async function simulate(plan: SimulationPlan): Promise<Sample> {
  const part = { first: 0, end: plan.spec.repetitions };
  const [simulated] = await simulateRows([plan], part, { measurer, jobs: 1, notice: quiet });
  return buildCompletedSamples(simulated)[0];
}

/** Returns the sample of a simulation with these fields on the karate club, as comparisons get it. */
export async function runSample(repetitions: number, fields: Fields): Promise<Sample> {
  return simulate(await planOf({ ...fields, repetitions }));
}

/** Like `runSample`, for a simulation with the field `nodes`. */
export async function runNetwork(repetitions: number, fields: Fields): Promise<Sample> {
  const spec = simulationSpec.parse({ ...fields, repetitions, seed: 1 });
  const simulations = [{ name: 'study', spec, place: 'here' }];
  const { planned, problems } = await planResources({
    resources: { graphs: [], simulations },
    strategies,
  });
  if (problems.length > 0) throw problems[0].error;
  return simulate(planned[0].plan);
}

/** Draws runs with replacement. They form a finished simulation, because an unfinished one meets no limit. */
export function resample(pool: Sample, count: number, draw: () => number): Sample {
  const one = () => pool.runs[Math.floor(draw() * pool.runs.length)];
  return { ...pool, planned: count, runs: Array.from({ length: count }, one) };
}

/** Throws unless 1,000 drawn runs meet a generous limit. If they could meet none, refusing false limits would prove nothing. */
export function assertCanMeet(pool: Sample, outcome: string, truth: number): void {
  const { lessIsBetter } = parseStatistic(outcome, 'outcome', [pool]);
  const limit = lessIsBetter ? `${outcome}<=${2 * truth + 0.1}` : `${outcome}>=${truth / 2}`;
  const samples = [resample(pool, 1000, seededDraw(1))];
  const { verdict, objection } = evaluateRequirement(
    samples,
    parseRequirement(limit, samples),
    0.05,
  );
  assert.equal(verdict, 'meets', `${limit} is true, but not met: ${objection?.reason ?? verdict}`);
}

/**
 * Returns the rounds of repetitions 1 to `count` on the karate club, all with the start values of seed and graph.
 *
 * @param fields fields of the Simulation's spec
 */
export async function runRounds(
  algorithm: string,
  count: number,
  fields: Fields = {},
): Promise<Float64Array> {
  const plan = await planOf({ algorithm, ...fields });
  const options = { measurer, notice: quiet };
  const setup = await createRunSetup(plan, { history: 'none' }, 0, 0, options);
  const host = createHost();
  await host.configure(setup.host);
  const rounds = new Float64Array(count);
  for (let run = 1; run <= count; run++) {
    rounds[run - 1] = (await executeRun(host, setup.run, run)).rounds;
  }
  await host.stop();
  return rounds;
}
