/** Determines the faults of a simulation from its settings, which are keyed by column name. */
import { setting } from '../../base/errors/index.ts';
import {
  FAULT_COLUMNS,
  type FaultKind,
  listFaults,
  NODE_FAULTS,
} from '../../model/faults/fault-list.ts';
import type { ScheduleEntry } from '../../model/faults/fault-spec.ts';
import { type RolloutTimes, timeRollout } from '../../model/faults/rollout.ts';
import { faultValues } from '../../model/setting-values.ts';
import type { TimedKind } from '../record/timed-outcomes.ts';

interface WithSettings {
  readonly settings: Readonly<Record<string, unknown>>;
}

/** A single fault or an entry of a schedule. Steady loss is neither. */
export interface Fault {
  /** What happens to the nodes. For a rolling restart, that is `restart` or `leave`. `loss` is a burst. */
  readonly kind: Exclude<FaultKind, 'rollingRestart'>;
  /** The setting that contains the fault, such as `faults.crash` or `faults.schedule`. */
  readonly path: string;
  readonly isRolling: boolean;
  /** The fault's columns without their prefix, such as `count` and `at_ms`. */
  readonly values: Readonly<Record<string, unknown>>;
}

/** The path of the entries of a schedule. */
export const SCHEDULE = 'faults.schedule';

const known = new WeakMap<object, readonly Fault[]>();

/** Returns the faults of a simulation. */
export function readFaults({ settings }: WithSettings): readonly Fault[] {
  if (known.has(settings)) return known.get(settings)!;
  const singles = FAULT_COLUMNS.flatMap((prefix, index) => {
    const columns = Object.entries(settings).filter(([name]) => name.startsWith(`${prefix}_`));
    const values = columns.map(([name, value]) => [name.slice(prefix.length + 1), value]);
    const kind = NODE_FAULTS[index];
    return values.length === 0 ? [] : toFault(kind, `faults.${kind}`, Object.fromEntries(values));
  });
  const entries = listFaults({ schedule: parseSchedule(settings.fault_schedule) }).map(
    ({ kind, fault }) => toFault(kind, SCHEDULE, faultValues(fault)),
  );
  known.set(settings, [...singles, ...entries]);
  return known.get(settings)!;
}

/** Whether any nodes return with a new address. */
export function changesAddresses(simulation: WithSettings): boolean {
  return readFaults(simulation).some(({ values }) => values.address === 'new');
}

/** Parses a cell of the column `fault_schedule`. Any other value, such as `none`, is an empty schedule. */
export function parseSchedule(cell: unknown): ScheduleEntry[] {
  return typeof cell === 'string' && cell.startsWith('[') ? JSON.parse(cell) : [];
}

function toFault(kind: FaultKind, path: string, values: Fault['values']): Fault {
  if (kind !== 'rollingRestart') return { kind, path, values, isRolling: false };
  return { kind: values.leave === 'true' ? 'leave' : 'restart', path, values, isRolling: true };
}

/**
 * Returns the latest time at which a timed fault ends, in milliseconds; Infinity if it specifies no end.
 *
 * @param nodes how many nodes of a rolling restart to wait for
 */
export function endOf(fault: Fault, nodes = 1): number {
  if (!fault.isRolling) return Number(fault.values.until_ms ?? Infinity);
  return readRolloutTimes(fault, nodes).end / 1000;
}

/** Returns the times of a rolling restart of this many nodes. */
export function readRolloutTimes({ kind, values }: Fault, nodes = 1): RolloutTimes {
  const [at, down, wait] = ['at', 'down', 'wait'].map((name) => `${values[`${name}_ms`]}ms`);
  const [grace, stagger] = ['grace_ms', 'stagger_ms'].map((name) =>
    name in values ? `${values[name]}ms` : undefined,
  );
  const batch = Number(values.batch) || String(values.batch);
  return timeRollout({ at, down, wait, stagger, grace, batch, leave: kind === 'leave' }, nodes);
}

/** Checks whether a simulation has a fault of one of these kinds. */
export function hasFault(simulation: WithSettings, ...kinds: Fault['kind'][]): boolean {
  return readFaults(simulation).some(({ kind }) => kinds.includes(kind));
}

/** Checks whether a simulation has a rolling restart. */
export function hasRollout(simulation: WithSettings): boolean {
  return readFaults(simulation).some(({ isRolling }) => isRolling);
}

/** Checks whether a simulation loses messages at random, all the time or in bursts. */
export function hasLoss(simulation: WithSettings): boolean {
  return Number(simulation.settings.loss) > 0 || hasFault(simulation, 'loss');
}

/** Checks whether a simulation has any fault, including loss. */
export function hasAnyFault(simulation: WithSettings): boolean {
  return hasLoss(simulation) || readFaults(simulation).length > 0;
}

/** The faults that stop a node's process. */
export const STOPS: readonly Fault['kind'][] = ['crash', 'churn', 'restart', 'join', 'leave'];

/** The faults that take running nodes down, if only for a while. */
export const OUTAGES: readonly Fault['kind'][] = ['crash', 'churn', 'pause', 'restart', 'leave'];

/** Checks whether the nodes of a fault come back without their state. */
export function losesState({ kind, values }: Fault): boolean {
  return kind === 'restart' || kind === 'leave' || values.amnesia === 'true';
}

/** Returns how many nodes a fault selects by name, attribute or count. Undefined for any other selection. */
export function countSelected({ values: { nodes, count } }: Fault): number | undefined {
  return nodes?.toString().split(' ').length ?? (typeof count === 'number' ? count : undefined);
}

/**
 * Checks whether a fault selects all nodes, as a whole rollout does. No node is then meant to stay healthy.
 *
 * @param nodeCount the size of the network, or null if it is unknown or varies
 */
export function hasFaultOnAllNodes(simulation: WithSettings, nodeCount: number | null): boolean {
  return readFaults(simulation).some((fault) => {
    const count = countSelected(fault);
    if (count !== undefined) return count === nodeCount;
    return fault.values.share === undefined ? fault.isRolling : fault.values.share === 1;
  });
}

/** Checks whether the nodes of a timed fault crash or leave, and then come back. */
export function isRecovering(fault: Fault): boolean {
  return STOPS.includes(fault.kind) && (endOf(fault) < Infinity || isEndRandom(fault));
}

/** Checks whether nodes that have crashed or left come back. */
export function hasRecoveries(simulation: WithSettings): boolean {
  return readFaults(simulation).some(isRecovering);
}

/** Checks whether nodes come back or join, so that they are owed items that were published without them. */
export function hasReturns(simulation: WithSettings): boolean {
  return hasRecoveries(simulation) || hasFault(simulation, 'join');
}

function isEndRandom({ values }: Fault): boolean {
  return ['recover_ms', 'pause_mean_ms', 'length_ms'].some((name) => name in values);
}

/** Checks whether a fault ends at a random time, so that it may still be active at the end of some runs. */
export function endsAtRandom(simulation: WithSettings): boolean {
  return readFaults(simulation).some(isEndRandom);
}

/**
 * Checks two conditions: the protocol keeps full views, and a fault ends (or nodes join) before the runs end. Only if
 * both hold can a missing `agreed_ms` mean that the views had not agreed yet. If nodes recover at random times, the
 * fault may end in only some of the runs.
 */
export function hasEndingFault(
  simulation: WithSettings & { readonly timedKind?: Partial<TimedKind> },
): boolean {
  const duration = Number(simulation.settings.max_duration_ms);
  const isEnding = (fault: Fault) =>
    isEndRandom(fault) ||
    (fault.kind === 'join' ? Number(fault.values.at_ms) : endOf(fault)) < duration;
  return simulation.timedKind?.views === 'full' && readFaults(simulation).some(isEnding);
}

/** Checks whether a fault that disturbs the nodes' views, such as message loss, stays active until the runs end. */
export function hasLastingFault(simulation: WithSettings): boolean {
  const { loss, max_duration_ms: duration } = simulation.settings;
  const isLasting = (fault: Fault) =>
    ['loss', 'churn', 'slow', 'pause', 'partition'].includes(fault.kind) &&
    !(endOf(fault) < Number(duration));
  return Number(loss) > 0 || readFaults(simulation).some(isLasting);
}

/**
 * Checks whether the faults that cause false alarms last for the whole run, so that longer runs would have the same
 * false alarm rates. A node that is gone permanently causes none.
 */
export function isSteady(simulation: WithSettings): boolean {
  return readFaults(simulation).every((fault) => {
    const { from_ms: from, at_ms: at } = fault.values;
    return (
      endOf(fault) === Infinity && !from && !(at && (fault.kind === 'join' || isRecovering(fault)))
    );
  });
}

/** The faults that messages suggest for timed runs. */
export const EXAMPLE_FAULTS = {
  crash: setting({ faults: { crash: { count: 1, at: '10s' } } }),
  loss: setting({ faults: { loss: 0.2 } }),
  slow: setting({ faults: { slow: { count: 4, delay: '2s' } } }),
  partition: setting({ faults: { partition: { share: 0.5, from: '10s', until: '40s' } } }),
};
