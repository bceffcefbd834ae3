import { setTimeout as sleep } from 'node:timers/promises';
import { type ServiceError, status } from '@grpc/grpc-js';
import {
  errorText,
  GossipError,
  joinMessages,
  type Message,
  msg,
} from '../../base/errors/index.ts';
import type { RemoteProcess } from './remote-process.ts';

/**
 * Monitors processes while calls to them are in flight, and detects a dead or hung process long before a call's
 * deadline.
 */
export interface ProcessWatcher {
  /**
   * Returns the result of `calls`. Fails as soon as a call fails or a process is found to be dead or hung.
   *
   * @param what describes the calls in the error message
   * @throws GossipError `failed`. If any processes are dead, hung or taken over, the message names them, because they
   * are the root cause of other failures. Otherwise, the message contains the error of the failed call.
   */
  watch<T>(what: string, calls: Promise<T>): Promise<T>;
  /** Returns an error if another runner has taken over a process, or null if none has. */
  findTakeover(): Promise<GossipError | null>;
}

interface ProcessState {
  /** How it ended, or null if it has not. */
  readonly ended: Message | null;
  /** Whether it appears to be hung. */
  readonly isSilent: boolean;
  /** Whether another runner has configured it. */
  readonly isTaken: boolean;
}

const MAX_NAMED = 3;
/** The interval between liveness checks, as a fraction of the response timeout. */
const CHECK_INTERVAL_FRACTION = 1 / 5;
/**
 * How long to keep checking a process that missed its first liveness check, in milliseconds. During this time, the
 * process is called again and its CPU time is watched.
 */
const RECHECK_MS = 1500;

/**
 * Creates a watcher for the given processes.
 *
 * @param processes the processes, with their names for error messages
 * @param timeoutMs how long a process may take to respond, in milliseconds. A process that is known to be using the CPU
 * may take longer.
 * @param getEpoch returns the epoch of this runner's latest configuration. A process with a later one has another runner.
 */
export function watchProcesses(
  processes: readonly (RemoteProcess & { readonly name: string })[],
  timeoutMs: number,
  getEpoch: () => number,
): ProcessWatcher {
  const waiting = new Set<(problem: Message) => void>();
  let isWatching = false;

  async function checkProcess({ client, fate, isComputing }: RemoteProcess): Promise<ProcessState> {
    let isTaken = false;
    const noResponseStatus = await client.describe({}, timeoutMs).then(({ epoch }) => {
      isTaken = epoch > getEpoch();
      return null;
    }, toNoResponseStatus);
    // A process's sockets close shortly before its exit is reported, so wait for that report.
    const last = performance.now() + timeoutMs;
    const isEnding = () => noResponseStatus === status.UNAVAILABLE && fate?.() === null;
    while (isEnding() && performance.now() < last) await sleep(10);
    const ended = fate?.() ?? null;
    if (ended !== null || noResponseStatus === null) return { ended, isSilent: false, isTaken };
    // Check again before declaring the host hung. On a busy machine, its response may have arrived while the runner had
    // no CPU time to read it.
    const [answersNow, computes] = await Promise.all([
      client.describe({}, RECHECK_MS).then(
        () => true,
        (error) => toNoResponseStatus(error) === null,
      ),
      isComputing?.(RECHECK_MS),
    ]);
    return { ended, isSilent: !answersNow && !computes, isTaken };
  }

  function checkProcesses(): Promise<(ProcessState & { name: string })[]> {
    return Promise.all(
      processes.map(async (process) => ({ name: process.name, ...(await checkProcess(process)) })),
    );
  }

  /** Describes the processes that are taken over, dead or hung. Returns '' if there are none. */
  async function describeFailedProcesses(): Promise<Message> {
    const hosts = await checkProcesses();
    const taken = hosts.find(({ isTaken }) => isTaken);
    if (taken !== undefined) return describeTakeover(taken.name);
    const gone = hosts.filter(({ ended }) => ended !== null);
    // If any hosts are dead, report only the dead hosts. Other hosts may be unresponsive merely because they are
    // waiting for a dead host.
    const found = gone.length > 0 ? gone : hosts.filter(({ isSilent }) => isSilent);
    const problems = found.map(({ name, ended }) => msg`${name} ${ended ?? 'does not answer'}`);
    const more = problems.splice(MAX_NAMED).length;
    return joinMessages(more > 0 ? [...problems, `and ${more} more`] : problems, '; ');
  }

  async function keepChecking(): Promise<void> {
    if (isWatching) return;
    isWatching = true;
    while (waiting.size > 0) {
      await sleep(timeoutMs * CHECK_INTERVAL_FRACTION, undefined, { ref: false });
      const problem = waiting.size > 0 ? await describeFailedProcesses() : '';
      if (problem !== '') for (const fail of waiting) fail(problem);
    }
    isWatching = false;
  }

  return {
    watch(what, calls) {
      return new Promise((resolve, reject) => {
        const fail = (problem: Message, cause?: unknown) => {
          waiting.delete(fail);
          reject(new GossipError('failed', msg`${what}: ${problem}`, { cause }));
        };
        waiting.add(fail);
        calls.then(
          (result) => {
            waiting.delete(fail);
            resolve(result);
          },
          async (error) => fail((await describeFailedProcesses()) || errorText(error), error),
        );
        void keepChecking();
      });
    },
    async findTakeover() {
      const taken = (await checkProcesses()).find(({ isTaken }) => isTaken);
      return taken ? new GossipError('failed', describeTakeover(taken.name)) : null;
    },
  };
}

/**
 * Returns the gRPC status of a call that failed because the host did not respond. Returns null for any other failure,
 * because an error response still shows that the host is alive.
 */
function toNoResponseStatus({ cause }: Error): number | null {
  const { code, details = '' } = (cause ?? {}) as Partial<ServiceError>;
  // grpc-js reports a write to a connection that the host has just closed (EPIPE) as a reset with the status INTERNAL.
  if (code === status.INTERNAL && details.includes('RST_STREAM')) return status.UNAVAILABLE;
  return code === status.UNAVAILABLE || code === status.DEADLINE_EXCEEDED ? code : null;
}

function describeTakeover(host: string): string {
  return `another runner has taken over ${host}: hosts serve one runner at a time, so run one after the other, or give each its own hosts`;
}
