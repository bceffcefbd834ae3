import { writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { GossipError, spellError } from '../../../base/errors/index.ts';
import { createLogTail, type Log } from '../../../base/log.ts';
import type { TerminationMessage } from '../../../kubernetes/operator/runner-messages.ts';
import type { AssignmentResult } from '../../../kubernetes/runner-pod/execute-assignment.ts';
import type { ProgressTracker } from '../../../kubernetes/runner-pod/progress.ts';
import { logsFolder } from '../../../simulator/results/index.ts';
import { openStorage } from '../../../storage/index.ts';
import { spellInPod } from '../flags/pod-spelling.ts';
import { exitCodeOf } from '../terminal/interruption.ts';

/** Maximum size of a stored log, in bytes. Only the end of a longer log is stored. */
const MAX_LOG_BYTES = 2 ** 20;

/**
 * Reports how a runner pod ended, both in the pod's log and in its Kubernetes termination message. The methods
 * `finished`, `interrupted` and `failed` each return the exit code for the process.
 */
export interface PodReport {
  readonly log: Log;
  finished(result: AssignmentResult): number;
  /** Reports that the pod was stopped by a process signal. `signal` comes from `onSignals`. */
  interrupted(signal: AbortSignal): number;
  failed(error: Error): number;
  /** Stores the log beside the results, where it remains after the pod is deleted. Never throws. */
  storeLog(results: string): Promise<void>;
}

/** Creates the reporter for this pod. Its messages take the number of finished runs from `progress`. */
export function createPodReport(progress: ProgressTracker): PodReport {
  const { log, text } = createLogTail(MAX_LOG_BYTES);
  return {
    log,
    finished(result) {
      log('finished', { ...result });
      writeTerminationMessage(result);
      return 0;
    },
    interrupted(signal) {
      const { runsDone, runs } = progress.now();
      const error = `stopped by ${signal.reason}: ${runsDone} of ${runs} runs are finished and stored`;
      log(error);
      writeTerminationMessage({ error, code: 'failed' });
      return exitCodeOf(signal);
    },
    failed(error) {
      const { runsDone, runs } = progress.now();
      const isKnown = error instanceof GossipError;
      const { message, stack } = isKnown ? spellError(error, spellInPod) : error;
      const code = isKnown ? error.code : 'failed';
      log(message, { code, runsDone, runs, ...(!isKnown && { stack }) });
      const reason = (isKnown && error.reason) || undefined;
      writeTerminationMessage({ error: message, code, reason });
      return code === 'input' ? 2 : 1;
    },
    async storeLog(results) {
      const { folder } = progress.now();
      if (folder === null) return;
      // If the upload fails, only log that failure. Throwing would hide the error that made the pod fail.
      await storeLog(results, folder, text()).catch(({ message }) =>
        log(`cannot store this log beside the results: ${message}`),
      );
    },
  };
}

/** Maximum size of a termination message on Kubernetes, in bytes. */
const MAX_TERMINATION_MESSAGE_BYTES = 4096;

/** Formats a termination message as JSON, truncating a long error to fit the size limit of Kubernetes. */
export function terminationMessage(termination: TerminationMessage): string {
  const text = JSON.stringify(termination);
  if (Buffer.byteLength(text) <= MAX_TERMINATION_MESSAGE_BYTES || !('error' in termination))
    return text;
  const { error, ...rest } = termination;
  // Characters vary in their encoded size in JSON, so shorten the error repeatedly until it fits.
  const shorter = error.slice(0, Math.floor(0.9 * error.length)).toWellFormed();
  return terminationMessage({ error: `${shorter.replace(/…$/, '')}…`, ...rest });
}

/** Writes the termination message to the file that GOSSIP_TERMINATION_LOG names, if it is set. */
function writeTerminationMessage(termination: TerminationMessage): void {
  const file = process.env.GOSSIP_TERMINATION_LOG;
  if (file === undefined || file === '') return;
  try {
    writeFileSync(file, terminationMessage(termination));
  } catch (error) {
    console.error(`gossip: GOSSIP_TERMINATION_LOG: ${(error as Error).message}`);
  }
}

/** Timeout for storing the log, in milliseconds. A pod has little time to exit, and the storage may be unreachable. */
const STORE_LOG_TIMEOUT_MS = 5000;

/**
 * Stores the log of this pod beside the results, where it remains after the pod is deleted. Replaces an earlier log of
 * the same pod.
 *
 * @param folder the simulation's folder in `results`
 * @throws the errors of openStorage and Storage.put, and a TimeoutError
 */
async function storeLog(results: string, folder: string, text: string): Promise<void> {
  const signal = AbortSignal.timeout(STORE_LOG_TIMEOUT_MS);
  const timeout = new Promise<never>((_, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason));
  });
  const pod = process.env.GOSSIP_POD || hostname();
  const key = `${logsFolder(folder)}/${pod}.log`;
  const store = async () => {
    const storage = await openStorage(results, process.env, { signal });
    await storage.put(key, text, { contentType: 'text/plain' });
  };
  await Promise.race([store(), timeout]);
}
