import { deriveKey, sequence } from '../src/base/random/index.ts';
import { validatePlansForProcesses } from '../src/hosts/executor/on-processes.ts';
import { simulationSpec } from '../src/simulator/model/settings.ts';
import type { SimulationPlan } from '../src/simulator/plan/index.ts';
import { planOne } from '../src/simulator/plan/plan.fixture.ts';
import { openProtocols, openStrategies } from '../src/simulator/plugins/index.ts';

type Graphs = Parameters<typeof planOne>[1];

/** The fields of a Simulation that decide what nodes do, with some of their values; undefined: the default. */
const FIELDS: Readonly<Record<string, readonly unknown[]>> = {
  protocol: [undefined, 'push', 'pull', 'push-sum', 'flow-updating', 'hear-twice'],
  fanOut: [undefined, 3],
  interest: [
    undefined,
    { after: 'feedback', by: 'counter', k: 2 },
    { after: 'feedback', by: 'coin', k: 3 },
    { after: 'blind', by: 'counter', k: 4 },
    { after: 'blind', by: 'coin', k: 5 },
  ],
  schedule: ['ascending', 'shuffled', 'random', 'synchronous', 'asynchronous'],
  clock: [undefined, { rate: 'degree' }],
  aggregate: ['minimum', 'maximum', 'mean'],
  faults: [
    undefined,
    { loss: 0.2 },
    { crash: { share: 0.3, at: 2, recover: 2, amnesia: true } },
    { loss: 0.1, churn: { session: { mean: 4 }, pause: { mean: 1 } } },
    { partition: { share: 0.4, from: 2, until: 4, oneWay: true } },
  ],
  start: ['random', 'source'],
  sources: [undefined, 3],
  algorithm: [
    'default',
    'default_memory',
    'default_complex_memory',
    'community_probabilities',
    'hub_score_weighted_complex_memory',
    'community_label_propagation',
    'least_recently_met',
  ],
};
/** Folders with the custom code of some combinations. */
export const CODE = { strategies: 'examples/strategies', protocols: 'examples/protocols' };
const SEED = 19;
const strategies = openStrategies([CODE.strategies], openProtocols([CODE.protocols]));
/**
 * Maximum number of rounds: as many as hosts execute in their first two calls. With clocks, only those of the first call,
 * since a round can have several turns per node, and hosts execute the turns of neighbors one after the other.
 */
const ROUNDS = 12;
const ROUNDS_WITH_CLOCKS = 4;
/** Number of random combinations from which the ones to run are chosen. */
const POOL = 3000;

/** Returns the spec of a Simulation with these fields, without its graphs. */
export function specOf(fields: Readonly<Record<string, unknown>>): object {
  const maxRounds = fields.schedule === 'asynchronous' ? ROUNDS_WITH_CLOCKS : ROUNDS;
  return { repetitions: 1, redraw: 'run', favor: 'inside', maxRounds, ...fields };
}

/** Returns the plan of a simulation with these fields. Throws if they cannot be combined, or not on several processes. */
export async function planOf(
  name: string,
  fields: Readonly<Record<string, unknown>>,
  graphs: Graphs,
): Promise<SimulationPlan> {
  const spec = simulationSpec.parse({ graphSelector: { matchLabels: {} }, ...specOf(fields) });
  const simulation = { name, spec, place: name };
  const plan = await planOne(simulation, graphs, strategies, SEED);
  validatePlansForProcesses([plan], {
    nodesPerHost: 1,
    processes: 4,
    retries: 0,
    runsAtOnce: null,
    notice() {},
  });
  return plan;
}

interface Combination {
  readonly fields: Readonly<Record<string, unknown>>;
  /** The names of all pairs of values that it contains. */
  readonly pairs: readonly string[];
}

/**
 * Returns random combinations of the fields that can be simulated on these graphs. The first ones cover all pairs of values
 * that can be combined at all, as many new pairs at a time as possible.
 *
 * @returns the combinations, and how many of them cover all pairs
 */
export async function combinations(graphs: Graphs, count: number) {
  const draw = sequence(deriveKey([SEED]));
  const pool = new Map<string, Combination>();
  for (let i = 0; i < POOL; i++) {
    const places = Object.values(FIELDS).map((values) => Math.floor(draw() * values.length));
    const key = places.join();
    if (pool.has(key)) continue;
    const fields = Object.fromEntries(
      Object.entries(FIELDS).map(([name, values], field) => [name, values[places[field]]]),
    );
    if (!(await isPossible(fields, graphs))) continue;
    const pairs = places.flatMap((a, i) =>
      places.slice(i + 1).map((b, j) => `${i}=${a} ${i + 1 + j}=${b}`),
    );
    pool.set(key, { fields, pairs });
  }
  const left = [...pool.values()];
  const missing = new Set(left.flatMap(({ pairs }) => pairs));
  const chosen: Combination['fields'][] = [];
  let covering = 0;
  while (chosen.length < count || missing.size > 0) {
    const news = left.map(({ pairs }) => pairs.filter((pair) => missing.has(pair)).length);
    const [best] = left.splice(news.indexOf(Math.max(...news)), 1);
    for (const pair of best.pairs) missing.delete(pair);
    chosen.push(best.fields);
    if (missing.size === 0 && covering === 0) covering = chosen.length;
  }
  return { chosen, covering };
}

async function isPossible(fields: Combination['fields'], graphs: Graphs): Promise<boolean> {
  try {
    await planOf('possible', fields, graphs);
    return true;
  } catch {
    return false;
  }
}
