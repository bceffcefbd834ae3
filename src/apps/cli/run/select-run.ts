/** Selects one timed run for --trace, --log and --only, and writes the command that repeats a failed run. */
import { dirname } from 'node:path';
import { parametersText } from '../../../analysis/compare/data/samples.ts';
import { inputError } from '../../../base/errors/index.ts';
import { isModuleFile } from '../../../base/plugins/index.ts';
import { formatCount, quoted, shellPath } from '../../../base/text/index.ts';
import type { SimulationPlan } from '../../../simulator/plan/index.ts';
import { manifestKey, type RunPlace } from '../../../simulator/results/index.ts';
import { DEFAULT_RESULTS } from '../flags/flags.ts';
import type { RunFlags } from '../flags/run-flags.ts';

/** A run of a simulation. `graph` and `execution` are indices into the plan, and `run` counts from 1. */
export interface SelectedRun {
  readonly plan: SimulationPlan;
  readonly graph: number;
  readonly execution: number;
  readonly run: number;
}

/** Returns the first run of a simulation. */
export function firstRun(plan: SimulationPlan): SelectedRun {
  return { plan, graph: 0, execution: 0, run: 1 };
}

/** Lists the runs of some simulations. */
export function* listRuns(plans: readonly SimulationPlan[]): Iterable<SelectedRun> {
  for (const plan of plans) {
    for (const graph of plan.graphs.keys())
      for (const execution of plan.executions.keys())
        for (let run = 1; run <= plan.spec.repetitions; run++)
          yield { plan, graph, execution, run };
  }
}

/** Describes a run, for messages. */
export function describeRun(selected: SelectedRun): string {
  return `run ${selected.run} of ${describeExecution(selected)}`;
}

/** Describes the execution of a run, for messages. */
export function describeExecution({ plan, graph, execution }: SelectedRun): string {
  const { folder, graphs, executions } = plan;
  const parameters = executions.length > 1 ? ` with ${parametersText(executions[execution])}` : '';
  return `${folder} on ${graphs[graph].source.name}${parameters}`;
}

/**
 * Returns the run that --only names or, for --trace and --log alone, the first run of the first timed simulation.
 * Returns null without these flags.
 *
 * @throws GossipError `input` if there is no such run
 */
export function selectRun(plans: readonly SimulationPlan[], flags: RunFlags): SelectedRun | null {
  const flag = (['trace', 'log', 'only'] as const).find((name) => flags[name] !== undefined);
  if (flag === undefined) return null;
  const plan = plans.find(({ timedKind }) => timedKind !== undefined);
  if (plan === undefined) {
    throw inputError(
      `--${flag} only works for timed simulations: add --latency to make this simulation timed, or use --history to record the node values of each round`,
    );
  }
  if (flags.only === undefined) return firstRun(plan);
  if (plans.length > 1) {
    throw inputError(
      `--only needs one simulation, but this command has ${plans.length}: give each flag one value, or use --from with the manifest of one simulation`,
    );
  }
  if (flags.overlay !== undefined)
    throw inputError('--overlay always uses the first run: remove --only or --overlay');
  return parseOnly(flags.only, plan);
}

function parseOnly(text: string, plan: SimulationPlan): SelectedRun {
  const match = /^(?:run=)?(\d+)(?:,execution=(\d+))?(?:,graph=(.+))?$/.exec(text);
  const invalid = (problem: string) => inputError(`--only ${quoted(text)}: ${problem}`);
  if (match === null) {
    throw invalid(
      'give the number of a run, such as 3, or the form run=3,execution=2,graph=karate, in which execution and graph are optional',
    );
  }
  const [, run, execution = '1', name = plan.graphs[0].source.name] = match;
  for (const [noun, given, count] of [
    ['run', run, plan.spec.repetitions],
    ['execution', execution, plan.executions.length],
  ] as const) {
    if (Number(given) >= 1 && Number(given) <= count) continue;
    throw invalid(
      `${plan.name} has ${formatCount(count, noun)}, so choose a number from 1 to ${count}`,
    );
  }
  const graph = plan.graphs.findIndex(({ source }) => source.name === name);
  if (graph === -1)
    throw invalid(
      `${plan.name} has no such graph; its first graph is ${plan.graphs[0].source.name}`,
    );
  return { plan, graph, execution: Number(execution) - 1, run: Number(run) };
}

/**
 * Returns the line that tells how to repeat a failed run with its log, or null unless its protocol is custom. The
 * command starts from the stored manifest, which has the seed, and which `run`, `compare` and `study` all write.
 */
export function describeRepeat(
  plans: readonly SimulationPlan[],
  { simulation, folder, graph, execution, executions, run }: RunPlace,
  { results = DEFAULT_RESULTS }: Pick<RunFlags, 'results'>,
): string | null {
  const { protocol, algorithm, graphs } =
    plans.find((plan) => plan.folder === folder) ?? plans.find(({ name }) => name === simulation)!;
  if (protocol.sha256 === null) return null;
  const only = [
    `run=${run}`,
    ...(executions > 1 ? [`execution=${execution}`] : []),
    ...(graphs.length > 1 ? [`graph=${graph}`] : []),
  ];
  const command = [
    `gossip run --from ${shellPath(`${results}/${manifestKey(folder)}`)}`,
    // In a folder, a script of the same name would hide a module.
    isModuleFile(protocol.file)
      ? `--programs ${shellPath(protocol.file)}`
      : `--protocols ${shellPath(dirname(protocol.file))}`,
    ...(algorithm.sha256 === null ? [] : [`--strategies ${shellPath(dirname(algorithm.file))}`]),
    `--only ${only.join(',')} --log run-${run}.log`,
  ];
  return `To repeat only this run and write its log, run\n${command.join(' ')}`;
}
