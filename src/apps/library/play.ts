import { createHost } from '../../engine/index.ts';
import type { HostConfiguration } from '../../model/index.ts';
import type { Measurer } from '../../simulation/index.ts';
import type { SimulationPlan } from '../../simulation/plan/index.ts';
import { manifestOf } from '../../simulation/plan/manifest-of.ts';
import { describeRuns } from '../../simulation/record/describe-runs.ts';
import type { CommonOutcomeCells } from '../../simulation/record/outcomes.ts';
import { outcomesOf, playedAlgorithm, recordOf } from '../../simulation/record/record-of.ts';
import { playRun } from '../../simulation/run/players/play-run.ts';
import { setupBy } from '../../simulation/run/setup-by.ts';
import { rowOfRecord } from '../../simulation/storage/run-record.ts';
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
  const outcomes = outcomesOf(plan.spec);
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
      const record = recordOf({ place, aggregate, seed, played, outcomes }, run, outcome);
      onRun({ ...rowOfRecord(record), ...described } as Row satisfies CommonOutcomeCells, rounds);
    }
  }
}
