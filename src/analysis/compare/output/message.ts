import type { MessageInitShape } from '@bufbuild/protobuf';
import { inputError, type Spelling } from '../../../base/errors/index.ts';
import type {
  GetAnswerRequest,
  Question as QuestionMessage,
  SpeedUpSchema,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { isPooled, OUTCOME, type OutcomeName } from '../../../simulator/record/outcomes.ts';
import {
  type Answer,
  buildCaption,
  headText,
  listNoteTexts,
  selectColumns,
  type Table,
} from '../../answer/answer.ts';
import { shareText } from '../../answer/format.ts';
import { createComparisonAnswer, createComparisonAnswers } from '../answers/comparison.ts';
import { isEpidemicRow, subjectOf } from '../data/combination.ts';
import { type Conditions, conditionsKey } from '../data/conditions.ts';
import type { Contrast } from '../data/contrast.ts';
import { distinguish, withoutContained } from '../data/distinguish/distinguish.ts';
import { withDifferingInputs } from '../data/inputs.ts';
import { defaultOutcome, kindOf, kindOfRows } from '../data/kinds/index.ts';
import { isAboutRollouts } from '../data/kinds/main-outcomes.ts';
import type { Sample } from '../data/samples.ts';
import { listStatistics } from '../data/statistic.ts';
import type { ComparedRow } from '../questions/compared-graph.ts';
import { compare, compareByRounds } from '../questions/comparison.ts';
import { defaultBaseline } from '../questions/groups.ts';
import { hasRumors } from '../questions/summarize.ts';
import { type Question, statisticFor, type Trend } from '../questions/trend/trend.ts';

export type { Sample };

/**
 * Ranks samples by rounds for a SimulationService response, with the same texts and numbers as `gossip compare`. Used
 * by the server, and by exported pages, which have no server.
 *
 * @param samples at least one sample
 * @param requestedBaseline the 1-based position of the baseline sample. 0 selects the sample of the algorithm
 * `default`, or the first sample if there is none.
 * @returns the fields of the response that depend on the comparison, and the comparison itself
 */
export function comparisonMessage(
  given: readonly Sample[],
  requestedBaseline: number,
  spell: Spelling,
) {
  const samples = withDifferingInputs(given);
  const baseline =
    requestedBaseline === 0
      ? defaultBaseline(samples.map(({ algorithm }) => algorithm))
      : requestedBaseline - 1;
  const chosen = samples[baseline];
  // If several samples have the baseline's algorithm, the first of them becomes the baseline. So move the chosen sample
  // to the front.
  const ordered =
    requestedBaseline === 0 ? samples : [chosen, ...samples.filter((sample) => sample !== chosen)];
  const comparison = compareByRounds(ordered, {
    baseline: chosen.algorithm,
    preferred: requestedBaseline === 0 ? undefined : chosen,
  });
  const rows = comparison.graphs.flatMap((graph) =>
    graph.rows.map((row) => ({
      row,
      key: conditionsKey(graph.conditions),
      isReach: hasRumors(graph),
    })),
  );
  const entries = samples.map((sample) => {
    const key = conditionsKey(sample.conditions);
    const index = rows.findIndex(
      ({ row, key: other }) =>
        other === key && row.folder === sample.folder && row.execution === sample.execution,
    );
    if (index === -1)
      throw inputError(
        `${sample.folder} cannot be ranked: its hosts were too busy to keep up with real time`,
      );
    const { row, isReach } = rows[index];
    const control = rows.find((other) => other.key === key && other.row.isBaseline)?.row;
    return {
      place: index + 1,
      ranks: row.ranks ?? undefined,
      speedUp: row.contrast === null ? undefined : speedUpMessage(row.contrast),
      unpaired:
        row.isBaseline || row.contrast !== null
          ? ''
          : control
            ? explainMissingSpeedUp(row, control, isReach)
            : wellFormed(differenceText(chosen, sample)),
    };
  });
  const answer = createComparisonAnswer(comparison, spell);
  // The response has neither the tables that summarize several graphs nor the detail columns (priority 4).
  const tables = answer.tables
    .slice(comparison.series.length)
    .map((table) => selectColumns(table, ({ priority }) => priority <= 3));
  return {
    comparison,
    baseline: baseline + 1,
    ...textsMessage(answer, tables),
    contestants: entries,
  };
}

/** Returns whether the answer about this many samples has the ranking under each set of conditions. */
export function hasDetails({ details, detailsUpTo }: GetAnswerRequest, samples: number): boolean {
  return details || samples <= detailsUpTo;
}

/**
 * Answers a question for a SimulationService response, like `gossip compare`.
 *
 * @param chosen the sample that the request names as its baseline, if any
 * @param measured the values of `by`, if it is a graph measure
 * @returns the fields of GetAnswerResponse that depend on the runs, and the comparison itself
 * @throws GossipError `input` if the runs cannot answer the question
 */
export function answerMessage(
  samples: readonly Sample[],
  request: GetAnswerRequest,
  spell: Spelling,
  chosen?: Sample,
  measured?: Question['measured'],
) {
  const { question, require, minimize } = request;
  // Of several samples with the baseline's algorithm or protocol, the first becomes the baseline.
  const ordered = samples.toSorted((a, b) => Number(b === chosen) - Number(a === chosen));
  const comparison = compare(ordered, {
    ...toQuestion(question, measured),
    require: require.length > 0 ? require : undefined,
    minimize: minimize || undefined,
    details: hasDetails(request, samples.length),
    baseline: chosen && subjectOf(chosen, kindOf(chosen).rowSubject),
    preferred: chosen,
  });
  const { trend, choice, graphs } = comparison;
  const ofKind = samples.filter((sample) => kindOf(sample) === kindOfRows({ graphs }));
  const answered = trend
    ? questionMessage(trend)
    : {
        outcome: ofKind.some(isEpidemicRow)
          ? defaultOutcome(ofKind)
          : kindOf(ofKind[0]).speedOf(ofKind),
      };
  const isRollout = !trend?.isAsked && !choice && isAboutRollouts(ofKind);
  return {
    comparison,
    answers: createComparisonAnswers(comparison, spell).map((answer) => JSON.stringify(answer)),
    question: isRollout ? { ...answered, outcome: 'false_deaths' } : answered,
    ...choicesMessage(samples),
  };
}

function toQuestion(
  request: Pick<QuestionMessage, 'outcome' | 'by' | 'panels'> | undefined,
  measured: Question['measured'],
): Question {
  const panels = request?.panels.length ? request.panels : undefined;
  return { outcome: request?.outcome || undefined, by: request?.by || undefined, panels, measured };
}

function questionMessage({ statistic, by, ofPanels }: Trend) {
  return {
    outcome: statistic.name,
    by: wellFormed(by?.name ?? ''),
    panels: ofPanels.map(({ name }) => wellFormed(name)),
  };
}

/** Returns the outcomes and variables that a question about these samples can name. */
function choicesMessage(samples: readonly Sample[]) {
  const families = Map.groupBy(samples, ({ conditions }) => conditions.origin?.family);
  const hasSeveralGraphs = [...families.values()].some(
    (family) => new Set(family.map(({ conditions }) => conditions.sha256)).size > 1,
  );
  const kinds = [...Map.groupBy(samples, kindOf).values()];
  const variables = [
    ...kinds.flatMap(
      (ofKind) => distinguish(withoutContained(withDifferingInputs(ofKind))).variables,
    ),
    ...(hasSeveralGraphs ? [{ name: 'graph', label: 'graph' }] : []),
  ];
  const outcomes = new Map(kinds.flatMap(listStatistics).map((found) => [found.name, found]));
  return {
    outcomes: [...outcomes.values()].map(({ name, label, kind, unit, lessIsBetter }) => ({
      name: wellFormed(name),
      label: wellFormed(label.replace(/^mean /, '')),
      isShare: kind === 'share',
      unit: wellFormed(unit),
      isMoreBetter: lessIsBetter === false,
      isPooled: isPooled(OUTCOME[name as OutcomeName] ?? {}),
    })),
    variables: [...new Map(variables.map(({ name, label }) => [name, label]))].map(
      ([name, label]) => ({ name: wellFormed(name), label: wellFormed(label) }),
    ),
    hasSeveralGraphs,
  };
}

/**
 * Like `answerMessage`, but always computes a trend, like `gossip compare --outcome`.
 *
 * @param measured the values of `by`, if it is a graph measure
 * @returns the fields of GetTrendResponse except the figure, and the comparison itself
 * @throws GossipError `input` if the runs cannot answer the question
 */
export function trendMessage(
  samples: readonly Sample[],
  request: Pick<QuestionMessage, 'outcome' | 'by' | 'panels'> | undefined,
  spell: Spelling,
  measured?: Question['measured'],
) {
  const comparison = compare(samples, {
    ...toQuestion(request, measured),
    // Naming an outcome guarantees that the comparison has a trend.
    outcome: request?.outcome || statisticFor(samples).name,
  });
  const answer = createComparisonAnswer(comparison, spell);
  const [table] = answer.tables;
  return {
    comparison,
    question: questionMessage(comparison.trend!),
    ...textsMessage(answer, [table]),
    table: {
      title: wellFormed(table.title),
      head: table.columns.map(headText).map(wellFormed),
      isNumber: table.columns.map(({ type }) => type === 'number'),
      rows: table.rows.map((cells) => ({ cells: cells.map(({ text }) => wellFormed(text)) })),
    },
    ...choicesMessage(samples),
  };
}

/** Returns the texts of an answer, with a caption for some of its tables. */
function textsMessage(answer: Answer, tables: readonly Table[]) {
  return {
    answer: [...answer.headline, ...listNoteTexts(answer, 'finding')].map(wellFormed),
    problems: listNoteTexts(answer, 'warning').map(wellFormed),
    caption: buildCaption(answer, tables).map(wellFormed),
  };
}

/** Replaces lone UTF-16 surrogates. Names may contain them, but they cannot be encoded in a UTF-8 message. */
const wellFormed = (text: string) => text.toWellFormed();

function speedUpMessage({
  ratio,
  interval,
  probability,
  isSame,
}: Contrast): MessageInitShape<typeof SpeedUpSchema> {
  return {
    ratio,
    interval: interval ?? undefined,
    probability: probability ?? undefined,
    sameRuns: isSame,
  };
}

function explainMissingSpeedUp(
  { runs, converged, meanRounds, objection }: ComparedRow,
  baseline: ComparedRow,
  isReach: boolean,
): string {
  if (objection) return objection.problem;
  if (baseline.objection) return `with the baseline, ${baseline.objection.problem}`;
  if (isReach) return 'the rumor can die out, so runs are compared by how many nodes they reach';
  return meanRounds === null
    ? `${shareText(runs - converged, runs, 'runs did not converge')}, so it has no mean`
    : 'some runs of the baseline did not converge, so the baseline has no mean';
}

/** Describes how the conditions of a sample differ from those of the baseline. */
function differenceText(baseline: Sample, sample: Sample): string {
  const base = baseline.conditions;
  const other = sample.conditions;
  const unknown = [baseline, sample].find(({ conditions }) => conditions.sha256 === null);
  if (base.sha256 !== other.sha256 && base.graph !== other.graph) {
    return `its graph is ${other.graph}, but the baseline's is ${base.graph}`;
  }
  if (unknown !== undefined) {
    return `${unknown.folder} has no manifest, so the conditions of its runs are unknown`;
  }
  if (base.sha256 !== other.sha256) {
    return `its graph ${other.graph} differs from the baseline's graph of the same name`;
  }
  const name = differingField(base, other);
  const called = name === 'rules' ? 'rules version' : name;
  const fieldValue = ({ fields }: Conditions) => fields[name] ?? 'not set';
  return `its value for "${called}" is ${fieldValue(other)}, but the baseline's is ${fieldValue(base)}`;
}

function differingField(base: Conditions, other: Conditions): string {
  const names = Object.keys({ ...base.fields, ...other.fields });
  return names.find((name) => base.fields[name] !== other.fields[name])!;
}
