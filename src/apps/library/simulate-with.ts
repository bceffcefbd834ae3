import { labelOf } from '../../graph/index.ts';
import { SWEEPS } from '../../model/settings.ts';
import type { Overrides } from '../../simulation/plan/index.ts';
import { planResources } from '../../simulation/plan/plan-resources.ts';
import { plainSimulation } from '../../simulation/plan/simulation.ts';
import { checkOptions, FIELDS, refuseName } from './check-options.ts';
import { createMeasurer } from './measurer.ts';
import type { SimulateOptions } from './options.ts';
import { type PlaySettings, play } from './play.ts';
import { strategiesWith } from './plugins.ts';
import { type GraphInput, readGraph } from './read-graph.ts';
import type { Row, Simulation, SimulationWithRounds } from './simulation.ts';

/**
 * Does the same as `simulate`.
 *
 * @param onSetup called with the settings of each combination of algorithm and parameters, which can replay its runs
 */
export async function simulateWith(
  graph: GraphInput,
  options: SimulateOptions,
  onSetup: PlaySettings['onSetup'],
): Promise<Simulation | SimulationWithRounds> {
  checkOptions(options);
  const source = await readGraph(graph);
  const { name = source.name, algorithm = 'default', rounds: keepRounds = false } = options;
  refuseName(name);
  const planning = await planResources({
    resources: { graphs: [source], simulations: [plainSimulation(name, 'simulate')] },
    strategies: strategiesWith(options),
    overrides: overridesOf(options, [algorithm].flat()),
  });
  if (planning.problems.length > 0) throw planning.problems[0].error;

  const plans = planning.planned.map(({ plan }) => plan);
  const ofPlans = plans.flatMap((plan) => plan.warnings);
  const warnings = new Set([...source.warnings, ...planning.warnings, ...ofPlans]);
  const rows: Row[] = [];
  const rounds: (readonly Float64Array[])[] = [];
  const notice = (text: string) => void warnings.add(text);
  const settings = {
    ...{ sample: options.sample, signal: options.signal, keepRounds, notice },
    measurer: createMeasurer(options, notice),
    onSetup,
    onRun(row: Row, values: readonly Float64Array[]) {
      rows.push(row);
      rounds.push(values);
    },
  };
  for (const plan of plans) await play(plan, settings);
  const simulation = { rows, warnings: [...warnings] };
  if (!keepRounds) return simulation;
  const played = plans[0].graphs[0].source.graph;
  const nodes = Array.from({ length: played.nodeCount }, (_, node) => labelOf(played, node));
  return { ...simulation, nodes, rounds };
}

function overridesOf(options: SimulateOptions, algorithms: readonly string[]): Overrides {
  const given: Readonly<Record<string, unknown>> = { ...options };
  const fields = FIELDS.filter((name) => given[name] !== undefined).map((name) => [
    name,
    SWEEPS.includes(name) ? [given[name]].flat() : given[name],
  ]);
  return {
    algorithms,
    fields: Object.fromEntries(fields),
    parameters: options.parameters ?? {},
    written: (field) => field,
  };
}
