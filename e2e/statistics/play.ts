/** Plays runs in this process without storing them. */
import { createHost } from '../../src/engine/index.ts';
import { createMeasurer, playRun, setupOf } from '../../src/simulation/index.ts';
import { planOn, readResources, simulationSpec } from '../../src/simulation/plan/index.ts';
import { openStrategies } from '../../src/simulation/plugins/index.ts';

const quiet = () => {};
const measurer = createMeasurer({ jobs: 1, exact: true, sample: null, notice: quiet });
const strategies = openStrategies();
const { graphs } = await readResources(['examples/karate.yaml']);

/**
 * Returns the rounds of repetitions 1 to `count` on the karate club, all with the start values of seed and graph.
 *
 * @param fields fields of the Simulation's spec
 */
export async function playRounds(
  algorithm: string,
  count: number,
  { seed = 1, ...fields }: { readonly seed?: number; readonly [field: string]: unknown } = {},
): Promise<Float64Array> {
  const spec = simulationSpec.parse({ graphSelector: { matchLabels: {} }, algorithm, ...fields });
  const plan = await planOn({ name: 'study', spec, place: 'here' }, graphs, strategies, seed);
  const options = { measurer, notice: quiet };
  const setup = await setupOf(plan, { history: 'none' }, 0, 0, options, false);
  const host = createHost();
  await host.configure(setup.host);
  const rounds = new Float64Array(count);
  for (let run = 1; run <= count; run++) {
    rounds[run - 1] = (await playRun(host, setup.run, run)).rounds;
  }
  await host.stop();
  return rounds;
}
