import { createHost, type HostConfiguration } from '../host/index.ts';
import type { SimulationPlan } from '../plan/index.ts';
import { manifestOf } from '../plan/manifest-of.ts';
import type { Measurer } from '../runner/index.ts';
import { playRun } from '../runner/players/play-run.ts';
import { describeRuns } from '../runner/record/describe-runs.ts';
import { playedAlgorithm, recordOf } from '../runner/record/record-of.ts';
import { setupBy } from '../runner/setup-by.ts';
import { rowOfRecord } from '../storage/run-record.ts';
import type { SimulateOptions } from './options.ts';
import type { Row } from './simulation.ts';

/** How to play a plan. */
export interface PlaySettings extends Pick<SimulateOptions, 'sample' | 'signal'> {
  readonly measurer: Measurer;
  /** Called with each warning. */
  readonly notice: (text: string) => void;
  /** Called before the runs of each combination of parameters, with what they are played by. */
  readonly onSetup: (host: HostConfiguration, maxRounds: number) => void;
  /** Called after each run with its row and, if `keepRounds` is set, the values of all nodes by round. */
  readonly onRun: (row: Row, rounds: readonly Float64Array[]) => void;
  readonly keepRounds: boolean;
}

/** Plays all runs of a plan with a single graph, in this thread. */
export async function play(plan: SimulationPlan, settings: PlaySettings): Promise<void> {
  const { sample = null, signal, onRun, keepRounds } = settings;
  const { algorithm, protocol, aggregate, seed } = plan;
  const isMeasured = algorithm.strategy.measures.includes('betweenness');
  const measured = { communities: null, betweennessSample: isMeasured ? sample : null };
  const manifest = manifestOf(plan, [measured], 'none', '');
  const { cellsOf } = describeRuns(manifest);
  const graph = plan.graphs[0].source.name;
  const host = createHost();
  for (const [index, parameters] of plan.executions.entries()) {
    const setup = await setupBy(plan, manifest, 0, index, settings, false, (work) => work());
    await host.configure(setup.host);
    settings.onSetup(setup.host, setup.run.maxRounds);
    const execution = index + 1;
    const place = { simulation: plan.name, graph, execution };
    const played = playedAlgorithm(algorithm.name, parameters);
    // The id of a simulation covers the files of its custom code, and a value has no file.
    const described = {
      ...cellsOf(graph, execution),
      ...((algorithm.sha256 ?? protocol.sha256) !== null && { id: null }),
    };
    for (let run = 1; run <= plan.spec.repetitions; run++) {
      // A short run never looks at the signal.
      signal?.throwIfAborted();
      const rounds: Float64Array[] = [];
      const keep = (_round: number, values: Float64Array) => void rounds.push(values.slice());
      const outcome = await playRun(host, setup.run, run, signal, keepRounds ? keep : undefined);
      const record = recordOf({ place, aggregate, seed, played }, run, outcome);
      onRun({ ...rowOfRecord(record), ...described } as Row, rounds);
    }
  }
}
