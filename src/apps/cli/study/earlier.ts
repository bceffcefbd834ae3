import { planWithoutWindow, planWithRules } from '../../../simulation/manifests/earlier-plan.ts';
import { withoutSharedWork } from '../../../simulation/plan/model/unshared-work.ts';
import { LATEST_RULES } from '../../../simulation/plan/rules.ts';
import type { Storage } from '../../../simulation/storage/index.ts';
import { runsCsvKey } from '../../../simulation/storage/layout.ts';
import { readStudyManifest, studyId, studyKey } from './manifest.ts';
import type { PlannedStudy } from './simulations.ts';

/**
 * Looks for an unfinished copy of this study that an earlier version of Gossip started, with earlier rules or without
 * congestion windows. Returns the study as that version planned it. Returns null if there is no such copy, or if the
 * current version has already started the study.
 */
export async function findEarlierStudy(
  { study, simulations: current }: PlannedStudy,
  storage: Storage,
): Promise<PlannedStudy | null> {
  const readManifest = (simulations: PlannedStudy['simulations']) =>
    readStudyManifest(storage, studyKey({ study: study.name, id: studyId(study, simulations) }));
  if (!current.some(({ plan }) => plan.timedKind) || (await readManifest(current))) return null;
  const unshared = withoutSharedWork(current);
  for (let rules = LATEST_RULES - 1; rules >= 1; rules--) {
    const versions = [
      current.map((planned) => ({ ...planned, plan: planWithRules(planned.plan, rules) })),
      unshared.map((planned) => ({ ...planned, plan: planWithRules(planned.plan, rules) })),
      unshared.map((planned) => ({
        ...planned,
        plan: planWithoutWindow(planned.plan, planned.simulation.spec, rules),
      })),
    ];
    for (const simulations of versions) {
      for (const folder of (await readManifest(simulations))?.simulations ?? [])
        if ((await storage.get(runsCsvKey(folder))) === null) return { study, simulations };
    }
  }
  return null;
}
