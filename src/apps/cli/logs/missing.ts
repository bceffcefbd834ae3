import type { ParsedSimulation } from '../../../cluster/kubernetes/operator/index.ts';
import { onHosts } from '../../../cluster/kubernetes/operator/objects/blueprint.ts';
import { logsFolder } from '../../../simulation/storage/index.ts';
import type { LoggedPod } from './pods.ts';

/** Explains in a sentence why logs are missing, or returns null if none are. */
export function explainMissingLogs(
  { name, requested, status }: ParsedSimulation,
  pods: readonly LoggedPod[],
  hosts: boolean,
): string | null {
  const { state = '', progress = '', results, graphs } = status;
  const hosted = typeof requested === 'string' || onHosts(requested.deployment);
  if (hosts && !hosted) return `${name} runs on workers, not on hosts: remove --hosts`;
  if (hosts && pods.length === 0)
    return `${name} has no hosts at the moment; their logs are deleted with them`;
  const last = hosted ? (graphs?.done ?? 0) : 0;
  if (state === 'Failed' && !hosts && !pods.some(({ graph }) => graph === last)) {
    const place = results === undefined ? '' : `; look for copies in ${logsFolder(results)}`;
    return `${name} failed, and its last pods were deleted with their logs${place}`;
  }
  if (pods.length > 0) return null;
  if (state === 'Complete') return `${name} is complete; its pods were deleted with their logs`;
  return `${name} has no pods yet: it is ${state || 'not processed yet'} (${progress}); wait for them with --follow`;
}
