/** Levels and estimates as parts of sentences. */
import { OUTCOME } from '../../../simulation/record/outcomes.ts';
import type { Sample } from '../samples.ts';
import { measuredText, notationOf, percentText, rateText } from '../texts/amounts.ts';
import { withInterval } from '../texts/numbers.ts';
import { type Estimate, isDetection, isOfCrashes, type Statistic } from './statistic.ts';
import {
  designOf,
  isOfNetwork,
  type Level,
  type Levels,
  levelCell,
  levelsText,
  levelText,
  rolesInTime,
  type Variable,
} from './variables.ts';

/** Sentences list at most this many places or groups of leaders. */
export const FEW = 3;

const RATE = OUTCOME.false_deaths.unit;

/** Returns a text for the beginning of a sentence. */
export function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Returns sentences that define the outcomes of statistics. Rounds need none, since captions say when runs end. */
export function definitionsOf(...statistics: readonly Statistic[]): string[] {
  const named = statistics.filter(({ outcome }) => outcome !== 'rounds');
  return [
    ...new Set(
      named.map(
        ({ outcome, definition, unit }) =>
          `${/_ms$|_per_s(_|$)/.test(outcome) ? outcome : capitalized(outcome.replaceAll('_', ' '))}${unit === RATE ? `, ${unit}` : ''}: ${definition}.`,
      ),
    ),
    ...new Set(statistics.flatMap(({ caveats = [] }) => caveats)),
  ];
}

/** Returns what a reader must know of statistics even without their definitions. */
export function cautionsOf(...statistics: readonly Statistic[]): string[] {
  return [
    ...(statistics.some(({ unit }) => unit === RATE) ? [`False alarms are ${RATE}.`] : []),
    ...new Set(statistics.flatMap(({ caveats = [] }) => caveats)),
  ];
}

/** Returns "on ba with loss 0.1"; empty without levels. */
export function placeText(levels: Levels, variables: readonly Variable[]): string {
  const [graph, other] = [true, false].map((isGraph) =>
    levelsText(
      levels,
      variables.filter(({ role }) => (role === 'graph') === isGraph),
    ),
  );
  return `${graph && `on ${graph}`} ${other && `with ${other}`}`.trim();
}

/** Returns "push (fan-out 2)", which can stand in a list of names. */
export function nameText(levels: Levels, variables: readonly Variable[]): string {
  const [first = '', ...rest] = variables.flatMap((one) =>
    one.name in levels ? levelText(one, levels[one.name]) : [],
  );
  return rest.length === 0 ? first : `${first} (${rest.join(', ')})`;
}

/** Returns samples in time with their names and all their conditions. Those whose runs another one has too are left out. */
export function withNames(samples: readonly Sample[]): Sample[] {
  const design = designOf(samples);
  const { given, compared } = rolesInTime(design);
  const naming = compared.filter(({ name }) => name !== 'protocol');
  const workload = given.filter((one) => !isOfNetwork(one));
  const sharedRules = design.shared.find(({ name }) => name === 'rules')?.levels[0];
  return design.placed.map(({ sample, levels }) => {
    const apart = levelsText(levels, naming);
    const fields = { ...sample.conditions.fields };
    if ('rules' in fields) fields.rules = String(levels.rules ?? sharedRules);
    for (const one of workload) fields[one.label] = levelCell(levels[one.name], one);
    return {
      ...{ ...sample, conditions: { ...sample.conditions, fields } },
      name: `${sample.behavior.protocol}${apart && ` (${apart})`}`,
    };
  });
}

/** Returns the levels of a fault that a ratio compares: the lowest and the highest. */
export function endsOf({ levels, isNumeric }: Variable): [Level, Level] {
  return isNumeric ? [levels[0], levels.at(-1)!] : ['no', 'yes'];
}

/** Says what runs in time did that have no value of a statistic since they did not get that far; null in rounds. */
export function failureOf(statistic: Statistic): string | null {
  const { outcome, unit } = statistic;
  if (isDetection(statistic)) return 'missed a crash';
  if (outcome === 'agreed_ms' && unit === 'ms') return 'ended before views agreed';
  return unit === 'ms' || unit === 'hops' ? 'delivered nothing' : null;
}

/** Returns the unit whose notation an outcome has. Shares of membership are percentages that keep their distance from the best. */
function writtenUnit({ outcome, unit, lessIsBetter }: Statistic): string {
  const isShare =
    unit.startsWith('share') && /^(detected|largest_part|one_sided|wrong_views)$/.test(outcome);
  return isShare ? (lessIsBetter ? OUTCOME.mean_error : OUTCOME.delivered).unit : unit;
}

/** Returns "5.40 (5.20 to 5.61)", "7.00 (all 20 runs)", "3 of 20 runs unfinished" or "412 ms (405 to 419), 97 % delivered". */
export function estimateText(estimate: Estimate, statistic: Statistic): string {
  const { value, runs, unfinished, isAlike, delivered, detected, isLowerBound } = estimate;
  const interval = isLowerBound ? null : estimate.interval;
  const { decimals } = statistic;
  const unit = writtenUnit(statistic);
  const missed = detected === undefined ? '' : `, ${percentText(detected)} detected`;
  if (value === null) {
    if (unfinished === 0) return isOfCrashes(statistic) ? 'no crash' : 'unknown';
    return `${unfinished} of ${runs} runs ${failureOf(statistic) ?? 'unfinished'}${missed}`;
  }
  const text =
    unit === RATE
      ? rateText(value, interval)
      : notationOf(value, unit)
        ? measuredText(value, interval, unit)
        : withInterval(value, interval, (one) =>
            one.toFixed(Math.abs(value) < 1000 ? decimals : 0),
          );
  const alike = isAlike && interval === null ? ` (all ${runs} runs)` : '';
  return `${isLowerBound ? '≥' : ''}${text}${alike}${missed}${delivered === undefined ? '' : `, ${percentText(delivered)} delivered`}`;
}
