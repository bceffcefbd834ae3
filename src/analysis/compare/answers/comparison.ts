/**
 * Builds the answer for `gossip compare`, studies, the library and the web UI. The answer consists of one or more of
 * these: a choice, a trend and a ranking.
 */

import { msg, type Spelling } from '../../../base/errors/index.ts';
import {
  type Answer,
  type Conclusion,
  type DraftNote,
  findings,
  type Table,
  warnings,
  withPrecedence,
} from '../../answer/answer.ts';
import { listText } from '../../answer/format.ts';
import { distinguish, distinguishRows, withoutContained } from '../data/distinguish/distinguish.ts';
import { describeDifferingNetworks } from '../data/inputs.ts';
import { defaultOutcome } from '../data/kinds/index.ts';
import { isAboutRollouts } from '../data/kinds/main-outcomes.ts';
import { EXCESS_LOAD } from '../data/support/queues.ts';
import { byLevels } from '../data/variables.ts';
import type { ComparedGraph } from '../questions/compared-graph.ts';
import { type Comparison, splitByKind } from '../questions/comparison.ts';
import { listFindings } from '../questions/findings/list.ts';
import { wordFindings } from '../questions/findings/sentences.ts';
import { objectionNotes } from '../questions/findings/texts.ts';
import { createNames, type Names, samplesInTables } from '../questions/names.ts';
import { choiceParts } from './choice.ts';
import { columnNotes, type OutcomeColumn } from './columns.ts';
import {
  namedRows,
  rankingConclusions,
  rankingNotes,
  rankingObjections,
  rankingTables,
  rowsIn,
} from './ranking.ts';
import { type AnswerParts, assembleAnswer, presentationOf, variablesTable } from './rows.ts';
import { trendParts } from './trend.ts';

/** Returns up to two answers for a comparison: one if it has round-based runs, and one if it has timed runs. */
export function createComparisonAnswers(comparison: Comparison | null, spell: Spelling): Answer[] {
  return splitByKind(comparison).map((part) => createComparisonAnswer(part, spell));
}

/** Returns the answer of a comparison whose runs are either all round-based or all timed. */
export function createComparisonAnswer(comparison: Comparison, spell: Spelling): Answer {
  return joinAnswer(comparison, spell, comparison.choice && choiceParts(comparison.choice));
}

/** Like `createComparisonAnswer`, but takes the parts of the choice, so that a bundle without choices is smaller. */
export function joinAnswer(
  comparison: Comparison,
  spell: Spelling,
  ofChoice?: AnswerParts,
): Answer {
  const { graphs, choice, trend, isRanked, excluded = [] } = comparison;
  const names = createNames(comparison);
  const questions = [
    ofChoice,
    trend && trendParts(trend),
    isRanked
      ? rankingParts(comparison, names)
      : trend?.isAsked === false && !choice && alarmParts(graphs),
  ].filter((parts) => typeof parts === 'object');
  // The headline answers the first question. Later ones only add notes on what it has not covered.
  const [answering, ...further] = questions.filter(({ conclusions }) => conclusions.length > 0);
  const isNew = ({ id, about }: Conclusion) =>
    !answering.conclusions.some((other) => other.id === id && other.about === about);
  const joined: AnswerParts = {
    objections: questions.flatMap(({ objections }) => objections),
    objected: questions.flatMap(({ objected }) => objected),
    conclusions: answering?.conclusions ?? [],
    tables: questions.flatMap(({ tables }) => tables),
    statistics: questions.flatMap(({ statistics }) => statistics),
    notes: [
      ...further.flatMap(({ conclusions }) => toNotes(conclusions.filter(isNew))),
      ...questions.flatMap(({ notes }) => notes),
    ],
  };
  const parts = choice || trend?.isAsked ? joined : withHeadline(joined, comparison, names);
  const overloaded = namedRows(comparison, names, (row) => row.exceedsUplink && !row.objection);
  const all: AnswerParts = {
    ...parts,
    objections: [...objectionNotes('No conclusion', excluded), ...parts.objections],
    conclusions: [
      ...parts.conclusions,
      // If there is a choice, skip this warning: the choice already mentions the overload for each requirement that it
      // affects.
      ...withPrecedence(
        'caveat',
        warnings(
          'excess-load',
          !choice &&
            overloaded.length > 0 &&
            msg`For ${listText(overloaded.map(({ name }) => name))}, ${EXCESS_LOAD}.`,
        ),
      ),
    ],
    notes: [
      ...warnings('left-out', comparison.leftOut),
      ...warnings('late', comparison.late),
      ...warnings('parts', ...names.connections),
      ...parts.notes,
      ...sourceNotes(graphs, names),
    ],
  };
  return assembleAnswer(graphs.flatMap(rowsIn), distinguish(samplesInTables(graphs)), all, spell);
}

const toNotes = (conclusions: readonly Conclusion[]) =>
  conclusions.flatMap(({ id, text }) => findings(id, text));

/** If the user asked no question, and ranks do not answer the implied one, uses the headline of `gossip run`. */
function withHeadline(parts: AnswerParts, comparison: Comparison, names: Names): AnswerParts {
  const { graphs, trend } = comparison;
  const samples = graphs.flatMap(({ rows }) => rows.map(({ sample }) => sample));
  const design = trend ? distinguish(withoutContained(samples)) : distinguishRows(samples);
  if (design.variables.length === 0) return parts;
  const withSummary = (): AnswerParts => ({
    ...parts,
    conclusions: wordFindings(listFindings(design), samples),
  });
  if (isAboutRollouts(samples)) {
    // Ranks and trends are by the time to notice that a node is gone, which says little about a rollout.
    const objected = namedRows(
      comparison,
      names,
      ({ objection }) => objection?.reason !== 'incomplete',
    );
    return {
      ...withSummary(),
      objections: objectionNotes('No conclusion', objected),
      objected,
      tables: parts.tables.map((table, index) =>
        trend && index === 0 ? { ...table, isSecondary: true } : table,
      ),
      notes: parts.notes.map((note) =>
        note.id === 'trend' ? { ...note, level: 'explanation' } : note,
      ),
    };
  }
  // Runs with a fixed end all take the same number of rounds, and a rank among seeds means nothing.
  const hasNoRanks =
    graphs.length === samples.length ||
    (!trend?.conclusions.length &&
      (defaultOutcome(samples) === 'reached' || graphs.some(hasReplicates)));
  if (!hasNoRanks) return parts;
  const details = parts.conclusions.filter(({ id }) => id === 'trend' || id === 'slowdown');
  return { ...withSummary(), notes: [...toNotes(details), ...parts.notes] };
}

function hasReplicates({ rows }: ComparedGraph): boolean {
  const { variables } = distinguishRows(rows.map(({ sample }) => sample));
  return variables.some(({ isReplicate }) => isReplicate);
}

/**
 * Returns the parts of an answer that describe the ranking. If every table has a single row, the tables are merged into
 * one.
 */
function rankingParts(comparison: Comparison, names: Names): AnswerParts {
  const { graphs } = comparison;
  const rows = graphs.flatMap(rowsIn);
  const presentation = presentationOf(rows[0]);
  const columns = presentation.columns(rows);
  const joint =
    graphs.length > 1 &&
    graphs.length === rows.length &&
    joinTables('Under each set of conditions', graphs, columns);
  return {
    objections: rankingObjections(comparison, names),
    objected: rows,
    conclusions: rankingConclusions(comparison, names),
    tables: joint ? [joint] : rankingTables(comparison, names),
    statistics: columns.map(({ statistic }) => statistic),
    notes: [
      ...rankingNotes(comparison, names),
      ...columnNotes(rows, columns),
      ...presentation.tableNotes(rows, columns),
    ],
  };
}

/**
 * Returns a table of false alarms. It accompanies a default trend (one that the user did not request), because faster
 * failure detection comes at the cost of more false alarms.
 */
function alarmParts(graphs: readonly ComparedGraph[]): AnswerParts {
  const rows = graphs.flatMap(rowsIn);
  const columns = presentationOf(rows[0])
    .columns(rows)
    .filter(({ statistic }) => statistic.dimension === 'event rate');
  const title = 'False alarms per node and hour (95 % CI)';
  return {
    objections: [],
    objected: [],
    conclusions: [],
    tables: columns.length === 0 ? [] : [joinTables(title, graphs, columns)],
    statistics: columns.map(({ statistic }) => statistic),
    notes: [],
  };
}

/** Merges the rows of all tables into one table, with a column for each setting that differs. */
function joinTables(
  title: string,
  graphs: readonly ComparedGraph[],
  columns: readonly OutcomeColumn[],
): Table {
  const design = distinguishRows(samplesInTables(graphs));
  const rows = graphs
    .flatMap(rowsIn)
    .map((row, index) => ({ ...row, levels: design.placed[index].levels }))
    .sort(byLevels(design.variables));
  return variablesTable(title, design, columns, rows);
}

/**
 * Returns warnings about the loaded results: missing runs, different graphs with the same name, and mixed Gossip
 * versions.
 */
function sourceNotes(graphs: readonly ComparedGraph[], { graphName, rowName }: Names): DraftNote[] {
  const unfinished = graphs.flatMap(({ rows }, index) =>
    rows.flatMap((row) => {
      const runs = row.runs + (row.lateRuns ?? 0);
      return runs < (row.planned ?? 0)
        ? `${graphName(index)}: ${rowName(row)}: only ${runs} of ${row.planned} runs are finished.`
        : [];
    }),
  );
  const graphWarnings = [...Map.groupBy(graphs, ({ conditions }) => conditions.graph)].flatMap(
    ([name, tables]) => {
      const hashes = new Set(tables.map(({ conditions }) => conditions.sha256));
      const isUnknown = hashes.delete(null);
      return [
        hashes.size > 1 &&
          `${hashes.size} different graphs are named ${name}. Their results are not compared with each other.`,
        isUnknown &&
          `${name}: some results have no manifest, so their graph, seeds and start values are unknown.`,
      ];
    },
  );
  const versions = new Set(
    graphs.flatMap(({ rows }) => rows.flatMap(({ version }) => version ?? [])),
  );
  return [
    ...warnings('unfinished', ...unfinished),
    ...warnings('graphs', ...graphWarnings, ...describeDifferingNetworks(graphs.flatMap(rowsIn))),
    ...warnings(
      'versions',
      versions.size > 1 &&
        `The results are from Gossip ${listText([...versions])}. Only runs with the same version of the simulation rules are compared.`,
    ),
  ];
}
