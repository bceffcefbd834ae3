/** Finds the faults of a timed simulation that act at the same instant, so that their order matters. */
import { microseconds } from '../../../base/schema/units.ts';
import { isAmnesia, type ListedFault, listFaults } from './fault-list.ts';
import type { FaultSpec } from './fault-spec.ts';
import { timeRollout } from './rollout.ts';

/** Evenly spaced times, in microseconds. A single time has a step of 0. */
type Times = Readonly<Record<'first' | 'last' | 'step', number>>;

/**
 * Whether a node may start without its state just as another fault ends or tells it to leave. This ignores which nodes the
 * faults select, and times that are drawn at random.
 */
export function mayCoincideWithReset(faults: FaultSpec | undefined, nodeCount?: number): boolean {
  const all = listFaults(faults).map((listed) => ({
    ...findTimes(listed, nodeCount),
    resets: listed.kind === 'join' || isAmnesia(listed),
  }));
  return all.some(
    (a) => a.resets && all.some((b) => a !== b && (meet(a.ends, b.ends) || meet(a.ends, b.leaves))),
  );
}

/** Returns when the nodes of a fault come back, and when they begin to leave. */
function findTimes(
  { kind, fault }: ListedFault,
  nodeCount: number | undefined,
): { ends?: Times; leaves?: Times } {
  switch (kind) {
    case 'rollingRestart': {
      const { interval: step, stagger, end } = timeRollout(fault, nodeCount ?? 1);
      const first = microseconds(fault.at);
      const firstEnd = first + step - microseconds(fault.wait);
      const isSized = (nodeCount ?? fault.count ?? fault.nodes) !== undefined;
      // With a stagger, only the first batch can have fixed times: it does in results from before revision 10.
      const last = stagger > 0 ? firstEnd : isSized ? end : Infinity;
      return {
        ends: { first: firstEnd, last, step },
        leaves: fault.leave ? { first, last, step } : undefined,
      };
    }
    case 'join': {
      const [first, over] = [fault.at, fault.over ?? '0s'].map(microseconds);
      return { ends: { first, last: first + over, step: over > 0 ? 1 : 0 } };
    }
    case 'leave':
      return { ends: once(fault.until), leaves: once(fault.at) };
    case 'crash':
    case 'pause':
    case 'restart':
      return { ends: once(fault.until) };
    default:
      return {};
  }
}

function once(time: string | number | undefined): Times | undefined {
  if (typeof time !== 'string') return undefined;
  return { first: microseconds(time), last: microseconds(time), step: 0 };
}

function meet(a: Times | undefined, b: Times | undefined): boolean {
  if (!a || !b || a.first > b.last || b.first > a.last) return false;
  return a.first === b.first || (a.first - b.first) % gcd(a.step, b.step) === 0;
}

function gcd(a: number, b: number): number {
  return b === 0 ? a : gcd(b, a % b);
}
