import { drawSeed } from '../../../../simulation/plan/index.ts';
import type { Job } from '../../api/index.ts';
import type { Happening } from '../events.ts';
import type { KnownSimulations } from '../known-simulations.ts';
import type { SeenSimulation } from '../observation.ts';
import { isOwner, jobsInTurn } from '../owner.ts';
import type { ProgressPolls } from '../progress/index.ts';
import { reconcile } from '../reconcile.ts';
import type { Hands } from '../settings.ts';
import { holdsPods } from '../status.ts';

/** The dependencies of a look at a Simulation. */
export interface Looking {
  readonly hands: Hands;
  readonly known: KnownSimulations;
  /** All Jobs of the operator, by `namespace/name`. */
  readonly jobs: ReadonlyMap<string, Job>;
  readonly polls: ProgressPolls;
  /** Writes an Event for the Simulation. */
  readonly tell: (happening: Happening) => void;
  /** Called when the state of the Simulation has changed. */
  readonly onState: (before: SeenSimulation, after: SeenSimulation) => void;
}

/**
 * Reconciles the Simulation with the key `namespace/name`. Returns the milliseconds until the next look if nothing changes,
 * or undefined if the next change triggers it.
 */
export async function look(key: string, looking: Looking): Promise<number | undefined> {
  const { hands, known, polls, tell, onState } = looking;
  const [resource, simulation] = [known.get(key), known.seen(key)];
  if (resource === null || simulation === null) {
    polls.forget(key);
    return undefined;
  }
  const jobs = [...looking.jobs.values()].filter((job) => isOwner(simulation, job));
  const { simulationsAtOnce, results, storageSecret, installedAt } = hands.settings;
  const observation = {
    simulation,
    jobs,
    others: known.all().filter(({ uid }) => uid !== simulation.uid),
    progress: polls.of(key),
    now: new Date(),
    drawnSeed: drawSeed(),
    simulationsAtOnce,
    results,
    storageSecret,
    installedAt,
    answers: {},
  };
  const version = resource.metadata?.resourceVersion ?? '';
  const { written, decision } = await reconcile(observation, version, hands, tell);
  if (written !== null) known.written(key, written);
  const after = known.seen(key) ?? simulation;
  const { player } = jobsInTurn(after, jobs);
  if (!holdsPods(after.status)) polls.forget(key);
  else if (player !== undefined) polls.follow(key, player);
  if (after.status.state !== simulation.status.state) onState(simulation, after);
  return decision.again;
}
