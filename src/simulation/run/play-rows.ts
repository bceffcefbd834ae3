import {
  FEW_EXCHANGES,
  manifestOf,
  type Part,
  type SimulationPlan,
  sizeOfPart,
} from '../plan/index.ts';
import { recordOf } from '../record/record-of.ts';
import { recordedExecution } from '../record/recorded.ts';
import { type RunRow, rowOfRecord } from '../storage/index.ts';
import { createPlayer } from './players/player.ts';
import { type KeepingPlayer, keepRounds } from './players/recording-player.ts';
import { createThreadPlayer } from './players/thread-player.ts';
import type { PlayedSimulation } from './run.ts';
import type { RunOptions } from './run-options.ts';
import { setupOf } from './run-setup.ts';

/**
 * Plays some repetitions (from 1) of every execution on every graph in memory. Returns the rows that runSimulations
 * would record, but stores nothing. The manifests lack communities and samples.
 */
export async function playRows(
  plans: readonly SimulationPlan[],
  repetitions: Part,
  options: Pick<RunOptions, 'measurer' | 'jobs' | 'notice'>,
): Promise<PlayedSimulation[]> {
  const count = sizeOfPart(repetitions);
  const nodes = plans
    .flatMap(({ graphs, executions }) =>
      graphs.map(({ source }) => source.graph.nodeCount * executions.length),
    )
    .reduce((sum, more) => sum + more, 0);
  const threads = Math.min(options.jobs, count);
  const useThreads = threads > 1 && nodes * count > FEW_EXCHANGES;
  const players = useThreads
    ? Array.from({ length: threads }, createThreadPlayer)
    : [keepRounds(createPlayer())];
  try {
    const played: PlayedSimulation[] = [];
    for (const plan of plans) {
      played.push(await playPlan(plan, repetitions, players, options, useThreads));
    }
    return played;
  } finally {
    await Promise.all(players.map((player) => player.close()));
  }
}

async function playPlan(
  plan: SimulationPlan,
  { first, end }: Part,
  players: readonly KeepingPlayer[],
  options: Pick<RunOptions, 'measurer' | 'notice'>,
  share: boolean,
): Promise<PlayedSimulation> {
  const measured = plan.graphs.map(() => ({ communities: null, betweennessSample: null }));
  const manifest = manifestOf(plan, measured, 'none', '');
  const rows: RunRow[] = [];
  for (const graph of plan.graphs.keys()) {
    for (const execution of plan.executions.keys()) {
      const setup = await setupOf(plan, manifest, graph, execution, options, share);
      const recorded = recordedExecution(plan, manifest, graph, execution + 1);
      const from = rows.length;
      await Promise.all(
        players.map(async (player, index) => {
          const runs: number[] = [];
          for (let run = first + index; run < end; run += players.length) runs.push(run);
          await player.playAll(setup, runs, async (run, outcome) => {
            rows[from + run - first] = rowOfRecord(recordOf(recorded, run, outcome));
          });
        }),
      );
    }
  }
  return { plan, manifest, rows };
}
