import { type Message, msg, setting } from '../../base/errors/index.ts';
import { endsCutOff, parseManifest } from '../manifests/manifest.ts';
import type { SimulationPlan } from '../plan/plan.ts';
import { manifestKey, type Storage } from '../storage/index.ts';

/**
 * Adjusts the plans so that a resumed simulation keeps its original stopping behavior. Current versions end a run when
 * its nodes are permanently cut off from each other (`endsCutOff`), but earlier versions did not. If any of the plans
 * was started without that rule, the rule is also disabled for the plans that have not started yet. This keeps all
 * simulations of one command comparable.
 *
 * @throws GossipError `input` if a stored manifest is invalid
 */
export async function withStoredCutOffRule(
  plans: readonly SimulationPlan[],
  storage: Storage,
  notice: (text: Message) => void,
): Promise<readonly SimulationPlan[]> {
  const stored = new Map<SimulationPlan, boolean>();
  for (const plan of plans.filter((candidate) => candidate.endsCutOff)) {
    const key = manifestKey(plan.folder);
    const bytes = await storage.get(key);
    if (bytes === null) continue;
    stored.set(plan, endsCutOff(parseManifest(bytes, `${storage.describe()}/${key}`)));
  }
  const earlier = plans.find((plan) => stored.get(plan) === false);
  if (earlier === undefined) return plans;
  notice(
    msg`${earlier.name} was started by an earlier version and keeps that version's stopping rule: runs whose nodes are permanently cut off continue until they reach the round limit (${setting('maxRounds')}). To end such runs as soon as no value can change, start again with another ${setting('results')} folder`,
  );
  return plans.map((plan) =>
    plan.endsCutOff && !stored.get(plan) ? { ...plan, endsCutOff: false } : plan,
  );
}
