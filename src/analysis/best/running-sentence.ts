/** Words what is left of the winner's gain in a running cluster. */
import { msg, setting } from '../../base/errors/index.ts';
import type { SimulationPlan } from '../../simulation/plan/index.ts';
import {
  type Conclusion,
  context,
  warnings,
  withBriefs,
  withPrecedence,
} from '../answer/answer.ts';
import { isDefault, nameOf } from './candidates.ts';
import { adviseOnUnfinished } from './conditions.ts';
import type { Finalist } from './public.ts';
import { RUNNING_FOR } from './running-cluster.ts';

const ID = 'running-cluster';
const OPENING = `After ${RUNNING_FOR} rounds in a running cluster,`;

/**
 * Returns the sentence, if there were such trials. It limits the scope of the answer if they show no gain, and is otherwise a detail.
 *
 * @param plan of `default` in the search, whose start the trials kept
 */
export function describeRunningCluster(
  best: Finalist,
  finalists: readonly Finalist[],
  plan: SimulationPlan,
): Conclusion[] {
  if (best.inRunningCluster === undefined || isDefault(best)) return [];
  const { start } = plan.spec;
  const { runs, unfinished, speedUp, beatenBy } = best.inRunningCluster;
  const { low, high } = speedUp.interval ?? { low: 0, high: Infinity };
  const unfinishedOfDefault = finalists.find(isDefault)!.inRunningCluster!.unfinished;
  const subject = `${OPENING} ${nameOf(best)}`;
  const rival = beatenBy && !isDefault(beatenBy) ? `, and ${nameOf(beatenBy)} beats it` : '';
  // The flag alone would change the start to one source.
  const advice = msg`search there with ${setting({ runningFor: RUNNING_FOR, ...(start === 'random' && { start }) })}`;

  // Unfinished trials of the winner flatter it, so they can still prove a loss. Those of default prove nothing.
  if (unfinishedOfDefault > 0 || (unfinished > 0 && high >= 1))
    return withPrecedence(
      'detail',
      warnings(
        ID,
        msg`${OPENING} the gain of ${nameOf(best)} is unknown, since ${unfinished + unfinishedOfDefault} of ${2 * runs} trials of it and default did not finish: ${adviseOnUnfinished(plan)}.`,
      ),
    );
  const ratio = `${unfinished > 0 ? 'at most ' : ''}${speedUp.ratio.toFixed(2)} times as fast`;
  if (low > 1)
    return withPrecedence(
      'detail',
      (rival ? warnings : context)(ID, msg`${subject} is ${ratio} as default${rival}: ${advice}.`),
    );
  const verdict = `${subject} ${high < 1 ? 'is slower than' : 'shows no clear gain over'} default`;
  const wordings = warnings(
    ID,
    msg`${verdict} (${ratio})${rival}: ${advice}.`,
    msg`${verdict}: ${advice}.`,
    `${verdict}.`,
  );
  return withPrecedence('scope', withBriefs(wordings));
}
