import { onHosts } from '../objects/index.ts';
import type { Observation } from '../observation.ts';
import type { SimulationStatus } from '../status.ts';
import { conditionsIn, needsAttention, type Why } from './conditions.ts';

export type { Why };

type Condition = NonNullable<SimulationStatus['conditions']>[number];
type State = NonNullable<SimulationStatus['state']>;

const LONGEST_MESSAGE = 4000;
const LONGEST_LINE = 120;

/** Whether a Simulation is complete or has failed. */
export function isOver({ state }: SimulationStatus): boolean {
  return state === 'Complete' || state === 'Failed';
}

/** Returns the reason of a condition, or '' if the condition is missing. */
export function reasonOf({ conditions = [] }: SimulationStatus, type: Condition['type']): string {
  return conditions.find((condition) => condition.type === type)?.reason ?? '';
}

/** Returns the reason for a Simulation's state, from its conditions. */
export function whyOf(status: SimulationStatus): Why {
  const { state = 'Queued', conditions = [] } = status;
  const type = state === 'Refused' ? 'Accepted' : 'Running';
  const { reason, message } = conditions.find((one) => one.type === type) ?? {
    reason: state,
    message: '',
  };
  return { reason, message };
}

/**
 * Returns the status of a Simulation in a state, with its conditions and its progress line.
 *
 * @param accepted the message of the condition Accepted; undefined keeps the earlier one
 */
export function statusIn(
  { simulation, now }: Pick<Observation, 'simulation' | 'now'>,
  state: State,
  { reason, message }: Why,
  changes: Partial<SimulationStatus> = {},
  accepted?: string,
): SimulationStatus {
  const words = message.slice(0, LONGEST_MESSAGE);
  const time = changes.completionTime ?? now.toISOString();
  const status: SimulationStatus = {
    ...simulation.status,
    ...changes,
    state,
    observedGeneration: simulation.generation,
    conditions: conditionsIn(simulation, state, { reason, message: words }, accepted, time),
  };
  const { asked } = simulation;
  const hosted = typeof asked === 'string' || onHosts(asked.deployment);
  return defined({ ...status, progress: lineOf(status, { reason, message: words }, hosted) });
}

/**
 * Returns the line that `kubectl get` shows: the progress, or the problem. Workers play all graphs at once, so the line has
 * no current graph for them.
 */
function lineOf(
  { state, graphs, hosts, runs }: SimulationStatus,
  why: Why,
  hosted: boolean,
): string {
  const { message } = why;
  if (state === 'Refused' || state === 'Failed' || state === 'Queued' || needsAttention(why)) {
    return message.length > LONGEST_LINE ? `${message.slice(0, LONGEST_LINE - 1)}…` : message;
  }
  return [
    graphs && hosted && `graph ${Math.min(graphs.done + 1, graphs.total)}/${graphs.total}`,
    hosts && `${hosted ? 'hosts' : 'workers'} ${hosts.ready}/${hosts.total}`,
    runs && `runs ${runs.done}/${runs.total}`,
  ]
    .filter(Boolean)
    .join(', ');
}

/** Returns a status without the fields that are undefined. */
function defined(status: SimulationStatus): SimulationStatus {
  return Object.fromEntries(Object.entries(status).filter(([, value]) => value !== undefined));
}
