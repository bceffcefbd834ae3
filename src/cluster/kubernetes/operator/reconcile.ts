import { KubernetesError } from '../api/index.ts';
import { answer } from './accept/answer.ts';
import { decide, isAccepted } from './decide/index.ts';
import { SIMULATION, type Simulation } from './kinds.ts';
import { make, remove, widen } from './make.ts';
import { makingOf } from './making-of.ts';
import type { Decision, Observation } from './observation.ts';
import { seenSimulation } from './seen-simulation.ts';
import type { Hands } from './settings.ts';

/** The outcome of a reconciliation. */
export interface Reconciled {
  /** The Simulation as it was written; null if nothing was written. */
  readonly written: Simulation | null;
  readonly decision: Decision;
}

/** The decision to look again soon, because the Simulation has changed meanwhile. */
const STALE: Decision = { status: null, removals: [], again: 500 };
/** Status codes with which the API server refuses an object permanently. */
const REFUSALS = [400, 403, 422];

/**
 * Reconciles a Simulation once: decides, looks up what the decision needs, and carries it out.
 *
 * @param resourceVersion the observed version of the Simulation; if it has changed, nothing is created
 * @param tell called for each Event, after it has happened
 */
export async function reconcile(
  observation: Observation,
  resourceVersion: string,
  hands: Hands,
  tell: (happening: NonNullable<Decision['happening']>) => void,
): Promise<Reconciled> {
  const { cluster, signal } = hands;
  const { simulation } = observation;
  let seen = observation;
  let decision = decide(seen);
  while (decision.question !== undefined) {
    const more = await answer(decision.question, seen, hands);
    seen = { ...seen, answers: { ...seen.answers, ...more } };
    decision = decide(seen);
  }
  for (const removal of decision.removals) await remove(cluster, simulation, removal, signal);
  let written: Simulation | null = null;
  if (decision.status !== null) {
    const { name, namespace, uid } = simulation;
    const key = { name, namespace, uid, resourceVersion };
    written = await cluster.patchStatus(SIMULATION, key, decision.status, { signal });
    if (written === null) return { written, decision: STALE };
  }
  if (decision.happening !== undefined) tell(decision.happening);
  if (decision.widen !== undefined) await widen(cluster, decision.widen, signal);
  if (decision.make === undefined) return { written, decision };
  const after = { ...seen, simulation: written === null ? simulation : seenSimulation(written) };
  const refusal = await made(after, decision.make, hands);
  if (refusal === null) return { written, decision };
  const version = written?.metadata?.resourceVersion ?? resourceVersion;
  const last = await reconcile({ ...after, answers: { refusal } }, version, hands, tell);
  return { written: last.written ?? written, decision: last.decision };
}

/** Creates the objects that play a graph. Returns the API server's message if it refuses one, or else null. */
async function made(
  { simulation, jobs }: Observation,
  graph: number,
  { cluster, settings, signal }: Hands,
): Promise<string | null> {
  const { status } = simulation;
  if (!isAccepted(status)) return null;
  const making = makingOf(simulation, status, graph, settings);
  if (making === null) return null;
  try {
    await make(cluster, making, jobs, signal);
    return null;
  } catch (error) {
    if (error instanceof KubernetesError && REFUSALS.includes(error.status)) return error.message;
    throw error;
  }
}
