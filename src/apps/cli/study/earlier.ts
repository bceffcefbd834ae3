import {
  planWithoutWindow,
  planWithPathNames,
  planWithRules,
} from '../../../simulation/manifests/earlier-plan.ts';
import {
  withFormerSharedWork,
  withoutSharedWork,
  withoutStagger,
} from '../../../simulation/plan/model/former-work.ts';
import { LATEST_RULES } from '../../../simulation/plan/rules.ts';
import type { Storage } from '../../../simulation/storage/index.ts';
import { runsCsvKey } from '../../../simulation/storage/layout.ts';
import { readStudyManifest, studyId, studyKey } from './manifest.ts';
import type { PlannedStudy } from './simulations.ts';

type Simulations = PlannedStudy['simulations'];

/**
 * Looks for an unfinished copy of this study that an earlier version of Gossip started, with earlier rules, without
 * congestion windows, or with graphs named after their paths. Returns the study as that version planned it. Returns null
 * if there is no such copy, or if the current version has already started the study.
 */
export async function findEarlierStudy(
  { study, simulations: current }: PlannedStudy,
  storage: Storage,
): Promise<PlannedStudy | null> {
  const readManifest = (simulations: Simulations) =>
    readStudyManifest(storage, studyKey({ study: study.name, id: studyId(study, simulations) }));
  const named = current.map((planned) => ({ ...planned, plan: planWithPathNames(planned.plan) }));
  const hasPathNames = named.some(({ plan }, at) => plan !== current[at].plan);
  if (!hasPathNames && !current.some(({ plan }) => plan.timedKind)) return null;
  if (await readManifest(current)) return null;
  for (const simulations of [
    ...listVersions(current),
    ...(hasPathNames ? listVersions(named) : []),
  ]) {
    for (const folder of (await readManifest(simulations))?.simulations ?? [])
      if ((await storage.get(runsCsvKey(folder))) === null) return { study, simulations };
  }
  return null;
}

/** Yields the simulations as each revision of the rules planned them, from the latest to the first. */
function* listVersions(current: Simulations): Iterable<Simulations> {
  const exact = withoutStagger(current);
  const [shared, unshared] = [withFormerSharedWork(exact), withoutSharedWork(exact)];
  yield exact;
  for (let rules = LATEST_RULES - 1; rules >= 1; rules--) {
    yield shared.map((planned) => ({ ...planned, plan: planWithRules(planned.plan, rules) }));
    yield unshared.map((planned) => ({ ...planned, plan: planWithRules(planned.plan, rules) }));
    yield unshared.map((planned) => ({
      ...planned,
      plan: planWithoutWindow(planned.plan, planned.simulation.spec, rules),
    }));
  }
}
