import type { V1JobSpec, V1PodFailurePolicyRule } from '@kubernetes/client-node';
import type { Job, Json } from '../../api/index.ts';
import { queueOf } from '../kueue.ts';
import { jobMetadata } from './labels.ts';
import type { Making } from './making.ts';

/** The exit code after SIGTERM: 128 + 15. */
export const TOLD_TO_LEAVE = 143;
/** The exit code of a runner with invalid input. */
const BAD_INPUT = 2;

/** Rules by which disruptions (an eviction, a drained machine, a deleted pod) do not count against the retries of a Job. */
export const NOT_ITS_FAILURE: readonly Json<V1PodFailurePolicyRule>[] = [
  { action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }] },
  { action: 'Ignore', onExitCodes: { operator: 'In', values: [TOLD_TO_LEAVE] } },
];

/** The rule by which a Job fails at once on invalid input, because a retry would fail the same way. */
export const BAD_INPUT_ENDS_IT: Json<V1PodFailurePolicyRule> = {
  action: 'FailJob',
  onExitCodes: { operator: 'In', values: [BAD_INPUT] },
};

/** Returns a Job that the Simulation owns. If the Simulation is in a queue of Kueue, the Job is too. */
export function jobOf(making: Making, name: string, spec: Json<V1JobSpec>): Job {
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: jobMetadata(making, name),
    spec: {
      // A pod is replaced only after it has ended, so that two pods are never the same host.
      podReplacementPolicy: 'Failed',
      ...spec,
      // Kueue admits as many pods as `parallelism` says: all of them, or none.
      ...(queueOf(making.kueue) !== null && { suspend: true, parallelism: spec.completions }),
    },
  };
}
