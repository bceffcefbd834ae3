import { KubernetesError, type RawSimulation, SIMULATION } from '../api/index.ts';
import { decide } from './decide/decide.ts';
import { lookUp } from './look-up.ts';
import {
  createBlueprint,
  createObjects,
  removeObjects,
  updateParallelism,
} from './objects/create.ts';
import type { Decision, Observation } from './observation.ts';
import type { OperatorContext } from './settings.ts';
import { parseRawSimulation } from './simulation.ts';
import { isAccepted } from './status.ts';

/** The outcome of a reconciliation. */
export interface Reconciled {
  /** The Simulation as it was written; null if nothing was written. */
  readonly written: RawSimulation | null;
  readonly decision: Decision;
}

/**
 * The decision that is returned if the Simulation has changed since it was observed: do nothing now, and reconcile
 * again soon.
 */
const STALE: Decision = { status: null, removals: [], again: 500 };
/** Status codes with which the API server permanently rejects an object. */
const REJECTION_STATUS_CODES = [400, 403, 422];

/**
 * Reconciles a Simulation once: makes a decision, performing any lookups that it requests, and then carries out the
 * decision.
 *
 * @param resourceVersion the observed version of the Simulation; if the Simulation has changed since, nothing is
 * created
 * @param onEvent called with each Event, after the change that it describes has been made
 */
export async function reconcile(
  observation: Observation,
  resourceVersion: string,
  context: OperatorContext,
  onEvent: (event: NonNullable<Decision['event']>) => void,
): Promise<Reconciled> {
  const { cluster, signal } = context;
  const { simulation } = observation;
  let observed = observation;
  let decision = decide(observed);
  while (decision.lookup !== undefined) {
    const more = await lookUp(decision.lookup, observed, context);
    observed = { ...observed, lookups: { ...observed.lookups, ...more } };
    decision = decide(observed);
  }
  for (const removal of decision.removals)
    await removeObjects(cluster, simulation, removal, signal);
  let written: RawSimulation | null = null;
  if (decision.status !== null) {
    const { name, namespace, uid } = simulation;
    const key = { name, namespace, uid, resourceVersion };
    written = await cluster.patchStatus(SIMULATION, key, decision.status, { signal });
    if (written === null) return { written, decision: STALE };
  }
  if (decision.event !== undefined) onEvent(decision.event);
  if (decision.widen !== undefined) await updateParallelism(cluster, decision.widen, signal);
  if (decision.make === undefined) return { written, decision };
  const after = {
    ...observed,
    simulation: written === null ? simulation : parseRawSimulation(written),
  };
  const refusal = await tryToCreate(after, decision.make, context);
  if (refusal === null) return { written, decision };
  const version = written?.metadata?.resourceVersion ?? resourceVersion;
  const last = await reconcile({ ...after, lookups: { refusal } }, version, context, onEvent);
  return { written: last.written ?? written, decision: last.decision };
}

/**
 * Creates the objects that run a graph. Returns the API server's message if it rejects an object, and null otherwise.
 */
async function tryToCreate(
  { simulation, jobs }: Observation,
  graph: number,
  { cluster, settings, signal }: OperatorContext,
): Promise<string | null> {
  const { status } = simulation;
  if (!isAccepted(status)) return null;
  const blueprint = createBlueprint(simulation, status, graph, settings);
  if (blueprint === null) return null;
  try {
    await createObjects(cluster, blueprint, jobs, signal);
    return null;
  } catch (error) {
    if (error instanceof KubernetesError && REJECTION_STATUS_CODES.includes(error.status))
      return error.message;
    throw error;
  }
}
