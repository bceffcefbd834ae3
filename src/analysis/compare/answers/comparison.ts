/**
 * Builds the answer for `gossip compare`, studies, the library and the web UI. The answer consists of one or more of
 * these: a choice, a trend and a ranking.
 */

import { msg, type Spelling } from '../../../base/errors/index.ts';
import { type Answer, type Note, warnings } from '../../answer/answer.ts';
import { listText } from '../../answer/format.ts';
import type { ComparedGraph } from '../compared-graph.ts';
import { type Comparison, splitByKind } from '../comparison.ts';
import { distinguish, distinguishRows } from '../distinguish/distinguish.ts';
import { describeDifferingNetworks } from '../distinguish/inputs.ts';
import { createNames, type Names, samplesInTables } from '../distinguish/names.ts';
import { byLevels } from '../distinguish/variables.ts';
import { EXCESS_LOAD } from '../support/scope.ts';
import { objectionSentences } from '../support/texts.ts';
import { choiceParts } from './choice.ts';
import { columnNotes, type OutcomeColumn } from './columns.ts';
import {
  namedRows,
  rankedStatistic,
  rankingConclusions,
  rankingNotes,
  rankingObjections,
  rankingTables,
  rowsIn,
} from './ranking.ts';
import {
  type AnswerParts,
  assembleAnswer,
  describeRange,
  variablesTable,
  wordingOf,
} from './rows.ts';
import { trendParts } from './trend.ts';

/** Returns up to two answers for a comparison: one if it has round-based runs, and one if it has timed runs. */
export function createComparisonAnswers(comparison: Comparison | null, spell: Spelling): Answer[] {
  return splitByKind(comparison).map((part) => createComparisonAnswer(part, spell));
}

/** Returns the answer of a comparison whose runs are either all round-based or all timed. */
export function createComparisonAnswer(comparison: Comparison, spell: Spelling): Answer {
  const { graphs, choice, trend, isRanked, excluded = [] } = comparison;
  const names = createNames(comparison);
  const questions = [
    choice && choiceParts(choice),
    trend && trendParts(trend),
    isRanked
      ? rankingParts(comparison, names)
      : trend?.isAsked === false && !choice && alarmParts(graphs),
  ].filter((parts) => typeof parts === 'object');
  const overloaded = namedRows(comparison, names, (row) => row.exceedsUplink && !row.objection);
  const all: AnswerParts = {
    objections: [
      ...objectionSentences('No conclusion', excluded),
      ...questions.flatMap((parts) => parts.objections),
    ],
    conclusions: [
      ...questions.flatMap((parts) => parts.conclusions),
      // If there is a choice, skip this warning: the choice already mentions the overload for each requirement that it
      // affects.
      ...warnings(
        'excess-load',
        !choice &&
          overloaded.length > 0 &&
          msg`For ${listText(overloaded.map(({ name }) => name))}, ${EXCESS_LOAD}.`,
      ),
    ],
    tables: questions.flatMap((parts) => parts.tables),
    statistics: questions.flatMap((parts) => parts.statistics),
    notes: [
      ...warnings('left-out', comparison.leftOut),
      ...warnings('late', comparison.late),
      ...warnings('parts', ...names.connections),
      ...questions.flatMap((parts) => parts.notes),
      ...sourceNotes(graphs, names),
    ],
  };
  return assembleAnswer(graphs.flatMap(rowsIn), distinguish(samplesInTables(graphs)), all, spell);
}

/**
 * Returns the parts of an answer that describe the ranking. If every table has a single row, the tables are merged into
 * one.
 */
function rankingParts(comparison: Comparison, names: Names): AnswerParts {
  const { graphs } = comparison;
  const rows = graphs.flatMap(rowsIn);
  const wording = wordingOf(rows[0]);
  const columns = wording.columns(rows);
  const objections = rankingObjections(comparison, names);
  const joint =
    graphs.length > 1 &&
    graphs.length === rows.length &&
    joinTables('Under each set of conditions', graphs, columns);
  const range =
    joint && objections.length === 0
      ? describeRange(joint.rows, joint.design, rankedStatistic(graphs[0]))
      : [];
  return {
    objections,
    conclusions: rankingConclusions(comparison, names, range),
    tables: joint ? [joint.table] : rankingTables(comparison, names),
    statistics: columns.map(({ statistic }) => statistic),
    notes: [
      ...rankingNotes(comparison, names),
      ...columnNotes(rows, columns),
      ...wording.tableNotes(rows, columns),
    ],
  };
}

/**
 * Returns a table of false alarms. It accompanies a default trend (one that the user did not request), because faster
 * failure detection comes at the cost of more false alarms.
 */
function alarmParts(graphs: readonly ComparedGraph[]): AnswerParts {
  const rows = graphs.flatMap(rowsIn);
  const columns = wordingOf(rows[0])
    .columns(rows)
    .filter(({ statistic }) => statistic.subject === 'alarms');
  const title = 'False alarms per node and hour (95 % CI)';
  return {
    objections: [],
    conclusions: [],
    tables: columns.length === 0 ? [] : [joinTables(title, graphs, columns).table],
    statistics: columns.map(({ statistic }) => statistic),
    notes: [],
  };
}

/** Merges the rows of all tables into one table, with a column for each setting that differs. */
function joinTables(
  title: string,
  graphs: readonly ComparedGraph[],
  columns: readonly OutcomeColumn[],
) {
  const design = distinguishRows(samplesInTables(graphs));
  const rows = graphs
    .flatMap(rowsIn)
    .map((row, index) => ({ ...row, levels: design.placed[index].levels }))
    .sort(byLevels(design.variables));
  return { design, rows, table: variablesTable(title, design, columns, rows) };
}

/**
 * Returns warnings about the loaded results: missing runs, different graphs with the same name, and mixed Gossip
 * versions.
 */
function sourceNotes(graphs: readonly ComparedGraph[], { graphName, rowName }: Names): Note[] {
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
