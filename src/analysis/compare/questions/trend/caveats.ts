/** Says why some points of a trend are hard to compare. */

import { type Message, msg, setting } from '../../../../base/errors/index.ts';
import type { DraftNote } from '../../../answer/answer.ts';
import { capitalized, listText } from '../../../answer/format.ts';
import type { Objection } from '../../data/claim.ts';
import { detectedIn, estimate } from '../../data/estimate.ts';
import { durationSentences } from '../../data/kinds/workloads.ts';
import { explainUnknownReach } from '../../data/missing-outcomes.ts';
import { parseStatistic } from '../../data/parse-statistic.ts';
import { poolsRuns } from '../../data/pooled.ts';
import type { Sample } from '../../data/samples.ts';
import { isDetection, isShareReachingAll, type Statistic, valuesIn } from '../../data/statistic.ts';
import {
  type Design,
  nameText,
  type Split,
  samplesIn,
  splitBy,
  splitRoles,
  type Variable,
} from '../../data/variables.ts';
import { findObjections } from '../findings/support.ts';
import { objectionNotes } from '../findings/texts.ts';

/** Maps each sample to the objection against the trend point that the sample belongs to. */
export type Objections = ReadonlyMap<Sample, Objection>;

/** Finds the points whose values are not comparable with those of their competitors, and explains why. */
export function disputePoints(
  design: Design,
  statistic: Statistic,
  by: Variable | null,
): { readonly objections: Objections; readonly notes: DraftNote[] } {
  const { compared, ofPlaces } = splitRoles(design, by);
  const points = splitBy(design.placed, ofPlaces).flatMap((place) => {
    const rivals = splitBy(place.placed, compared);
    return findObjections(rivals.map(samplesIn), statistic).flatMap((objection, index) => {
      const name = nameText({ ...place.levels, ...rivals[index].levels }, [
        ...compared,
        ...ofPlaces,
      ]);
      return objection === null ? [] : { name, objection, samples: samplesIn(rivals[index]) };
    });
  });
  return {
    objections: new Map(
      points.flatMap(({ samples, objection }) =>
        samples.map((sample) => [sample, objection] as const),
      ),
    ),
    notes: objectionNotes('No conclusion', points),
  };
}

/** Returns caption sentences on what makes the points of a trend hard to compare. */
export function trendCaveats(design: Design, statistic: Statistic): Message[] {
  const { variables, placed } = design;
  const samples = placed.map(({ sample }) => sample);
  const texts: Message[] = [];
  const lacking = splitBy(placed, variables).filter(
    (point) => estimate(samplesIn(point), statistic).value === null,
  );
  if (lacking.length > 0) {
    const isFailure = lacking.every(
      (point) => !valuesIn(samplesIn(point), statistic).includes(Number.NaN),
    );
    const why =
      (isFailure && statistic.missing?.reason) ||
      `do not have the outcome "${statistic.outcome}", or ended before it could be measured`;
    const names = lacking.map(({ levels }) => nameText(levels, variables) || 'these settings');
    texts.push(`There is no complete result for ${listText(names)}: some of these runs ${why}.`);
    if (isDetection(statistic) && detectedIn(samples) < 1) {
      texts.push(
        msg`With a longer ${setting('duration')}, more crashes may be detected. If nodes come back or keep crashing, use ${setting({ outcome: 'detected' })} or ${setting({ outcome: 'wrong_views' })} instead.`,
      );
    }
  }
  const reach = valuesIn(samples, parseStatistic('reached_all'));
  if (isShareReachingAll(statistic) && reach.includes(Number.NaN))
    texts.push(`${capitalized(explainUnknownReach())}.`);
  const goal = samples[0].settings.until_coverage;
  const isReachGiven =
    statistic.subject === 'reach' ||
    (goal !== undefined && samples.every(({ settings }) => settings.until_coverage === goal));
  if (statistic.lessIsBetter && !isReachGiven && reach.includes(0)) {
    texts.push(
      `${reach.filter((reachedAll) => reachedAll === 0).length} of ${reach.length} runs ended before all nodes held the final value, so a lower value is not necessarily better.`,
    );
  }
  const runs = samples.flatMap((sample) => sample.runs);
  const missing = runs.filter(({ delivered = 1 }) => delivered < 1).length;
  if (statistic.lessIsBetter && missing > 0 && !poolsRuns(statistic)) {
    texts.push(
      `${missing} of ${runs.length} runs did not deliver everything, so a lower value is not necessarily better.`,
    );
  }
  const runsWithFalseDeaths = runs.filter(({ false_deaths }) => false_deaths).length;
  if (isDetection(statistic) && runsWithFalseDeaths > 0) {
    texts.push(
      msg`${runsWithFalseDeaths} of ${runs.length} runs declared running nodes dead, so faster detection is not necessarily better: see ${setting({ outcome: 'false_deaths' })}.`,
    );
  }
  texts.push(...durationSentences([statistic], samples));
  const graphSetKey = (point: Split) =>
    samplesIn(point)
      .map(({ conditions }) => conditions.sha256)
      .sort()
      .join();
  const graphVariables = variables.filter(({ role }) => role === 'graph');
  const isUneven = splitBy(placed, graphVariables).some(
    (kind) => new Set(splitBy(kind.placed, variables).map(graphSetKey)).size > 1,
  );
  if (isUneven)
    texts.push('Within a graph family, not all points were measured on the same graphs.');
  return texts;
}
