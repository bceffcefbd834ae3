/** What the faults of a simulation are. Times are milliseconds in a timed simulation, and otherwise rounds. */
import { setting } from '../../base/errors/index.ts';
import { microseconds } from '../../base/schema/units.ts';
import {
  type FaultKind,
  type FaultOf,
  hasNewAddress,
  isAmnesia,
  isLeave,
  isReturning,
  type ListedFault,
  listFaults,
} from '../model/faults/fault-list.ts';
import type { FaultSpec, LengthsSpec, SelectionSpec } from '../model/faults/fault-spec.ts';
import { timeRollout } from '../model/faults/rollout.ts';
import { parseSelection } from '../model/faults/selection.ts';
import type { SettingValues } from '../model/setting-values.ts';
import type { TimedKind } from '../record/timed-outcomes.ts';

/** A simulation, or the runs of one of its executions. */
export interface WithFaults {
  readonly faultSpec: FaultSpec;
}

interface WithSettings extends WithFaults {
  readonly settings: SettingValues;
  readonly timedKind?: Partial<TimedKind>;
}

/** A single fault or an entry of a schedule. Steady loss is neither. */
export interface Fault {
  /** What happens to the nodes. For a rolling restart, that is `restart` or `leave`. `loss` is a burst. */
  readonly kind: Exclude<FaultKind, 'rollingRestart'>;
  /** The setting that contains the fault, such as `faults.crash` or `faults.schedule`. */
  readonly path: string;
  /** The fault as the spec has it. */
  readonly fields: FaultFields;
  /** Set for a rolling restart. */
  readonly rollout?: FaultOf<'rollingRestart'>;
  readonly from: number;
  /** Its fixed end, or that of the first batch of a rolling restart. Infinity if it has none. */
  readonly until: number;
  /** Set if it strikes repeatedly at random times: the mean time for which it spares a node. */
  readonly meanUp?: number;
  /** Set if it is over at random times: the mean time for which a node is down. */
  readonly meanDown?: number;
  /** The longest time for which a repeated pause or a slow node holds a message back. */
  readonly delay: number;
  /** Whether its nodes crash or leave, and then come back. */
  readonly isRecovering: boolean;
  /** Whether its nodes come back without their state, and whether with a new address. */
  readonly losesState: boolean;
  readonly hasNewAddress: boolean;
}

type Time = number | string;

/** The fields of all kinds of faults. */
type FaultFields = SelectionSpec &
  Partial<Record<'at' | 'from' | 'until' | 'recover' | 'length' | 'every', Time>> &
  Partial<Record<'delay' | 'over' | 'grace' | 'peers', string>> &
  Partial<Record<'rate' | 'probability', number>> &
  Partial<Record<'session' | 'pause', LengthsSpec>> &
  Partial<Record<'inbound' | 'datagrams', boolean>>;

/** The path of the entries of a schedule. */
export const SCHEDULE = 'faults.schedule';

/** A schedule can have thousands of entries, and each question about a row reads them. */
const known = new WeakMap<FaultSpec, readonly Fault[]>();

/** Returns the faults of a simulation. */
export function readFaults({ faultSpec }: WithFaults): readonly Fault[] {
  if (!known.has(faultSpec)) known.set(faultSpec, listFaults(faultSpec).map(toFault));
  return known.get(faultSpec)!;
}

/** Converts a duration to milliseconds. A number of rounds stays as it is. */
export function toTime(time: Time): number {
  return typeof time === 'number' ? time : microseconds(time) / 1000;
}

function toFault(listed: ListedFault): Fault {
  const fields: FaultFields = listed.fault;
  const rollout = listed.kind === 'rollingRestart' ? listed.fault : undefined;
  const meanUp = fields.session?.mean ?? fields.every;
  const meanDown = fields.recover ?? fields.pause?.mean ?? fields.length;
  return {
    kind: isLeave(listed) ? 'leave' : listed.kind === 'rollingRestart' ? 'restart' : listed.kind,
    path: listed.isScheduled ? SCHEDULE : listed.path,
    fields,
    rollout,
    from: toTime(fields.at ?? fields.from ?? 0),
    until: rollout
      ? timeRollout({ ...rollout, count: 1 }, 1).end / 1000
      : toTime(fields.until ?? Infinity),
    meanUp: meanUp === undefined ? undefined : toTime(meanUp),
    meanDown: meanDown === undefined ? undefined : toTime(meanDown),
    delay: toTime(fields.delay ?? fields.length ?? 0),
    isRecovering: listed.kind !== 'join' && isReturning(listed),
    losesState: isAmnesia(listed),
    hasNewAddress: hasNewAddress(listed),
  };
}

/** Whether any nodes return with a new address. */
export function changesAddresses(simulation: WithFaults): boolean {
  return readFaults(simulation).some((fault) => fault.hasNewAddress);
}

/** Checks whether a simulation has a fault of one of these kinds. */
export function hasFault(simulation: WithFaults, ...kinds: Fault['kind'][]): boolean {
  return readFaults(simulation).some(({ kind }) => kinds.includes(kind));
}

/** Checks whether a simulation has a rolling restart. */
export function hasRollout(simulation: WithFaults): boolean {
  return readFaults(simulation).some(({ rollout }) => rollout);
}

/** Checks whether a simulation loses messages at random, all the time or in bursts. */
export function hasLoss(simulation: WithFaults): boolean {
  return Boolean(simulation.faultSpec.loss) || hasFault(simulation, 'loss');
}

/** Checks whether a simulation has any fault, including loss. */
export function hasAnyFault(simulation: WithFaults): boolean {
  return hasLoss(simulation) || readFaults(simulation).length > 0;
}

/** The faults that stop a node's process. */
export const STOPS: readonly Fault['kind'][] = ['crash', 'churn', 'restart', 'join', 'leave'];

/** The faults that take running nodes down, if only for a while. */
export const OUTAGES: readonly Fault['kind'][] = ['crash', 'churn', 'pause', 'restart', 'leave'];

/** Checks whether the nodes of a fault crash or leave permanently. */
export function isRemoval({ kind, isRecovering }: Fault): boolean {
  return (kind === 'crash' || kind === 'leave') && !isRecovering;
}

/** Checks whether a fault strikes at random times. */
export function isRandom({ meanUp, fields }: Fault): boolean {
  return (meanUp ?? fields.rate) !== undefined;
}

/** Returns the names of the nodes that a fault selects, if it names them. */
export function listNames({ fields: { nodes, where = '' } }: Fault): readonly string[] | undefined {
  const selection = parseSelection(where);
  const isByName = selection?.attribute === 'name' && !selection.isNegated;
  return nodes ?? (isByName ? selection.values.split('+') : undefined);
}

/** Checks whether a fault may differ between runs, in its times or in its nodes. */
export function isDrawn(fault: Fault): boolean {
  const { meanDown, rollout, fields } = fault;
  if (isRandom(fault) || meanDown !== undefined || rollout) return true;
  if (fields.count === undefined) return (fields.share ?? 1) < 1;
  return fields.count < (listNames(fault)?.length ?? Infinity);
}

/** Returns how many nodes a fault selects by name, attribute or count. Undefined for any other selection. */
export function countSelected({ fields: { nodes, count } }: Fault): number | undefined {
  return nodes ? new Set(nodes).size : count;
}

/**
 * Checks whether a fault selects all nodes, as a whole rollout does. No node is then meant to stay healthy.
 *
 * @param nodeCount the size of the network, or null if it is unknown or varies
 */
export function hasFaultOnAllNodes(simulation: WithFaults, nodeCount: number | null): boolean {
  return readFaults(simulation).some((fault) => {
    const count = countSelected(fault);
    if (count !== undefined) return count === nodeCount;
    return fault.fields.share === undefined ? fault.rollout : fault.fields.share === 1;
  });
}

/** Checks whether nodes that have crashed or left come back. */
export function hasRecoveries(simulation: WithFaults): boolean {
  return readFaults(simulation).some(({ isRecovering }) => isRecovering);
}

/** Checks whether nodes come back or join, so that they are owed items that were published without them. */
export function hasReturns(simulation: WithFaults): boolean {
  return hasRecoveries(simulation) || hasFault(simulation, 'join');
}

/** Checks whether a fault ends at a random time, so that it may still be active at the end of some runs. */
export function endsAtRandom(simulation: WithFaults): boolean {
  return readFaults(simulation).some(({ meanDown }) => meanDown);
}

/**
 * Checks two conditions: the protocol keeps full views, and a fault ends (or nodes join) before the runs end. Only if
 * both hold can a missing `agreed_ms` mean that the views had not agreed yet. If nodes recover at random times, the
 * fault may end in only some of the runs.
 */
export function hasEndingFault(simulation: WithSettings): boolean {
  const duration = Number(simulation.settings.max_duration_ms);
  const isEnding = ({ kind, from, until, meanDown }: Fault) =>
    meanDown || (kind === 'join' ? from : until) < duration;
  return simulation.timedKind?.views === 'full' && readFaults(simulation).some(isEnding);
}

/** Checks whether a fault that disturbs the nodes' views, such as message loss, stays active until the runs end. */
export function hasLastingFault(simulation: WithSettings): boolean {
  const duration = Number(simulation.settings.max_duration_ms);
  const isLasting = ({ kind, until }: Fault) =>
    ['loss', 'churn', 'slow', 'pause', 'partition'].includes(kind) && !(until < duration);
  return Boolean(simulation.faultSpec.loss) || readFaults(simulation).some(isLasting);
}

/**
 * Checks whether the faults that cause false alarms last for the whole run, so that longer runs would have the same
 * false alarm rates. A node that is gone permanently causes none.
 */
export function isSteady(simulation: WithFaults): boolean {
  return readFaults(simulation).every(
    (fault) => fault.until === Infinity && (fault.from === 0 || isRemoval(fault)),
  );
}

/** The faults that messages suggest for timed runs. */
export const EXAMPLE_FAULTS = {
  crash: setting({ faults: { crash: { count: 1, at: '10s' } } }),
  loss: setting({ faults: { loss: 0.2 } }),
  slow: setting({ faults: { slow: { count: 4, delay: '2s' } } }),
  partition: setting({ faults: { partition: { share: 0.5, from: '10s', until: '40s' } } }),
};
