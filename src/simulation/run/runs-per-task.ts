import { chooseLoop } from '../../engine/index.ts';
import type { RecordingSetup } from './players/recording-player.ts';

/** Maximum number of runs per task. Lanes are rarely empty with many runs for each. */
const MOST_RUNS = 1024;
/** Maximum nodes times runs of a task whose runs have histories, since these may wait in memory to be written. */
const MOST_RECORDED = 2 ** 18;

/**
 * Returns how many repetitions of a setup a thread should play together: one, unless this is faster.
 *
 * @param repetitions number of repetitions that all threads share
 */
export function runsPerTask(
  { host, run }: RecordingSetup,
  repetitions: number,
  threads: number,
): number {
  if (chooseLoop(host, repetitions) !== 'lanes') return 1;
  const isRecorded =
    run.history === 'rounds' || run.history === 'changes' || (run.pictureRounds ?? 0) > 0;
  const most = isRecorded ? Math.floor(MOST_RECORDED / host.graph.nodeCount) : MOST_RUNS;
  return Math.max(1, Math.min(MOST_RUNS, most, Math.ceil(repetitions / threads)));
}
