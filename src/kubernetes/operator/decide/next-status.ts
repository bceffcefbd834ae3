import { type DeploymentSpec, podNoun } from '../../../simulator/requests/deployment.ts';
import { onHosts } from '../objects/blueprint.ts';
import type { Observation } from '../observation.ts';
import { isAccepted, type SimulationStatus, withAcceptedKind } from '../status.ts';

type Condition = NonNullable<SimulationStatus['conditions']>[number];
type State = NonNullable<SimulationStatus['state']>;

/** Why a Simulation is in its state: a one-word CamelCase reason and a human-readable message. */
export interface StateReason {
  readonly reason: string;
  readonly message: string;
}

/** The status reason when pods cannot start for a cause other than insufficient capacity. */
export const CANNOT_START = 'PodsCannotStart';
/** The status reason when the runner cannot reach the storage. */
export const NO_STORAGE = 'StorageUnreachable';
/** Status reasons that need the user's attention, even though the operator keeps retrying. */
const NEEDS_ATTENTION: readonly string[] = [CANNOT_START, NO_STORAGE];

/** States in which the operator is still working on the Simulation. */
const RECONCILING: readonly State[] = ['Queued', 'Starting', 'Running'];
/** States from which a Simulation makes no progress until the user intervenes. */
const STALLED: readonly State[] = ['Refused', 'Failed'];
/**
 * Grace period for a missing Graph, in milliseconds, because a Graph may be applied shortly after its Simulation.
 * During this period the Simulation is not marked Stalled, so `kubectl wait` keeps waiting.
 */
const GRAPH_GRACE_MS = 5000;

/**
 * Builds a Simulation's conditions for the given state. Ready, Reconciling and Stalled are generic conditions that the
 * kstatus library reads, for example in Flux. The other conditions are specific to Simulations. Complete, Failed,
 * Reconciling and Stalled have a message only when they are true.
 *
 * @param accepted the message of the Accepted condition; undefined keeps the previous message
 * @param time the transition time for conditions that have changed, in ISO 8601
 */
function buildConditions(
  { status: before, generation }: Observation['simulation'],
  state: State,
  { reason, message }: StateReason,
  accepted: string | undefined,
  time: string,
): Condition[] {
  const found = (type: Condition['type']) =>
    before.conditions?.find((condition) => condition.type === type);
  const condition = (type: Condition['type'], holds: boolean, why: StateReason): Condition => {
    const status = holds ? 'True' : 'False';
    const last = found(type);
    return {
      type,
      status,
      ...why,
      observedGeneration: generation,
      lastTransitionTime: last?.status === status ? last.lastTransitionTime : time,
    };
  };
  const why = { reason, message };
  const ifTrue = (type: Condition['type'], holds: boolean) =>
    condition(type, holds, { reason, message: holds ? message : '' });
  const refused = state === 'Refused';
  const last = found('Accepted');
  const reported = last?.status === 'True' ? last.message : '';
  const acceptance = condition(
    'Accepted',
    !refused,
    refused ? why : { reason: 'Accepted', message: accepted ?? reported },
  );
  const age = Date.parse(time) - Date.parse(acceptance.lastTransitionTime);
  const isAwaitingGraph = refused && reason === 'NoGraph' && age < GRAPH_GRACE_MS;
  return [
    acceptance,
    condition('Running', state === 'Running', { reason, message: refused ? '' : message }),
    ifTrue('Complete', state === 'Complete'),
    ifTrue('Failed', state === 'Failed'),
    condition('Ready', state === 'Complete', why),
    ifTrue('Reconciling', isAwaitingGraph || RECONCILING.includes(state)),
    ifTrue('Stalled', !isAwaitingGraph && STALLED.includes(state)),
  ];
}

/**
 * Whether a status reason indicates a problem that needs the user's attention, even though the Simulation has not
 * ended.
 */
export function needsAttention({ reason }: StateReason): boolean {
  return NEEDS_ATTENTION.includes(reason);
}

const MAX_MESSAGE_LENGTH = 4000;
const MAX_LINE_LENGTH = 120;

/** Whether a Simulation is complete or has failed. */
export function isOver({ state }: SimulationStatus): boolean {
  return state === 'Complete' || state === 'Failed';
}

/** Returns the reason of a condition, or '' if the condition is missing. */
export function conditionReason(
  { conditions = [] }: SimulationStatus,
  type: Condition['type'],
): string {
  return conditions.find((condition) => condition.type === type)?.reason ?? '';
}

/** Returns the reason for a Simulation's state, from its conditions. */
export function readStateReason(status: SimulationStatus): StateReason {
  const { state = 'Queued', conditions = [] } = status;
  const type = state === 'Refused' ? 'Accepted' : 'Running';
  const { reason, message } = conditions.find((condition) => condition.type === type) ?? {
    reason: state,
    message: '',
  };
  return { reason, message };
}

/**
 * Builds a Simulation's status for the given state, including its conditions and its progress line.
 *
 * @param accepted the message of the Accepted condition; undefined keeps the previous message
 */
export function buildStatus(
  { simulation, now }: Pick<Observation, 'simulation' | 'now'>,
  state: State,
  { reason, message }: StateReason,
  changes: Partial<SimulationStatus> = {},
  accepted?: string,
): SimulationStatus {
  const truncatedMessage = message.slice(0, MAX_MESSAGE_LENGTH);
  const time = changes.completionTime ?? now.toISOString();
  const status: SimulationStatus = {
    ...simulation.status,
    ...changes,
    state,
    observedGeneration: simulation.generation,
    conditions: buildConditions(
      simulation,
      state,
      { reason, message: truncatedMessage },
      accepted,
      time,
    ),
  };
  const { requested } = simulation;
  const deployment = withAcceptedKind(
    typeof requested === 'string' ? {} : requested.deployment,
    status,
  );
  return omitUndefined({
    ...status,
    deployment: isAccepted(status) ? deployment.deployment : undefined,
    progress: formatProgressLine(status, { reason, message: truncatedMessage }, deployment),
  });
}

/**
 * Formats the line that `kubectl get` shows, which is either the progress or the current problem. If the Simulation
 * runs on workers, the line does not name a current graph, because workers run all graphs at once.
 */
function formatProgressLine(
  { state, graphs, hosts, runs, lateRuns, kept }: SimulationStatus,
  why: StateReason,
  deployment: DeploymentSpec,
): string {
  const { message } = why;
  if (state === 'Refused' || state === 'Failed' || state === 'Queued' || needsAttention(why)) {
    return message.length > MAX_LINE_LENGTH ? `${message.slice(0, MAX_LINE_LENGTH - 1)}…` : message;
  }
  return [
    graphs &&
      onHosts(deployment) &&
      `graph ${Math.min(graphs.done + 1, graphs.total)}/${graphs.total}`,
    hosts && `${podNoun(deployment)}s ${hosts.ready}/${hosts.total}`,
    runs && `runs ${runs.done}/${runs.total}`,
    lateRuns && `${lateRuns} late`,
    kept && `nodes stay up until ${kept.until}`,
  ]
    .filter(Boolean)
    .join(', ');
}

/** Returns a status without the fields that are undefined. */
function omitUndefined(status: SimulationStatus): SimulationStatus {
  return Object.fromEntries(Object.entries(status).filter(([, value]) => value !== undefined));
}
