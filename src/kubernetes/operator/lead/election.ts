// Leader election is implemented here because @kubernetes/client-node does not provide it.
import { setTimeout as sleep } from 'node:timers/promises';
import { type KubeClient, LEASE, type Lease } from '../../api/index.ts';

/** Timing of a leader election, in milliseconds. */
export interface CampaignTiming {
  /** How long a Lease is valid after a renewal. Rounded up to whole seconds when it is written to the Lease. */
  readonly duration: number;
  /**
   * How long the leader keeps leading after its last successful renewal of the Lease. After that, the `lead` callback
   * must finish within the remaining `duration - giveUp` milliseconds.
   */
  readonly giveUp: number;
  /** Time between renewals. */
  readonly renew: number;
  /** Interval at which a candidate checks the Lease. Also the delay before a failed renewal is retried. */
  readonly poll: number;
}

export interface CampaignOptions {
  readonly cluster: KubeClient;
  /** Namespace and name of the Lease. */
  readonly namespace: string;
  readonly name: string;
  /** Unique identity of this process. It must differ from that of any earlier process in the same pod. */
  readonly identity: string;
  /** Logs leadership changes and errors. */
  readonly notice?: (text: string) => void;
  /**
   * Aborting this signal makes the process leave the election. If the process is the leader, it then releases the
   * Lease.
   */
  readonly signal: AbortSignal;
  readonly timing?: Partial<CampaignTiming>;
}

const TIMING: CampaignTiming = { duration: 15_000, giveUp: 10_000, renew: 3000, poll: 1500 };

/**
 * A Lease that this process holds. `since` is when the process sent the request that wrote the Lease, according to the
 * process's own clock.
 */
interface HeldLease {
  readonly lease: Lease;
  readonly since: number;
}

/**
 * Takes part in a leader election, and calls `lead` whenever this process becomes the leader. There are never two
 * leaders at a time.
 *
 * The signal passed to `lead` aborts when the process loses leadership. `lead` must then finish within `duration -
 * giveUp` milliseconds. The Lease is released after `lead` has finished.
 *
 * Resolves once `options.signal` has aborted and `lead` has finished. If `lead` returns or throws while the process is
 * still meant to lead, the returned promise resolves or rejects accordingly.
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
  async function acquire(): Promise<HeldLease | null> {
    let seen: ObservedVersion = { version: '', at: 0 };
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

  /** Renews the Lease until `over` aborts. Returns the latest version of the Lease, or null if it was lost. */
  async function keepRenewing(
    { lease, since }: HeldLease,
    over: AbortSignal,
  ): Promise<Lease | null> {
    const left = () => Math.max(0, since + giveUp - performance.now());
    for (let wait = renew; ; ) {
      await sleep(Math.min(wait, left()), undefined, { signal: over }).catch(() => {});
      if (over.aborted) return lease;
      if (left() === 0) return null;
      try {
        const begin = performance.now();
        const wanted = heldLease(lease, identity, seconds, new Date());
        const renewed = await cluster.update(LEASE, wanted, singleAttempt(left()));
        if (renewed !== null) {
          lease = renewed;
          since = begin;
          wait = renew;
          continue;
        }
        // The update failed with a version conflict. Either another process changed the Lease, or an earlier request
        // from this process succeeded but its response was lost.
        const found = await cluster.get(LEASE, key, singleAttempt(left()));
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
      await cluster.update(LEASE, wanted, singleAttempt(poll));
    } catch (error) {
      notice(
        `cannot release the leader election Lease, so it will be left to expire: ${(error as Error).message}`,
      );
    }
  }

  async function hold(held: HeldLease): Promise<boolean> {
    const leading = new AbortController();
    const over = new AbortController();
    const stop = () => leading.abort(signal.reason);
    signal.addEventListener('abort', stop, { once: true });
    if (signal.aborted) stop();
    notice(`became the leader, as ${identity}`);
    const renewing = keepRenewing(held, over.signal).then((lease) => {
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

/**
 * The current version of a Lease, and when this process first saw that version. The time is in milliseconds, on this
 * process's clock.
 */
export interface ObservedVersion {
  readonly version: string;
  readonly at: number;
}

/** The next step of a candidate: take the Lease, or check again after this many milliseconds. */
export type Step = 'take' | number;

/**
 * Decides whether a candidate may take a Lease. A Lease may be taken if it has no holder, is held by this process, or
 * has expired. Expiry is measured from when this process saw the last renewal, so the clocks of two machines are never
 * compared.
 */
export function nextStep(lease: Lease, identity: string, seen: ObservedVersion, now: number): Step {
  const { holderIdentity, leaseDurationSeconds = 0 } = lease.spec ?? {};
  if (!holderIdentity || holderIdentity === identity) return 'take';
  const left = seen.at + leaseDurationSeconds * 1000 - now;
  return left <= 0 ? 'take' : left;
}

/**
 * Returns a copy of the Lease with this process as its holder. `lease` is the existing Lease, or just the metadata if
 * none exists.
 */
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

/** Returns a copy of the Lease without a holder, so that a candidate can take it immediately. */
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

/**
 * Returns request options for a single attempt with a deadline in milliseconds. The options also include a timeout
 * signal, because the deadline does not cover the time spent waiting for a credential plugin.
 */
function singleAttempt(deadline: number) {
  return { patience: 0, deadline, signal: AbortSignal.timeout(Math.ceil(deadline) + 100) };
}
