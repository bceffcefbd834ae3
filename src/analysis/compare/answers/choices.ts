/** Finds what a choice shows: which combination is chosen or comes closest, and what restricts that. */
import { type Message, messageKey } from '../../../base/errors/index.ts';
import { canDieOut } from '../../../simulator/model/setting-values.ts';
import type { Subject } from '../../../simulator/record/outcome-declaration.ts';
import { kindOf } from '../data/kinds/index.ts';
import { explainUnrecorded } from '../data/missing-outcomes.ts';
import { defaultStatistic, type Statistic } from '../data/statistic.ts';
import { hasTrait } from '../data/traits.ts';
import { placeText } from '../data/variables.ts';
import type {
  Alternative,
  Choice,
  ChoiceCandidate,
  ChoiceCase,
} from '../questions/choice/choice.ts';
import { findAccepted, listProvisos } from '../questions/choice/evaluate.ts';
import { findFailures } from '../questions/findings/failures.ts';
import type { Failure } from '../questions/findings/finding.ts';

/** The answer to a choice. */
type Decision =
  /** No combination ran in all cases. */
  | { readonly kind: 'nothing ran' }
  /** There are no limits, and no cost is known, or none is comparable. */
  | { readonly kind: 'no cost' | 'nothing chosen' }
  /** There are no limits, and this one costs least. `isDisputed` says that some other cost is not comparable. */
  | { readonly kind: 'cheapest'; readonly chosen: Alternative; readonly isDisputed: boolean }
  /** Of the combinations that meet the limits, this one costs least. */
  | {
      readonly kind: 'chosen';
      readonly chosen: Alternative;
      readonly isDisputed: boolean;
      readonly isAlone: boolean;
    }
  /** These meet the limits, but their costs are not comparable. */
  | { readonly kind: 'unchosen'; readonly meeting: readonly Alternative[] }
  /** None is shown to meet the limits, among those without an objection. */
  | {
      readonly kind: 'no pass';
      readonly hasObjections: boolean;
      /** Whether each of them is shown to fail. */
      readonly isCertain: boolean;
      readonly needsRuns: boolean;
    };

/** What restricts the answer to a choice, or adds to it. */
type Remark =
  /** The combination whose estimates meet the limits, or else come closest, or else are unknown. */
  | { readonly kind: 'promising' | 'closest' | 'unknown'; readonly alternative: Alternative }
  /** Something went wrong with the chosen combination. It is accepted if a limit covers it. */
  | { readonly kind: 'failure' | 'accepted failure'; readonly failure: Failure }
  /** The cost leaves out what nodes send after they agree. */
  | { readonly kind: 'upkeep' }
  /** These may still be chosen, cost about as little, or did not run in all cases. */
  | {
      readonly kind: 'undecided' | 'rivals' | 'absent';
      readonly alternatives: readonly Alternative[];
    }
  | {
      readonly kind: 'unrecorded';
      readonly alternatives: readonly Alternative[];
      readonly statistic: Statistic;
      readonly reason: Message;
    }
  | {
      readonly kind: 'proviso';
      readonly alternatives: readonly Alternative[];
      readonly text: Message;
    }
  /** Each case has the same choice as all cases together. */
  | { readonly kind: 'same choice' }
  /** The cases by their choice, the most frequent first. */
  | { readonly kind: 'each case'; readonly groups: readonly CasesOfChoice[] }
  | { readonly kind: 'undecided cases'; readonly count: number };

/** The cases in which one combination is chosen, or none. */
export interface CasesOfChoice {
  readonly chosen?: Alternative;
  readonly cases: readonly ChoiceCase[];
}

/** One thing that a choice shows. */
export type ChoiceFinding = Decision | Remark;

/** Returns the findings of a choice, the answer first. */
export function listChoiceFindings(choice: Choice): ChoiceFinding[] {
  return [...findDecision(choice), ...findUnrecorded(choice), ...findProvisos(choice)];
}

/** Returns the candidates of some combinations in all cases. */
export function listCandidates({ cases }: Choice, some: readonly Alternative[]): ChoiceCandidate[] {
  const all = cases.flatMap(({ candidates }) => candidates);
  return all.filter(({ name }) => some.some((alternative) => alternative.name === name));
}

/**
 * Returns the combination that comes closest to meeting the limits. In a tie, returns the combination that needs the
 * fewest runs to reach a verdict.
 */
export function findClosest<One extends Alternative>(all: readonly One[]): One | undefined {
  const runs = ({ runsToDecide }: One) => runsToDecide ?? Number.MAX_VALUE;
  return all
    .filter(({ shortfall }) => shortfall !== null)
    .sort((a, b) => a.shortfall! - b.shortfall! || runs(a) - runs(b))[0];
}

/** Returns the undecided combinations. If a combination is chosen, returns only those that cost less. */
export function listUndecided<One extends Alternative>(all: readonly One[]): One[] {
  const chosen = all.findIndex(({ isChosen }) => isChosen);
  const cheaper = all.slice(0, chosen < 0 ? all.length : chosen);
  return cheaper.filter(({ verdict, objection }) => verdict === 'undecided' && !objection);
}

/** Checks whether an answer must give the reach of candidates: their rumor can die out, and the question ignores that. */
export function needsReach(
  { requirements, cost }: Choice,
  candidates: readonly ChoiceCandidate[],
): boolean {
  const asked = [cost, ...requirements.map(({ statistic }) => statistic)];
  return (
    candidates.some(({ samples }) => canDieOut(samples[0].settings)) &&
    !asked.some(({ subject, lessIsBetter }) => subject === 'reach' && lessIsBetter !== null)
  );
}

function findDecision(choice: Choice): ChoiceFinding[] {
  const { cases, overall } = choice;
  if (cases.length === 1) return decide(choice, cases[0].candidates);
  if (overall.length === 0) return [{ kind: 'nothing ran' }, ...findEachCase(choice)];
  return [
    ...decide(choice, overall),
    ...remarkOn('absent', listAbsent(choice)),
    ...findEachCase(choice),
  ];
}

function remarkOn(
  kind: 'undecided' | 'rivals' | 'absent',
  alternatives: readonly Alternative[],
): Remark[] {
  if (alternatives.length === 0) return [];
  return [{ kind, alternatives }];
}

/** Returns the combinations that did not run in all cases. */
function listAbsent({ cases, overall }: Choice): Alternative[] {
  if (cases.length === 1) return [];
  const all = cases.flatMap(({ candidates }) => candidates);
  return all.filter(({ name }) => !overall.some((other) => other.name === name));
}

function decide(choice: Choice, all: readonly (Alternative | ChoiceCandidate)[]): ChoiceFinding[] {
  const hasLimits = choice.requirements.length > 0;
  const chosen = all.find(({ isChosen }) => isChosen);
  if (!hasLimits && (chosen ?? all[0]).cost.value === null) return [{ kind: 'no cost' }];
  if (chosen === undefined && !hasLimits) return [{ kind: 'nothing chosen' }];
  if (chosen === undefined) return findNoChoice(choice, all);
  const isDisputed = all.some(
    ({ verdict, objection, cost }) =>
      verdict === 'meets' && (objection !== undefined || cost.value === null),
  );
  const rivals = all.filter((other) => 'isRival' in other && other.isRival);
  const remarks = [
    ...findShortfalls(choice, chosen),
    ...remarkOn('undecided', listUndecided(all)),
    ...remarkOn('rivals', rivals),
  ];
  if (!hasLimits) return [{ kind: 'cheapest', chosen, isDisputed }, ...remarks];
  return [{ kind: 'chosen', chosen, isDisputed, isAlone: all.length === 1 }, ...remarks];
}

function findNoChoice(choice: Choice, given: readonly Alternative[]): ChoiceFinding[] {
  const meeting = given.filter(({ verdict }) => verdict === 'meets');
  if (meeting.length > 0) return [{ kind: 'unchosen', meeting }];
  const all = given.filter(({ objection }) => !objection);
  if (all.length === 0) return [];
  const open = listUndecided(all);
  const decision: Decision = {
    kind: 'no pass',
    hasObjections: all.length < given.length,
    isCertain: open.length === 0 && listAbsent(choice).length === 0,
    needsRuns: open.some(({ runsToDecide }) => runsToDecide !== null),
  };
  return [decision, findNearest(all)];
}

function findNearest(all: readonly Alternative[]): Remark {
  const promising = listUndecided(all).find(({ shortfall }) => shortfall === 0);
  if (promising) return { kind: 'promising', alternative: promising };
  const closest = findClosest(all);
  if (closest) return { kind: 'closest', alternative: closest };
  return { kind: 'unknown', alternative: all[0] };
}

/** Finds what went wrong in the runs of the chosen combination, and what its cost leaves out. */
function findShortfalls(choice: Choice, chosen: Alternative): Remark[] {
  const { cases, ofCases, cost } = choice;
  const arms = cases.flatMap(({ levels, title, candidates }) =>
    candidates
      .filter(({ name }) => name === chosen.name)
      .map(({ samples }) => ({ name: title, phrase: placeText(levels, ofCases), samples })),
  );
  const [sample] = arms[0].samples;
  const options = {
    tolerance: 0,
    per: 'node and hour',
    keepsDisputed: true,
    countsLeftOut: true,
  } as const;
  const failures = findFailures(arms, defaultStatistic(kindOf(sample).rankedBy), options);
  const hasReach = needsReach(choice, listCandidates(choice, [chosen]));
  const remarks = failures.flatMap((failure): Remark[] => {
    if (!isLimited(choice, failure)) return [{ kind: 'failure', failure }];
    const isReach = failure.kind === 'range' && failure.standings.statistic.subject === 'reach';
    if (isReach && hasReach) return [];
    return [{ kind: 'accepted failure', failure }];
  });
  if (sample.timedKind?.isBroadcast === false && hasTrait(cost, 'includes upkeep'))
    remarks.push({ kind: 'upkeep' });
  return remarks;
}

/** The subjects whose outcomes all measure one share, so that a limit on any of them covers the others. */
const SHARES: readonly Subject[] = ['reach', 'delivery share'];

/** Checks whether a limit or the cost covers a failure. */
function isLimited({ requirements, cost }: Choice, failure: Failure): boolean {
  const limited = requirements.map(({ statistic }) => statistic);
  if (failure.kind === 'unfinished') return limited.some(({ kind }) => kind === 'share');
  const failed = failure.standings.statistic;
  if (failed.subject === 'reach' && cost.subject === 'reach') return true;
  return limited.some(
    (statistic) =>
      statistic.outcome === failed.outcome ||
      [statistic, failed].every((named) => hasTrait(named, 'false deaths')) ||
      (statistic.subject === failed.subject && SHARES.includes(failed.subject)),
  );
}

/** Finds which combination is chosen in each case. */
function findEachCase({ cases, overall, ofCandidates, requirements }: Choice): Remark[] {
  if (ofCandidates.length === 0) return [];
  if (cases.every(({ candidates }) => candidates.every(({ objection }) => objection))) return [];
  // Without limits, a combination of unknown cost is only a guess.
  const findChosen = (all: readonly Alternative[]) =>
    all.find(({ isChosen, cost }) => isChosen && (requirements.length > 0 || cost.value !== null));
  const byName = Map.groupBy(cases, ({ candidates }) => findChosen(candidates)?.name);
  const groups = [...byName.values()]
    .map((some) => ({ chosen: findChosen(some[0].candidates), cases: some }))
    .sort((a, b) => b.cases.length - a.cases.length);
  const [{ chosen }] = groups;
  const isSame =
    groups.length === 1 && overall.length > 0 && chosen?.name === findChosen(overall)?.name;
  const count = cases.filter(({ candidates }) => listUndecided(candidates).length > 0).length;
  if (isSame && chosen) return [{ kind: 'same choice' }];
  const remarks: Remark[] = [];
  if (!isSame) remarks.push({ kind: 'each case', groups });
  if (count > 0) remarks.push({ kind: 'undecided cases', count });
  return remarks;
}

/** Finds the candidates whose runs did not record the cost or a limited outcome. */
function findUnrecorded({ cases, cost, requirements }: Choice): Remark[] {
  const all = cases.flatMap(({ candidates }) => candidates);
  return [cost, ...requirements.map(({ statistic }) => statistic)].flatMap((statistic) => {
    const alternatives = all.filter(({ samples }) => explainUnrecorded(samples, statistic));
    if (alternatives.length === 0) return [];
    const reason = explainUnrecorded(alternatives[0].samples, statistic)!;
    return { kind: 'unrecorded', alternatives, statistic, reason };
  });
}

/** Finds what the passes leave open, once for each topic. */
function findProvisos({ cases, requirements }: Choice): Remark[] {
  const accepts = findAccepted(requirements);
  const provisos = cases
    .flatMap(({ candidates }) => candidates.filter(({ verdict }) => verdict === 'meets'))
    .flatMap((candidate) =>
      requirements
        .flatMap((requirement) => listProvisos(candidate.samples, requirement, accepts))
        .map((proviso) => ({ ...proviso, candidate })),
    );
  return Array.from(Map.groupBy(provisos, ({ topic }) => topic).values(), (similar) => {
    const [{ text }] = similar;
    const same = similar.filter((proviso) => messageKey(proviso.text) === messageKey(text));
    return { kind: 'proviso', alternatives: same.map(({ candidate }) => candidate), text };
  });
}
