import type { PlannedSimulation } from '../plan/index.ts';
import { LATEST_RULES } from '../plan/rules.ts';
import type { Storage } from '../storage/index.ts';
import { runsCsvKey } from '../storage/layout.ts';
import { planWithoutWindow, planWithPathNames, planWithRules } from './plan.ts';
import { listFormerWork } from './work.ts';

type Simulations = readonly PlannedSimulation[];

/**
 * Finds an unfinished copy of a study that an earlier version of Gossip started, and returns its simulations as that
 * version planned them. Returns null if there is no such copy, or if the current version has already started the study.
 *
 * @param readManifest reads the manifest that the study has with these simulations, which lists their folders
 */
export async function findEarlierStudy(
  current: Simulations,
  readManifest: (planned: Simulations) => Promise<{ simulations: readonly string[] } | null>,
  storage: Storage,
): Promise<Simulations | null> {
  const named = current.map((planned) => ({ ...planned, plan: planWithPathNames(planned.plan) }));
  const hasPathNames = named.some(({ plan }, at) => plan !== current[at].plan);
  if (!hasPathNames && !current.some(({ plan }) => plan.timedKind)) return null;
  if (await readManifest(current)) return null;
  for (const simulations of [
    ...listVersions(current),
    ...(hasPathNames ? listVersions(named) : []),
  ]) {
    for (const folder of (await readManifest(simulations))?.simulations ?? [])
      if ((await storage.get(runsCsvKey(folder))) === null) return simulations;
  }
  return null;
}

/** Yields the simulations as each revision of the rules planned them, from the latest to the first. */
function* listVersions(current: Simulations): Iterable<Simulations> {
  const former = listFormerWork(current);
  for (let rules = LATEST_RULES - 1; rules >= 1; rules--) {
    for (const rows of Object.values(former))
      yield rows.map((planned) => ({ ...planned, plan: planWithRules(planned.plan, rules) }));
    yield former.unshared.map((planned) => ({
      ...planned,
      plan: planWithoutWindow(planned.plan, planned.simulation.spec, rules),
    }));
  }
}
