import type { Lease } from '../../api/index.ts';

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
