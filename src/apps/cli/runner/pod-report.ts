import { GossipError } from '../../../base/errors/index.ts';
import { createKeptLog, type Log } from '../../../cluster/http/index.ts';
import type { PlayedAssignment, ProgressTracker } from '../../../cluster/index.ts';
import { exitCodeOf } from '../terminal/interruption.ts';
import { storeLog } from './store-log.ts';
import { leaveMessage } from './termination.ts';

/** Maximum size of a stored log, in bytes. Only the end of a longer log is stored. */
const MOST_LOG = 2 ** 20;

/**
 * Reports the result of a runner pod in its log and its termination message. `finished`, `interrupted` and `failed`
 * return the exit code.
 */
export interface PodReport {
  readonly log: Log;
  finished(played: PlayedAssignment): number;
  /** Reports that a signal of onSignals stopped the pod. */
  interrupted(signal: AbortSignal): number;
  failed(error: Error): number;
  /** Stores the log beside the results, where it remains after the pod is deleted. Never throws. */
  storeLog(results: string): Promise<void>;
}

/** Creates a report that includes the number of finished runs from `progress`. */
export function createPodReport(progress: ProgressTracker): PodReport {
  const { log, text } = createKeptLog(MOST_LOG);
  return {
    log,
    finished(played) {
      log('finished', { ...played });
      leaveMessage(played);
      return 0;
    },
    interrupted(signal) {
      const { runsDone, runs } = progress.now();
      const error = `stopped by ${signal.reason}: ${runsDone} of ${runs} runs are finished and stored`;
      log(error);
      leaveMessage({ error, code: 'failed' });
      return exitCodeOf(signal);
    },
    failed(error) {
      const { runsDone, runs } = progress.now();
      const { message, stack } = error;
      const isKnown = error instanceof GossipError;
      const code = isKnown ? error.code : 'failed';
      log(message, { code, runsDone, runs, ...(!isKnown && { stack }) });
      const reason = (isKnown && error.reason) || undefined;
      leaveMessage({ error: message, code, reason });
      return code === 'input' ? 2 : 1;
    },
    async storeLog(results) {
      const { folder } = progress.now();
      if (folder === null) return;
      // A failed upload is only logged, so that it does not hide why the pod failed.
      await storeLog(results, folder, text()).catch(({ message }) =>
        log(`cannot store this log beside the results: ${message}`),
      );
    },
  };
}
