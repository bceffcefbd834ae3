// Our own implementation, because @kubernetes/client-node has no leader election.
import { setTimeout as sleep } from 'node:timers/promises';
import { type Cluster, LEASE, type Lease } from '../../api/index.ts';

/** Timing of a leader election, in milliseconds. */
export interface CampaignTiming {
  /** How long a Lease is valid after a renewal, in whole seconds. */
  readonly duration: number;
  /**
   * Time since the last renewal after which the holder stops leading. `duration` - `giveUp` is the time that `lead` has to
   * end.
   */
  readonly giveUp: number;
  /** Time between renewals. */
  readonly renew: number;
  /** Time between two checks by a candidate, and after a failed renewal. */
  readonly poll: number;
}

export interface CampaignOptions {
  readonly cluster: Cluster;
  /** Namespace and name of the Lease. */
  readonly namespace: string;
  readonly name: string;
  /** Unique identity of this process. An earlier process of the same pod must have another one. */
  readonly identity: string;
  /** Logs changes of the leader, and errors. */
  readonly notice?: (text: string) => void;
  /** Ends the campaign. A leader then releases the Lease. */
  readonly signal: AbortSignal;
  readonly timing?: Partial<CampaignTiming>;
}

const TIMING: CampaignTiming = { duration: 15_000, giveUp: 10_000, renew: 3000, poll: 1500 };

/** A Lease that this process holds, and when it began to write it, by its own clock. */
interface Held {
  readonly lease: Lease;
  readonly since: number;
}

/**
 * Calls `lead` whenever this process becomes the leader. There are never two leaders at a time. The signal that `lead` gets
 * aborts when the process is no longer the leader; `lead` must then end within `duration` - `giveUp`. The Lease is released
 * after `lead` has ended. Resolves when the campaign's signal has aborted and `lead` has ended, or when `lead` ends before
 * its signal aborts. Rejects if `lead` throws before its signal aborts.
 */
export async function campaign(
  options: CampaignOptions,
  lead: (signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const { cluster, namespace, name, identity, notice = () => {}, signal } = options;
  const { duration, giveUp, renew, poll } = { ...TIMING, ...options.timing };
  const key = { namespace, name };
  const seconds = Math.ceil(duration / 1000);

  /** Waits until this process holds the Lease. Returns null if the campaign has ended. */
  async function acquire(): Promise<Held | null> {
    let seen: Seen = { version: '', at: 0 };
    let failing = false;
    while (!signal.aborted) {
      let wait = poll;
      try {
        const once = { signal, patience: 0, deadline: giveUp };
        const found = await cluster.get(LEASE, key, once);
        const version = found?.metadata?.resourceVersion ?? '';
        if (version !== seen.version) seen = { version, at: performance.now() };
        const step = found === null ? 'take' : nextStep(found, identity, seen, performance.now());
        failing = false;
        if (step === 'take') {
          const since = performance.now();
          const wanted = heldLease(found ?? { metadata: key }, identity, seconds, new Date());
          const write = found === null ? cluster.create : cluster.update;
          const lease = await write(LEASE, wanted, once);
          if (lease !== null) return { lease, since };
        } else wait = Math.min(step, poll);
      } catch (error) {
        if (signal.aborted) break;
        if (!failing) notice(`cannot become the leader: ${(error as Error).message}`);
        failing = true;
      }
      await sleep(wait, undefined, { signal }).catch(() => {});
    }
    return null;
  }

  /** Renews the Lease until `over` aborts. Returns its last version, or null if the Lease was lost. */
  async function keep({ lease, since }: Held, over: AbortSignal): Promise<Lease | null> {
    const left = () => Math.max(0, since + giveUp - performance.now());
    for (let wait = renew; ; ) {
      await sleep(Math.min(wait, left()), undefined, { signal: over }).catch(() => {});
      if (over.aborted) return lease;
      if (left() === 0) return null;
      try {
        const begin = performance.now();
        const wanted = heldLease(lease, identity, seconds, new Date());
        const renewed = await cluster.update(LEASE, wanted, within(left()));
        if (renewed !== null) {
          lease = renewed;
          since = begin;
          wait = renew;
          continue;
        }
        // The Lease has changed: by an earlier request of ours whose response was lost, or by another process.
        const found = await cluster.get(LEASE, key, within(left()));
        if (found?.spec?.holderIdentity !== identity) return null;
        lease = found;
        wait = 0;
      } catch (error) {
        notice(`cannot renew the Lease: ${(error as Error).message}`);
        wait = poll;
      }
    }
  }

  async function release(lease: Lease): Promise<void> {
    try {
      const wanted = releasedLease(lease, new Date());
      await cluster.update(LEASE, wanted, within(poll));
    } catch (error) {
      notice(`cannot release the Lease, which will expire: ${(error as Error).message}`);
    }
  }

  async function hold(held: Held): Promise<boolean> {
    const leading = new AbortController();
    const over = new AbortController();
    const stop = () => leading.abort(signal.reason);
    signal.addEventListener('abort', stop, { once: true });
    if (signal.aborted) stop();
    notice(`became the leader, as ${identity}`);
    const renewing = keep(held, over.signal).then((lease) => {
      if (lease === null) {
        notice('no longer the leader');
        leading.abort(new Error('no longer the leader'));
      }
      return lease;
    });
    try {
      await lead(leading.signal);
    } catch (error) {
      if (!leading.signal.aborted) throw error;
    } finally {
      over.abort();
      signal.removeEventListener('abort', stop);
      const lease = await renewing;
      if (lease !== null) await release(lease);
    }
    return !leading.signal.aborted;
  }

  for (;;) {
    const held = await acquire();
    if (held === null || (await hold(held))) return;
  }
}

/** The current version of a Lease, and when this process first saw it, by its own clock in milliseconds. */
export interface Seen {
  readonly version: string;
  readonly at: number;
}

/** The next step of a candidate: take the Lease, or check again after this many milliseconds. */
export type Step = 'take' | number;

/**
 * Decides whether a candidate may take a Lease: nobody holds it, this process holds it, or it has expired. The time until it
 * expires is measured from when this process saw the last renewal, so that clocks of two machines are never compared.
 */
export function nextStep(lease: Lease, identity: string, seen: Seen, now: number): Step {
  const { holderIdentity, leaseDurationSeconds = 0 } = lease.spec ?? {};
  if (!holderIdentity || holderIdentity === identity) return 'take';
  const left = seen.at + leaseDurationSeconds * 1000 - now;
  return left <= 0 ? 'take' : left;
}

/** Returns the Lease as held by this process. `lease` is the existing one, or only metadata if there is none. */
export function heldLease(lease: Lease, identity: string, seconds: number, date: Date): Lease {
  const { spec = {} } = lease;
  const mine = spec.holderIdentity === identity;
  const transitions = spec.leaseTransitions ?? 0;
  return {
    metadata: lease.metadata,
    spec: {
      holderIdentity: identity,
      leaseDurationSeconds: seconds,
      acquireTime: mine ? spec.acquireTime : microTime(date),
      renewTime: microTime(date),
      leaseTransitions: mine || lease.spec === undefined ? transitions : transitions + 1,
    },
  };
}

/** Returns the Lease without a holder, so that a candidate can take it at once. */
export function releasedLease(lease: Lease, date: Date): Lease {
  const { leaseTransitions } = lease.spec ?? {};
  const renewTime = microTime(date);
  return {
    metadata: lease.metadata,
    spec: { holderIdentity: '', leaseDurationSeconds: 1, renewTime, leaseTransitions },
  };
}

/** Formats a MicroTime, for which the API server requires six decimals. */
function microTime(date: Date): string {
  return date.toISOString().replace('Z', '000Z');
}

/** One attempt with a deadline in milliseconds. The signal ends the wait for a credential plugin, which the deadline does not. */
function within(deadline: number) {
  return { patience: 0, deadline, signal: AbortSignal.timeout(Math.ceil(deadline) + 100) };
}
