/** Tells users which runs were executed on the hosts or node services that they asked for, and which were not. */
import { GossipError, type Message } from '../../../base/errors/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import { type CompletedSimulation, countRuns } from '../../../simulator/index.ts';
import type { SimulationRequest } from '../../../simulator/plan/index.ts';
import { repeatsStoredRuns } from '../../../simulator/run/stored-runs.ts';
import type { Storage } from '../../../storage/index.ts';

const SERVERS = [
  { deployment: 'hosts', noun: 'host', command: 'gossip run --on processes' },
  { deployment: 'node-services', noun: 'node service', command: 'gossip run' },
] as const;

/** Returns a warning for each kind of server that the field `deployment` asks for, although the runs are in memory. */
export function findIgnoredDeployments(requests: readonly SimulationRequest[]): string[] {
  const deployments = new Set(requests.map(({ simulation }) => simulation?.deployment?.deployment));
  return SERVERS.filter(({ deployment }) => deployments.has(deployment)).map(
    ({ deployment, noun, command }) =>
      `a Simulation has "deployment: ${deployment}", but this command simulates in memory and starts no ${noun}: for that, use ${command}`,
  );
}

/**
 * Compares the runs that node services have repeated with the stored ones.
 *
 * @throws GossipError `failed` if one differs
 */
export async function checkRepeatedRuns(
  simulations: readonly CompletedSimulation[],
  storage: Storage,
  options: { readonly signal: AbortSignal; readonly notice: (text: Message) => void },
): Promise<void> {
  for (const { plan, repeated } of simulations) {
    if (repeated === undefined) continue;
    const { compareLastRun, formatDifference } = await import('../../../analysis/results/index.ts');
    const { manifest, result } = repeated;
    const difference = await compareLastRun(storage, { plan, manifest, ...options }, result);
    if (difference === null) continue;
    throw new GossipError(
      'failed',
      `the node services repeated the last run of ${plan.name}, and it differs from the stored one: ${formatDifference(difference)}. Nothing was overwritten; gossip verify shows whether a simulation in memory differs too`,
    );
  }
}

/**
 * Says how many runs were skipped, and which of them node services have repeated, or that nothing ran at all.
 *
 * @param idleText see `RemoteExecutors`
 */
export function describeSkipped(
  simulations: readonly CompletedSimulation[],
  skipped: number,
  idleText?: string,
): string {
  const total = countRuns(simulations.map(({ plan }) => plan));
  const text = `skipped ${skipped} of ${total} runs, which were already finished`;
  const plans = simulations.filter(({ repeated }) => repeated).map(({ plan }) => plan);
  const isIdle = skipped === total && !simulations.some(({ plan }) => repeatsStoredRuns(plan));
  if (plans.length === 0) return isIdle && idleText ? `${text}, so ${idleText}` : text;
  const which = plans.length === 1 ? plans[0].name : `each of ${plans.length} simulations`;
  const where = plans.some(({ graphs }) => graphs.length > 1) ? ', on its last graph only,' : '';
  return `${text}; the node services repeated the last run of ${which}${where} and got the stored result`;
}

/**
 * Returns the sentence that says which runs the node services have executed, or null if there are none.
 *
 * @param describeNodes see `CommandExecutors.describe`
 */
export function describeExecuted(
  simulations: readonly CompletedSimulation[],
  skipped: number,
  describeNodes: () => string,
): string | null {
  const total = countRuns(simulations.map(({ plan }) => plan));
  const repeated = simulations.filter(({ repeated }) => repeated !== undefined).length;
  const executed = total - skipped + repeated;
  if (executed === 0) return null;
  const share = executed < total ? `${executed.toLocaleString('en')} of ` : '';
  return `${skipped === total ? 'Repeated' : 'Ran'} ${share}${formatCount(total, 'run')} on ${describeNodes()}.`;
}
