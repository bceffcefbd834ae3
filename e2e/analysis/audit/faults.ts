import type { FaultKind } from '../../../src/simulator/model/faults/fault-list.ts';
import {
  scheduleEntry,
  TIMED_ONLY_FAULTS,
} from '../../../src/simulator/model/faults/fault-spec.ts';
import type { Random } from './random.ts';

/** A fault flag. Times are in milliseconds, and those of a rolling restart are the latest of its last batch. */
export interface Fault {
  readonly kind: FaultKind;
  readonly value: string;
  /** Absent if the fault strikes at random. */
  readonly from?: number;
  /** Absent if the fault has no end. */
  readonly until?: number;
  /** Whether nodes lose their state, which all later items can feel. */
  readonly isReset?: boolean;
}

interface Parts {
  readonly nodes: number;
  readonly who: string;
  readonly from: number;
  readonly until: number;
  /** `from`, and both times, as they stand in a flag. */
  readonly at: string;
  readonly span: string;
}
type Form = (parts: Parts, random: Random) => Omit<Fault, 'kind'>;

const permanent: Form = ({ who, at, from }) => ({ value: `${who}@${at}`, from });
const temporary =
  (option = ''): Form =>
  ({ who, span, from, until }) => ({ value: `${who}${option}@${span}`, from, until });
const reset: Form = (parts, random) => ({ ...temporary()(parts, random), isReset: true });
const repeated =
  (rhythm: string): Form =>
  ({ who }) => ({ value: `${who}:${rhythm}` });

const rollout: Form = ({ nodes, from, until }, { pick }) => {
  const batch = pick([1, 2]);
  const stagger = pick([0, 1000]);
  const down = until - from;
  // A late start becomes a long rollout.
  const wait = Math.max(pick([0, 8000]), Math.floor(from / nodes));
  const start = Math.min(from, wait);
  const last = start + stagger + (Math.ceil(nodes / batch) - 1) * (down + wait + stagger);
  const value = `all@${start}ms:batch=${batch}:down=${down}ms:wait=${wait}ms:stagger=${stagger}ms`;
  return { value, from: last, until: last + down, isReset: true };
};

/** The forms of each declared kind of fault. Rounds use only the first. */
export const FORMS: Readonly<Record<FaultKind, readonly Form[]>> = {
  loss: [
    (_, { pick }) => ({ value: pick(['0.001', '0.2']) }),
    ({ span, from, until }, { pick }) => ({ value: `${pick(['0.5', '1'])}@${span}`, from, until }),
  ],
  crash: [permanent, temporary()],
  churn: [repeated('2s/15s'), repeated('5s/3min'), repeated('1s/300min')],
  partition: ['', ':one-way', ':inbound', ':datagrams'].map(temporary),
  pause: [temporary(), repeated('1s/20s')],
  restart: [reset],
  slow: [temporary(':2s')],
  join: [permanent],
  leave: [permanent, reset],
  rollingRestart: [rollout],
};

export const FAULT_KINDS = Object.keys(scheduleEntry.shape) as FaultKind[];
// The flag --churn only takes durations.
const NOT_IN_ROUNDS = ['churn', ...TIMED_ONLY_FAULTS.map((path) => path.join())];

/** Draws a fault that begins at `from` milliseconds. In rounds, each second is a round. */
export function drawFault(random: Random, nodes: number, from: number, isTimed: boolean): Fault {
  const kind = random.pick(FAULT_KINDS.filter((name) => isTimed || !NOT_IN_ROUNDS.includes(name)));
  return drawFaultOf(random, kind, nodes, from, isTimed);
}

/** Draws a fault of one kind. If it is temporary, it has one of the `lengths`, in milliseconds. */
export function drawFaultOf(
  random: Random,
  kind: FaultKind,
  nodes: number,
  from: number,
  isTimed: boolean,
  lengths = isTimed ? [1, 700, 8000, 50_000] : [1000, 8000],
): Fault {
  const { pick, chance } = random;
  const form = isTimed ? pick(FORMS[kind]) : FORMS[kind][0];
  const format = (ms: number) => (isTimed ? `${ms}ms` : `${1 + Math.ceil(ms / 1000)}`);
  const until = from + pick(lengths);
  const who = chance(0.1) ? '1.0' : pick(['1', '0.5', 'name=0', 'name=1']);
  const at = format(from);
  return { kind, ...form({ nodes, who, from, until, at, span: `${at}-${format(until)}` }, random) };
}

/** Returns the last time at which a fixed fault begins or ends, in milliseconds. */
export function findLastChange(faults: readonly Fault[]): number {
  return Math.max(0, ...faults.map(({ from, until }) => until ?? from ?? 0));
}
