import { setTimeout as sleep } from 'node:timers/promises';
import { status } from '@grpc/grpc-js';
import { GossipError } from '../../base/errors/index.ts';
import type { RemoteProcess } from './remote-process.ts';

/** Watches processes during calls to them. It notices a dead or hanging process long before the deadline of a call. */
export interface ProcessWatcher {
  /**
   * Returns the result of the calls. Fails as soon as a call fails or a process is found dead or hanging.
   *
   * @param what describes the calls in the message
   * @throws GossipError `failed`, which names the dead or hanging processes if there are any, since they cause the
   * other failures; otherwise it contains the error of the call
   */
  watch<T>(what: string, calls: Promise<T>): Promise<T>;
}

/** Maximum number of processes that a message names. */
const MOST_NAMED = 3;
/** The pause between two checks of the processes, as a share of the time that they have to answer. */
const PAUSE = 1 / 5;
/** How long a process that did not answer is called again and its processor time watched, in milliseconds. */
const RECHECK = 1500;

/**
 * Creates a watcher of processes.
 *
 * @param processes the processes, with their names for messages
 * @param patience how long a process may take to answer, in milliseconds, unless it is known to compute
 */
export function watchProcesses(
  processes: readonly (RemoteProcess & { readonly name: string })[],
  patience: number,
): ProcessWatcher {
  const waiting = new Set<(said: string) => void>();
  let isWatching = false;

  /** Returns how a process ended (or null), and whether it seems to hang. */
  async function problemOf({ client, fate, isComputing }: RemoteProcess) {
    const silence = await client.describe({}, patience).then(() => null, silenceOf);
    // The sockets of a process close shortly before its exit is reported.
    const last = performance.now() + patience;
    const isEnding = () => silence === status.UNAVAILABLE && fate?.() === null;
    while (isEnding() && performance.now() < last) await sleep(10);
    const ended = fate?.() ?? null;
    if (ended !== null || silence === null) return { ended, isSilent: false };
    // On a busy machine, the answer may have arrived while this program could not read it.
    const [answersNow, computes] = await Promise.all([
      client.describe({}, RECHECK).then(
        () => true,
        (error) => silenceOf(error) === null,
      ),
      isComputing?.(RECHECK),
    ]);
    return { ended, isSilent: !answersNow && !computes };
  }

  /** Describes the processes that are dead or hang; '' if there are none. */
  async function missing(): Promise<string> {
    const hosts = await Promise.all(
      processes.map(async (process) => ({ name: process.name, ...(await problemOf(process)) })),
    );
    const gone = hosts.filter(({ ended }) => ended !== null);
    // Hosts that wait for a dead one may be silent too, so only dead ones are reported if there are any.
    const found = gone.length > 0 ? gone : hosts.filter(({ isSilent }) => isSilent);
    const said = found.map(({ name, ended }) => `${name} ${ended ?? 'does not answer'}`);
    const more = said.splice(MOST_NAMED).length;
    return said.join('; ') + (more > 0 ? `; and ${more} more` : '');
  }

  async function keepChecking(): Promise<void> {
    if (isWatching) return;
    isWatching = true;
    while (waiting.size > 0) {
      await sleep(patience * PAUSE, undefined, { ref: false });
      const said = waiting.size > 0 ? await missing() : '';
      if (said !== '') for (const fail of waiting) fail(said);
    }
    isWatching = false;
  }

  return {
    watch(what, calls) {
      return new Promise((resolve, reject) => {
        const fail = (said: string, cause?: unknown) => {
          waiting.delete(fail);
          reject(new GossipError('failed', `${what}: ${said}`, { cause }));
        };
        waiting.add(fail);
        calls.then(
          (result) => {
            waiting.delete(fail);
            resolve(result);
          },
          async (error) => fail((await missing()) || error.message, error),
        );
        void keepChecking();
      });
    },
  };
}

/**
 * Returns the status of a call that failed because the host did not answer; null for other failures, since a refusal is
 * an answer.
 */
function silenceOf({ cause }: Error): number | null {
  const { code } = (cause ?? {}) as { code?: number };
  return code === status.UNAVAILABLE || code === status.DEADLINE_EXCEEDED ? code : null;
}
