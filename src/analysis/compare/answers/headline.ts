/** Chooses the outcomes on which a headline compares rows: the main one, what went wrong, and what it costs. */

import { hasAnyFault } from '../../../simulation/evidence/faults.ts';
import {
  hasOutcome,
  OUTCOME,
  type OutcomeName,
  preferredOutcome,
} from '../../../simulation/record/outcomes.ts';
import { about, type DraftNote, findings, warnings } from '../../answer/answer.ts';
import { capitalized, uncapitalized } from '../../answer/format.ts';
import { type Design, splitBy } from '../distinguish/variables.ts';
import { defaultOutcome, kindOf } from '../kinds/index.ts';
import { isAboutRollouts } from '../kinds/main-outcomes.ts';
import type { Sample } from '../samples.ts';
import { defaultStatistic, parseStatistic, type Statistic } from '../statistic.ts';
import {
  compareOn,
  compareOutcome,
  type Difference,
  GREAT_RATIO,
  listSides,
  ratioOf,
  type Side,
  samplesOf,
} from './difference.ts';
import { type Failure, findFailure } from './failures.ts';
import { leadSentences, MAX_LISTED, splitRoles } from './leaders.ts';

/** The outcomes that may tell rows apart if neither the main outcome nor the cost does. */
const TIE_BREAKERS: readonly OutcomeName[] = ['delivery_p99_ms', 'agreed_ms', 'false_suspicions'];
/** Values count as a tie up to this ratio, even if a test can tell them apart. */
const SIMILAR_RATIO = 1.1;

/** Finding the best under each condition takes pairwise tests, which large sweeps cannot afford. */
const MAX_CANDIDATES = 30;

type Conclusion = DraftNote<string>;

const isTie = (difference: Difference) =>
  !difference.isSignificant || ratioOf(difference) <= SIMILAR_RATIO;
const isGreat = (difference: Difference) =>
  difference.isSignificant && ratioOf(difference) >= GREAT_RATIO;

/** Returns the statistic that answers the question behind these samples, if the user named none. */
function chooseMainStatistic(samples: readonly Sample[]): Statistic {
  if (samples.every((sample) => hasOutcome(sample, 'delivered_in_time')))
    return defaultStatistic(OUTCOME.delivered_in_time);
  if (isAboutRollouts(samples)) return defaultStatistic(OUTCOME.false_deaths);
  return parseStatistic(preferredOutcome(samples, defaultOutcome(samples) as OutcomeName));
}

/** Returns a headline that compares the rows of a design, of which there must be several. */
export function compareRows(design: Design): Conclusion[] {
  const graph = design.variables.find(({ name }) => name === 'graph');
  if (graph && graph.levels.length > MAX_LISTED && isCrossed(design)) {
    // A difference that no single graph shows can be clear over all of them.
    const variables = design.variables.filter((variable) => variable !== graph);
    const [first, ...more] = compareRows({ ...design, variables });
    const text = `Over all ${graph.levels.length} graphs, ${uncapitalized(first.text)}`;
    return [{ ...first, text }, ...more];
  }
  const sides = listSides(design);
  const statistic = chooseMainStatistic(samplesOf(sides));
  const main = compareOn(sides, statistic);
  const conclude = (...texts: string[]) => about(statistic.name, findings('range', ...texts));
  const failure = findFailure(sides, statistic, main);
  if (main === null)
    return failure
      ? warn(failure)
      : conclude(`No row has a comparable value for the ${statistic.label}.`);

  const isPerCondition =
    main.isComplete && main.isTested && statistic.kind !== 'rate' && isCrossed(design);
  const texts = isPerCondition
    ? leadSentences(design, statistic, null, new Set(), new Map())
    : [main.sentence];
  const [first, ...more] = conclude(...texts);
  if (failure === undefined) {
    const cost = isPerCondition
      ? describeOverallCost(design, statistic)
      : describeCost(sides, main);
    return [first, ...cost, ...more];
  }
  const isDecisive = !main.isComplete || (failure.isUnequal && !main.isSignificant);
  const candidates = isCrossed(design) ? listCandidates(design) : sides;
  const warning = warn(failure, compareStandingCosts(candidates, statistic));
  return isDecisive ? [...warning, first] : [first, ...warning];
}

/** A headline has room for only one sentence besides the main one, so a failure shares it with the cost. */
function warn({ statistic, sentence }: Failure, cost: Difference | null = null): Conclusion[] {
  const clause = uncapitalized(sentence).replace('; ', ', but ');
  const text = cost ? `${capitalized(costText(cost))}; ${clause}` : sentence;
  return about(statistic.name, warnings(statistic.subject, text));
}

/** Returns a side for each candidate, with its samples under all conditions. */
function listCandidates(design: Design): Side[] {
  return listSides({ ...design, variables: splitRoles(design, null).compared });
}

/** Whether a few candidates ran under several conditions. They are then compared under each, and not across them. */
function isCrossed(design: Design): boolean {
  const conditions = splitBy(design.placed, splitRoles(design, null).ofPlaces);
  return (
    conditions.length > 1 &&
    conditions
      .map(({ placed }) => splitBy(placed, design.variables).length)
      .every((count) => count > 1 && count <= MAX_CANDIDATES)
  );
}

/** Says if the candidates differ greatly in their overall cost, and either tie under every condition or pay it all the time. */
export function describeOverallCost(design: Design, statistic: Statistic): Conclusion[] {
  const { compared: variables, ofPlaces } = splitRoles(design, null);
  const sides = listSides({ ...design, variables });
  const isTieEverywhere = () =>
    sides.length > 1 &&
    splitBy(design.placed, ofPlaces).every(({ placed }) => {
      const here = listSides({ placed, variables });
      const main = here.length === sides.length ? compareOn(here, statistic) : null;
      return main?.isComplete && isTie(main);
    });
  const cost =
    compareStandingCosts(sides, statistic) ??
    (isTieEverywhere() ? compareCosts(sides, statistic) : null);
  return findings('bytes', cost && `Overall, ${costText(cost)}.`);
}

/** Returns the one thing, if any, that a reader must know besides how the sides compare on the main statistic. */
export function describeTradeOff(sides: readonly Side[], statistic: Statistic): Conclusion[] {
  const main = compareOn(sides, statistic);
  const failure = findFailure(sides, statistic, main);
  if (failure) return warn(failure, compareStandingCosts(sides, statistic));
  return main ? describeCost(sides, main) : [];
}

/** Says what the winner costs, or what tells the sides apart if there is no clear winner. */
function describeCost(sides: readonly Side[], main: Difference): Conclusion[] {
  if (!main.isComplete) return [];
  const { statistic } = main;
  const samples = samplesOf(sides);
  const isUnharmed =
    samples.some(hasAnyFault) &&
    samples.every(({ runs }) => runs.every(({ delivered }) => delivered === 1));
  // If there is a winner, only its own cost speaks against it.
  const cost =
    compareCosts(sides, statistic, isTie(main) ? undefined : main.best) ??
    compareStandingCosts(sides, statistic);
  if (cost) {
    const text = costText(cost);
    return about(
      cost.statistic.name,
      findings('bytes', isUnharmed ? `All deliver 100 %, but ${text}.` : `${capitalized(text)}.`),
    );
  }
  const other = (isTie(main) ? TIE_BREAKERS : [])
    .flatMap((name) => (name !== statistic.name && compareOutcome(sides, name)) || [])
    .find(isGreat);
  if (other) return about(other.statistic.name, findings('range', other.sentence));
  return findings('delivery', isUnharmed && 'All deliver 100 %.');
}

function costText(cost: Difference): string {
  const factor = Number(ratioOf(cost).toPrecision(2));
  const sent = cost.statistic.dimension === 'messages' ? 'messages' : 'bytes';
  return `nodes send ${factor} times as many ${sent} ${cost.worst.name} as ${cost.best.name}`;
}

/** Failure detectors send their traffic all the time, so it matters to a choice between protocols, whichever wins. */
function compareStandingCosts(sides: readonly Side[], main: Statistic): Difference | null {
  const samples = samplesOf(sides);
  const isChoice = new Set(samples.map(({ settings }) => settings.protocol)).size > 1;
  const areDetectors = samples.every(({ timedKind }) => timedKind?.views === 'full');
  if (!isChoice || !areDetectors) return null;
  const sizes = new Set(samples.map(({ conditions }) => conditions.nodes!));
  if (sizes.size === 1) return compareCosts(sides, main);
  // The ratio depends on the size of the cluster.
  const largest = Math.max(...sizes);
  const onLargest = sides.map((side) => ({
    name: `${side.name} on ${largest} nodes`,
    samples: side.samples.filter(({ conditions }) => conditions.nodes === largest),
  }));
  return onLargest.every((side) => side.samples.length > 0) ? compareCosts(onLargest, main) : null;
}

/**
 * Compares the traffic of the cheapest side with that of `winner`, or else with that of the most expensive side. Returns
 * null unless the difference is great, and is not the one that `main` is about.
 */
function compareCosts(sides: readonly Side[], main: Statistic, winner?: Side): Difference | null {
  const samples = samplesOf(sides);
  // Exchange protocols stop counting when the nodes agree, and larger graphs need more messages in any case.
  const kinds = samples.map(
    ({ timedKind, conditions }) => `${timedKind?.isBroadcast} ${conditions.nodes}`,
  );
  if (new Set(kinds).size > 1) return null;
  const [, traffic] = kindOf(samples[0]).typicalOutcomes(samples);
  const all = compareOutcome(sides, preferredOutcome(samples, traffic as OutcomeName));
  if (!all?.isComplete || all.best.value === 0 || all.statistic.subject === main.subject)
    return null;
  const cost = winner ? compareOn([all.best, winner], all.statistic) : all;
  return cost && isGreat(cost) ? cost : null;
}
