import type { DeploymentSpec } from '../../../../simulation/plan/index.ts';
import { onHosts, podsOf } from '../objects/index.ts';
import type { Observation } from '../observation.ts';
import { type GraphJobs, jobsInTurn } from '../owner.ts';
import type { SimulationStatus } from '../status.ts';

/** The status of an accepted Simulation. */
export type AcceptedStatus = SimulationStatus &
  Required<Pick<SimulationStatus, 'seed' | 'startTime' | 'accepted' | 'graphs'>>;

/** An accepted Simulation and its current graph. */
export interface Play extends GraphJobs {
  readonly seen: Observation;
  readonly status: AcceptedStatus;
  readonly deployment: DeploymentSpec;
  /** Whether each graph has hosts and a runner. Otherwise workers play all graphs at once. */
  readonly onHosts: boolean;
  /** The number of pods in the Job of hosts or workers. */
  readonly pods: number;
  /** "hosts" or "workers". */
  readonly word: string;
}

/** Whether a status has all fields that are needed to play the Simulation. */
export function isAccepted(status: SimulationStatus): status is AcceptedStatus {
  const { seed, startTime, accepted = [], graphs } = status;
  return (
    seed !== undefined &&
    startTime !== undefined &&
    accepted.length > 0 &&
    graphs?.total === accepted.length
  );
}

/** Returns an accepted Simulation with the graph to play next. */
export function playOf(
  seen: Observation,
  status: AcceptedStatus,
  deployment: DeploymentSpec,
): Play {
  const hosted = onHosts(deployment);
  const jobs = jobsInTurn(seen.simulation, seen.jobs);
  return {
    seen,
    status,
    deployment,
    onHosts: hosted,
    ...jobs,
    pods: podsOf(deployment, status.accepted[jobs.graph].nodes),
    word: hosted ? 'hosts' : 'workers',
  };
}
