import type { Observation } from '../observation.ts';
import type { SimulationStatus } from '../status.ts';

type Condition = NonNullable<SimulationStatus['conditions']>[number];
type State = NonNullable<SimulationStatus['state']>;

/** The reason for a Simulation's state: one word in CamelCase, and an explanation. */
export interface Why {
  readonly reason: string;
  readonly message: string;
}

/** The reason of a Simulation whose pods cannot start, for another cause than a lack of room. */
export const CANNOT_START = 'PodsCannotStart';
/** The reason of a Simulation whose runner cannot reach the storage. */
export const NO_STORAGE = 'StorageUnreachable';
/** Reasons that need attention, although the operator keeps trying. */
const TO_LOOK_INTO: readonly string[] = [CANNOT_START, NO_STORAGE];

/** States in which the operator is still working on the Simulation. */
const RECONCILING: readonly State[] = ['Queued', 'Starting', 'Running'];
/** States in which a Simulation does not proceed without help. */
const STALLED: readonly State[] = ['Refused', 'Failed'];
/**
 * A Graph may be applied shortly after its Simulation. For this many milliseconds, a missing Graph does not make the
 * Simulation Stalled, so that `kubectl wait` keeps waiting.
 */
const GRAPH_COMES = 5000;

/**
 * Returns the conditions of a Simulation in a state. kstatus, which Flux uses, reads Ready, Reconciling and Stalled of any
 * resource; the other conditions are specific to Simulations. False conditions have no message, except Running and Ready.
 *
 * @param accepted the message of the condition Accepted; undefined keeps the earlier one
 * @param time the transition time for conditions that have changed, in ISO 8601
 */
export function conditionsIn(
  { status: before, generation }: Observation['simulation'],
  state: State,
  { reason, message }: Why,
  accepted: string | undefined,
  time: string,
): Condition[] {
  const found = (type: Condition['type']) =>
    before.conditions?.find((condition) => condition.type === type);
  const condition = (type: Condition['type'], holds: boolean, why: Why): Condition => {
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
  const said = last?.status === 'True' ? last.message : '';
  const isAccepted = condition(
    'Accepted',
    !refused,
    refused ? why : { reason: 'Accepted', message: accepted ?? said },
  );
  const age = Date.parse(time) - Date.parse(isAccepted.lastTransitionTime);
  const mayCome = refused && reason === 'NoGraph' && age < GRAPH_COMES;
  return [
    isAccepted,
    condition('Running', state === 'Running', { reason, message: refused ? '' : message }),
    ifTrue('Complete', state === 'Complete'),
    ifTrue('Failed', state === 'Failed'),
    condition('Ready', state === 'Complete', why),
    ifTrue('Reconciling', mayCome || RECONCILING.includes(state)),
    ifTrue('Stalled', !mayCome && STALLED.includes(state)),
  ];
}

/** Whether a reason needs attention, although the Simulation has not ended. */
export function needsAttention({ reason }: Why): boolean {
  return TO_LOOK_INTO.includes(reason);
}
