/** Presents a `Choice` (the cheapest combination of settings that meets the user's requirements) as a table and notes. */

import { type Message, msg, setting } from '../../../base/errors/index.ts';
import {
  describeEvidence,
  sumEvidence,
  type Verdict,
} from '../../../simulator/evidence/verdict.ts';
import { OUTCOME, type RunOutcome } from '../../../simulator/record/outcomes.ts';
import {
  type ColumnSpec,
  context,
  createTable,
  type DraftNote,
  explanations,
  listNoteTexts,
  type Table,
  warnings,
} from '../../answer/answer.ts';
import {
  EMPTY_CELL,
  formatApproximateCount,
  formatValue,
  listText,
  numberCell,
  rangeText,
  textCell,
} from '../../answer/format.ts';
import { type Estimate, estimateCell } from '../data/estimate.ts';
import { findCeiling, isDetection, type Statistic } from '../data/statistic.ts';
import { hasTrait, isPlainDelivery } from '../data/traits.ts';
import { nameText, variableColumn } from '../data/variables.ts';
import type { Choice, ChoiceCandidate } from '../questions/choice/choice.ts';
import { isExact } from '../questions/choice/hypothesis-tests.ts';
import { assumesNoOutliers, isUpper } from '../questions/choice/requirement.ts';
import { countUnreached, isCount } from '../questions/choice/scale.ts';
import { MAX_LISTED } from '../questions/findings/leads.ts';
import { objectionNotes } from '../questions/findings/texts.ts';
import { formatCandidateName } from './choice-names.ts';
import { wordChoiceFinding } from './choice-sentences.ts';
import { findClosest, listChoiceFindings, listUndecided } from './choices.ts';
import type { AnswerParts } from './rows.ts';
import { listDefinitions } from './trend.ts';

/** If there are more candidates than this, the table shows only the candidates that the answer depends on. */
const MAX_ROWS = 24;

/**
 * Returns the parts of an answer that describe a choice. They say which candidates the runs could not evaluate, which
 * combination is chosen overall, and which is chosen in each case.
 */
export function choiceParts(choice: Choice): AnswerParts {
  return {
    objections: choiceObjections(choice),
    objected: choice.cases.flatMap(({ candidates }) => candidates),
    conclusions: listChoiceFindings(choice).flatMap((finding) =>
      wordChoiceFinding(choice, finding),
    ),
    tables: [choiceTable(choice)],
    statistics: listStatistics(choice),
    notes: [...context('evidence', ...evidenceTexts(choice)), ...choiceNotes(choice)],
  };
}

/** Returns the warnings about the candidates that the runs could not evaluate. */
function choiceObjections({ cases, ofCandidates, ofCases }: Choice): DraftNote[] {
  const named = (wanted: Verdict) =>
    cases.flatMap(({ levels, candidates }) =>
      candidates
        .filter(({ verdict }) => verdict === wanted)
        .map(({ levels: candidateLevels, objection }) => ({
          name: nameText({ ...levels, ...candidateLevels }, [...ofCandidates, ...ofCases]),
          objection,
        })),
    );
  return [
    ...objectionNotes('No verdict', named('undecided')),
    ...objectionNotes('No comparable cost', named('meets')),
  ];
}

function listStatistics({ cost, outcome, requirements }: Choice): Statistic[] {
  return [cost, outcome, ...requirements.map(({ statistic }) => statistic)];
}

/** States what the runs of the combinations that meet the limits have tested, over the cases in which they do. */
function evidenceTexts(choice: Choice): string[] {
  const meeting = choice.cases
    .flatMap(({ candidates }) => candidates)
    .filter(({ verdict, checks }) => verdict === 'meets' && checks[0]?.evidence);
  const readEvidence = ({ checks }: ChoiceCandidate) =>
    (checks.find(({ evidence }) => evidence!.deliveries > 0) ?? checks[0]).evidence!;
  const byName = Map.groupBy(meeting, (candidate) => formatCandidateName(choice, candidate));
  const byText = Map.groupBy(byName.keys(), (name) =>
    describeEvidence(sumEvidence(byName.get(name)!.map(readEvidence))),
  );
  return [...byText]
    .slice(0, MAX_LISTED)
    .map(
      ([text, names]) =>
        `Evidence for ${names.length > 1 ? 'each of ' : ''}${listText(names)}: ${text}.`,
    );
}

function isShortened({ cases, isDetailed }: Choice): boolean {
  return !isDetailed && cases.flatMap(({ candidates }) => candidates).length > MAX_ROWS;
}

/** Returns the table of a choice: the candidates of each case, cheapest first. */
function choiceTable(choice: Choice): Table {
  const { requirements, cost, outcome, ofCases, ofCandidates, cases, overall } = choice;
  const hasOutcome = requirements.every(({ statistic }) => statistic.name !== outcome.name);
  const overallChoiceName = overall.find(({ isChosen }) => isChosen)?.name;
  const shown = (all: readonly ChoiceCandidate[]) => {
    const named = all.find(({ isChosen }) => isChosen) ?? findClosest(all) ?? all[0];
    const open = listUndecided(all).slice(0, MAX_LISTED);
    return all.filter(
      (candidate) =>
        candidate === named || candidate.name === overallChoiceName || open.includes(candidate),
    );
  };
  const rows = cases.flatMap(({ levels, candidates }) =>
    (isShortened(choice) ? shown(candidates) : candidates).map((candidate) => ({
      ...candidate,
      levels: { ...levels, ...candidate.levels },
    })),
  );
  const values = (
    statistic: Statistic,
    label: string,
    of: (row: ChoiceCandidate) => Estimate,
  ): ColumnSpec<ChoiceCandidate> => ({
    id: statistic.name,
    label,
    unit: statistic.unit,
    type: 'number',
    priority: 1,
    definition: listDefinitions(statistic).at(0),
    cell: (row) => estimateCell({ ...of(row), delivered: undefined }, statistic),
  });
  const columns: ColumnSpec<ChoiceCandidate>[] = [
    ...[...ofCases, ...ofCandidates].map(variableColumn),
    ...shareColumns(choice),
    values(cost, cost.label, (row) => row.cost),
    ...(hasOutcome ? [values(outcome, outcome.label, (row) => row.outcome)] : []),
    ...requirements.map(({ statistic, text }, at) => ({
      ...values(statistic, text, (row) => row.checks[at]),
      id: text,
    })),
    ...(requirements.length === 0 ? [] : [verdictColumn(choice)]),
  ];
  const limits = requirements.map(({ text }) => text);
  return {
    ...createTable(`Combinations by ${cost.label} (95 % CI)`, columns, rows),
    deciding: limits.length === 0 ? [cost.name] : ['verdict', ...limits, cost.name],
  };
}

/** Returns the columns of the delivered shares that show a loss or differ, unless the question has put them there. */
function shareColumns({ cases, outcome, requirements }: Choice): ColumnSpec<ChoiceCandidate>[] {
  const candidates = cases.flatMap((choiceCase) => choiceCase.candidates);
  const asked = [outcome, ...requirements.map(({ statistic }) => statistic)].map(
    ({ name }) => name,
  );
  const differ = candidates.some(
    ({ delivered, deliveredToSurvivors = delivered }) => deliveredToSurvivors !== delivered,
  );
  const column = (
    { name, heading }: RunOutcome,
    field: 'delivered' | 'deliveredToSurvivors',
  ): ColumnSpec<ChoiceCandidate> => ({
    id: name,
    label: heading,
    type: 'number',
    priority: 1,
    cell: (row) =>
      row[field] === undefined ? EMPTY_CELL : numberCell(row[field], { dimension: 'share' }),
  });
  return [
    ...(differ || candidates.some(({ delivered = 1 }) => delivered < 1)
      ? [column(OUTCOME.delivered, 'delivered')]
      : []),
    ...(differ ? [column(OUTCOME.delivered_to_survivors, 'deliveredToSurvivors')] : []),
  ].filter(({ id }) => !asked.includes(id));
}

const verdictColumn = ({ cases, ofCandidates }: Choice): ColumnSpec<ChoiceCandidate> => ({
  id: 'verdict',
  label: 'verdict',
  type: 'text',
  priority: 1,
  cell({ isChosen, verdict, runsToDecide, objection }) {
    // If only the conditions vary, "chosen" would read as a choice among them.
    const hasChoice = cases.length === 1 || ofCandidates.length > 0;
    if (isChosen) return { ...textCell(hasChoice ? 'chosen' : 'meets'), value: 'chosen' };
    if (objection && verdict === 'undecided') return textCell('no verdict');
    const effort =
      runsToDecide === null ? [] : [`needs ${formatApproximateCount(runsToDecide)} runs`];
    return { ...textCell(verdict, effort), value: verdict };
  },
});

/** Returns notes that explain the numbers and verdicts of a choice, and the assumptions behind them. */
function choiceNotes(choice: Choice): DraftNote[] {
  const { requirements, cases } = choice;
  const candidates = cases.flatMap((choiceCase) => choiceCase.candidates);
  const counts = candidates.map(({ cost }) => cost.runs);
  const runs = rangeText([
    ...counts,
    ...candidates.flatMap(({ checks }) => checks.flatMap((check) => check.runs || [])),
  ]);
  const minRuns = Math.min(...new Set(counts));
  const assuming = requirements.filter(assumesNoOutliers);
  const maxima = requirements.filter(({ statistic }) => statistic.kind === 'maximum');
  const hasRates = requirements.some(({ statistic }) => statistic.kind === 'rate');
  const spansLimit = ({ verdict, interval }: ChoiceCandidate['checks'][number], at: number) =>
    verdict !== 'undecided' &&
    interval !== null &&
    interval.low < requirements[at].limit &&
    requirements[at].limit < interval.high;
  return [
    ...warnings(
      'assumption',
      candidates.some(({ checks }) => checks.some(spansLimit)) &&
        'Verdicts come from one-sided tests, so they can decide a limit that lies inside a two-sided interval.',
      maxima.length > 0 &&
        candidates.some(({ verdict }) => verdict === 'meets') &&
        `A maximum has no confidence interval: the chance that one more run exceeds the maximum of ${minRuns} is up to 1 in ${minRuns + 1}.`,
      assuming.some(({ statistic }) => hasTrait(statistic, 'delivered share')) &&
        `Verdicts do not cover rare failures to deliver: if 1 run in ${10 * minRuns} delivered nothing, ${minRuns} run${minRuns === 1 ? '' : 's'} would have a 90 % chance of showing no such failure. To cover such failures, set a limit on ${assuming.some(({ statistic }) => isPlainDelivery(statistic)) ? 'the outcome "converged"' : 'delivered_to_survivors:p1'}.`,
      ...requirements.map((_, at) => describeBound(choice, at)),
    ),
    ...explanations(
      'assumption',
      assuming.length > 0 &&
        `Verdicts on ${listText(assuming.map(({ text }) => text))} assume no rare outliers far beyond the observed values.`,
    ),
    ...warnings(
      'partial',
      listStatistics(choice).some(isDetection) &&
        candidates.some(({ detected = 1 }) => detected < 1) &&
        'For verdicts and costs, a run that failed to detect a crash counts as infinitely slow.',
    ),
    ...explanations(
      'statistic',
      ...listDefinitions(...listStatistics(choice)),
      `Each value is from ${runs} run${runs === '1' ? '' : 's'}. Where a 95 % confidence interval is shown, it generalizes to further runs on the same graphs.`,
    ),
    ...explanations(
      'verdict',
      requirements.length > maxima.length &&
        `Verdicts${maxima.length > 0 ? ', except those on a maximum,' : ''} are from one-sided tests${candidates.length > 1 ? `, corrected for multiple comparisons (Bonferroni, ${candidates.length} candidates)` : ''}. The probability of accepting any candidate that fails a requirement is at most 5 %.`,
      assuming.length > 0 &&
        `A limit on a quantile over runs, such as ${assuming[0].statistic.outcome}:p90, needs no assumption about rare outliers.`,
      hasRates &&
        'A rate meets a limit if its one-sided Poisson confidence bound meets that limit. The bound is widened if events come in clusters, but runs without events cannot reveal clustering.',
    ),
    ...context(
      'shortened',
      isShortened(choice) &&
        msg`For each case, the table shows the chosen combination (if there is none, the one closest to the limits) and the cheapest undecided combinations; add ${setting({ details: true })} to see all combinations.`,
    ),
  ];
}

/** Says which rare runs the test of a limit on a mean allows for, where the table gives no hint of them. */
function describeBound({ requirements, cases }: Choice, at: number): string | false {
  const requirement = requirements[at];
  const { statistic, text } = requirement;
  if (statistic.kind !== 'mean' || statistic.dimension === 'share') return false;
  const candidates = cases.flatMap((choiceCase) => choiceCase.candidates);
  if (assumesNoOutliers(requirement)) {
    const restsOnZeros = candidates.some(({ checks, samples }) => {
      const { verdict, value, isAlike } = checks[at];
      if (verdict === 'undecided' || value !== 0 || !isAlike) return false;
      return countUnreached(samples, statistic) === 0;
    });
    if (!restsOnZeros || !isCount(statistic)) return false;
    return `Where all runs are 0, the verdict on ${text} assumes that no rare run exceeds the limit by more than 1.`;
  }
  if (!isUpper(requirement)) return false;
  const open = candidates.filter(({ checks, samples }) => {
    const { verdict, isPromising, objection } = checks[at];
    return verdict === 'undecided' && isPromising && !objection && isExact(samples, requirement);
  });
  if (open.length === 0) return false;
  const ceiling = findCeiling(
    open.flatMap(({ samples }) => samples),
    statistic,
  );
  return `The test of ${text} allows for rare runs with up to ${formatValue(ceiling, { ...statistic, decimals: 0 })}, the highest possible value. To disregard the worst 5 % of the runs, limit ${statistic.name}:p95.`;
}

/** Explains the numbers and verdicts of a choice, for the caption of its figure. */
export function choiceCaption(choice: Choice): Message[] {
  const notes = choiceNotes(choice);
  return [
    ...choiceObjections(choice).map(({ text }) => text),
    ...listNoteTexts({ notes }, 'explanation', 'warning'),
  ];
}
