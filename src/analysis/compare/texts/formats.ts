import { wordsOf } from '../../../base/errors/index.ts';
import { describeEnd } from '../../../simulation/plan/model/until-of.ts';
import { absentCell, originCells, valueCells } from '../../../simulation/record/tidy-runs.ts';
import { type Cell, guardedField } from '../../../simulation/storage/index.ts';
import { choiceCaption } from '../choice/texts.ts';
import { isPlain } from '../combination.ts';
import type { ComparedGraph, ComparedRow } from '../compared-graph.ts';
import type { Comparison } from '../comparison.ts';
import { residueOf } from '../summarize.ts';
import { ratioCaption, trendCaption } from '../trend/texts.ts';
import { answerOf } from './answer.ts';
import { createNames } from './names.ts';
import { captionOf, problemsOf, rankingCaption } from './notes.ts';
import { tablesOf } from './tables.ts';
import type { TextTable } from './text-table.ts';

/** Returns a comparison as GitHub-flavored Markdown. */
export function markdownOf(comparison: Comparison): string {
  const tables = tablesOf(comparison).map(markdownTable);
  const problems = problemsOf(comparison).map((text) => `- ${markdownText(text)}`);
  return `${[
    ...answerOf(comparison).map(markdownText),
    ...tables,
    ...(problems.length === 0 ? [] : [problems.join('\n')]),
    captionOf(comparison).map(markdownText).join(' '),
  ].join('\n\n')}\n`;
}

/** A table as Markdown (GitHub's). */
export function markdownTable({ title, head, rows, isNumber }: TextTable): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [
    `**${markdownText(title)}**`,
    '',
    line(head.map(markdownText)),
    line(isNumber.map((number) => (number ? '---:' : '---'))),
    ...rows.map((cells) => line(cells.map(markdownText))),
  ].join('\n');
}

/** Escapes characters with a special meaning in Markdown or HTML. */
export function markdownText(text: string): string {
  return text.replace(/[\\`*_[\]|<>~#&]/g, '\\$&').replace(/\s+/g, ' ');
}

/**
 * Returns a comparison as LaTeX: tables as wide as the text around them. Those of a choice and a trend have captions that
 * can stand alone. Other sentences are comments, so that a paper can include the file unchanged.
 */
export function latexOf(comparison: Comparison): string {
  const { choice, trend, isRanked, graphs } = comparison;
  const { connections } = createNames({ graphs });
  const captions = [
    ...(choice ? [[...choiceCaption(choice), ...choice.setting, ...connections]] : []),
    ...(trend
      ? [[...trendCaption(trend), ...ratioCaption(trend), ...trend.problems, ...connections]]
      : []),
  ];
  const columns = (isRanked ? rankingCaption(comparison, 2) : []).filter(
    (text) => !text.startsWith(`${LEFT_OUT}: `),
  );
  return `${[
    String.raw`% Needs \usepackage{booktabs,tabularx}.`,
    comments(answerOf(comparison)),
    ...tablesOf(comparison, 2).flatMap((table, index) => floatsOf(table, captions[index])),
    comments([...problemsOf(comparison), ...columns]),
  ]
    .filter(Boolean)
    .join('\n\n')}\n`;
}

/** Returns the caption of a table or a figure. Lists of tables and figures get only its title. */
export function latexCaption(title: string, sentences?: readonly string[]): string {
  const short = escaped(title);
  if (sentences === undefined) return `\\caption{${short}}`;
  const text = escaped(sentences.join(' ')).replaceAll('95 \\%', '95~\\%');
  return `\\caption[{${short}}]{${short}. ${text}}`;
}

/** A column that does not fit on a page. */
const LEFT_OUT = 'must know';
/** Number of lines that fit on a page below a long caption. */
const MOST_LINES = 36;

/** Returns a table as floats. That of an answer has its intervals below their values, and continues on further pages. */
function floatsOf(table: TextTable, caption?: readonly string[]): string[] {
  const { title, rows, isNumber } = table;
  if (caption === undefined) {
    const lines = rows.map((cells) => cells.map(escaped));
    return [floatText(table, latexCaption(title), lines)];
  }
  const lines = rows.map((cells) =>
    cells.map((cell, column) => {
      const [, value, note] = /^([\d.-]+|undecided|\d+ of \d+) \(?([^()]+)\)?$/.exec(cell) ?? [];
      if (note === undefined || !(isNumber[column] || value === 'undecided')) return escaped(cell);
      const below = escaped(note).replace(/(?<=\d) to (?=\d)/, '--');
      return `\\begin{tabular}[t]{@{}${isNumber[column] ? 'r' : 'l'}@{}}${value}\\\\[-2pt]\\scriptsize ${below}\\\\[2pt]\\end{tabular}`;
    }),
  );
  const pages = Math.ceil((2 * lines.length) / MOST_LINES);
  const each = Math.ceil(lines.length / pages);
  return Array.from({ length: pages }, (_, page) =>
    floatText(
      table,
      page === 0 ? latexCaption(title, caption) : latexCaption(`${title}, continued`),
      lines.slice(page * each, (page + 1) * each),
    ),
  );
}

function floatText({ head, isNumber }: TextTable, caption: string, rows: readonly string[][]) {
  const columns = [...head.keys()].filter((column) => head[column] !== LEFT_OUT);
  // A bracket after the end of a line would begin its argument.
  const line = (cells: readonly string[]) =>
    `  ${columns
      .map((column) => cells[column])
      .join(' & ')
      .replace(/^[[*]/, '{$&}')} ${'\\\\'}`;
  const kinds = columns.map((column) =>
    isNumber[column] ? 'r' : String.raw`>{\raggedright\arraybackslash}X`,
  );
  // A table of numbers has no column that could fill the line.
  if (columns.every((column) => isNumber[column]))
    kinds[0] = String.raw`>{\raggedleft\arraybackslash}X`;
  return [
    String.raw`\begin{table}`,
    String.raw`  \centering\footnotesize\setlength{\tabcolsep}{4pt}`,
    `  ${caption}\\smallskip`,
    `  \\begin{tabularx}{\\linewidth}{${kinds.join('')}}`,
    String.raw`  \toprule`,
    line(head.map(headText)),
    String.raw`  \midrule`,
    ...rows.map(line),
    String.raw`  \bottomrule`,
    String.raw`  \end{tabularx}`,
    String.raw`\end{table}`,
  ].join('\n');
}

/** Puts a head such as "rounds (95 % CI)" on two lines. */
function headText(text: string): string {
  const [what, unit] = text.split(/ (?=\()/).map(escaped);
  return unit === undefined ? what : `\\shortstack[r]{${what}\\\\${unit}}`;
}

function comments(sentences: readonly string[]): string {
  return sentences.map((text) => `% ${text.replace(/\s+/g, ' ')}`).join('\n');
}

const SIGNS: Readonly<Record<string, string>> = {
  '\\': String.raw`\textbackslash{}`,
  '~': String.raw`\textasciitilde{}`,
  '^': String.raw`\textasciicircum{}`,
  '<': '$<$',
  '>': '$>$',
  '"': "''",
  // Long names can break only here.
  _: String.raw`\_\allowbreak{}`,
};

/** Escapes characters with a special meaning in LaTeX. */
function escaped(text: string): string {
  return text
    .replace(/\s+/g, ' ')
    .replace(/[\\~^<>"#$%&_{}]/g, (sign) => SIGNS[sign] ?? `\\${sign}`);
}

type Cells = Readonly<Record<string, Cell>>;

/**
 * Returns the tables of all graphs as one CSV table with unrounded numbers. Every setting has a value, as in exported runs;
 * unknown outcomes are empty.
 */
export function csvOf({ graphs, baseline }: Comparison): string {
  const all = graphs.flatMap((graph) => graph.rows.map((row) => ({ graph, row })));
  const own = all.map(({ graph, row }) => cellsOf(graph, row, baseline));
  const taken = new Set(own.flatMap(Object.keys));
  const further = all.map(({ graph, row }) => settingsOf(graph, row, taken));
  const types = new Map<string, 'text' | 'number'>();
  for (const [name, cell] of further.flatMap(Object.entries)) {
    types.set(name, typeof cell === 'number' ? (types.get(name) ?? 'number') : 'text');
  }
  const columns = [...new Set([...taken, 'messages', 'residue', 'reached', ...types.keys()])];
  const lines = all.map(({ row }, index) => {
    // Nodes that agree on another value than the mean have no t99.
    const isUnknown =
      row.t99 === null && row.messages !== null && (row.rumor ?? row.reached) === undefined;
    const residue = isUnknown ? null : residueOf(row);
    const implied: Cells = {
      messages: row.messages,
      residue,
      reached: residue === null ? null : 1 - residue,
    };
    return columns.map((name) => {
      const cell = [own[index], further[index], implied]
        .map((cells) => cells[name] ?? '')
        .find((one) => one !== '');
      const type = types.get(name);
      return guardedField(`${cell ?? (type && absentCell({ name, type })) ?? ''}`);
    });
  });
  return `${[columns.map(guardedField), ...lines].map((fields) => fields.join(',')).join('\n')}\n`;
}

/** Returns all settings of a row by column; null stands for an absent text. `taken` has the names of the other columns. */
function settingsOf(
  { conditions }: ComparedGraph,
  row: ComparedRow,
  taken: ReadonlySet<string>,
): Cells {
  const settings = {
    ...{
      graph_hash: null,
      parameters: null,
      seed: -1,
      interest: row.behavior.interest,
      faults: null,
    },
    ...valueCells(row.settings),
    ...(taken.has('end') && { end: describeEnd({}) }),
    ...(taken.has('seed_of_the_start') && { seed_of_the_start: -1 }),
    ...(taken.has('left_out_nodes') && { left_out_nodes: 0, added_edges: 0 }),
  };
  const isTaken = (name: string) => taken.has(name) || name in settings;
  const parameters = Object.entries(row.parameterValues).map(([key, value]) => {
    const name = wordsOf(key, '_');
    return [isTaken(name) ? `parameter_${name}` : name, value];
  });
  return {
    ...settings,
    ...Object.fromEntries(parameters),
    ...originCells(conditions.origin, isTaken),
  };
}

function cellsOf({ conditions }: ComparedGraph, row: ComparedRow, baseline: string): Cells {
  const { interval, ranks, contrast } = row;
  const { connection } = conditions;
  return {
    graph: conditions.graph,
    graph_hash: conditions.sha256,
    algorithm: row.algorithm,
    parameters: row.parameters,
    seed: row.seed,
    runs: row.runs,
    converged: row.converged,
    rank_first: ranks?.first ?? null,
    rank_last: ranks?.last ?? null,
    mean_rounds: row.meanRounds,
    mean_low: interval?.low ?? null,
    mean_high: interval?.high ?? null,
    sd: row.deviation,
    median: row.medianRounds,
    baseline,
    speed_up: row.isBaseline ? 1 : (contrast?.ratio ?? null),
    speed_up_low: contrast?.interval?.low ?? null,
    speed_up_high: contrast?.interval?.high ?? null,
    p_adjusted: contrast?.probability ?? null,
    wins: contrast?.superiority ?? null,
    pairs: contrast?.pairs ?? null,
    must_know: row.knows,
    busiest_node: row.maxLoad,
    t99: row.t99,
    ...(row.reached !== undefined && { reached: row.reached }),
    ...(!isPlain(row.behavior) && {
      ...{ messages: row.messages, residue: row.rumor?.residue ?? null },
      ...{ traffic: row.rumor?.traffic ?? null, t_last: row.rumor?.tLast ?? null },
      ...Object.fromEntries(
        Object.entries(row.behavior).map(([name, value]) => [name.replaceAll('-', '_'), value]),
      ),
    }),
    ...Object.fromEntries(
      Object.entries(row.outcomes ?? {}).flatMap(([name, { mean, interval }]) => [
        [name, mean],
        ...Object.entries(interval ?? {}).map(([end, value]) => [`${name}_${end}`, value]),
      ]),
    ),
    folder: row.folder,
    ...(connection && {
      left_out_nodes: connection.leftOutNodes,
      added_edges: connection.addedEdges,
    }),
    ...Object.fromEntries(
      Object.entries(conditions.fields).map(([name, value]) => [name.replaceAll(' ', '_'), value]),
    ),
  };
}
