import { msg, setting } from '../../../base/errors/index.ts';
import { quoted } from '../../../base/text/index.ts';
import type { Label } from '../../builder.ts';
import type { Collector, FileMetadata } from '../collector.ts';
import { parseLatency } from '../latency-names.ts';
import { findQualifier, isQualifierName } from '../qualifiers.ts';
import { isInteger, isNumber, MISSING } from '../tables/cells.ts';
import {
  filledCount,
  isEmpty,
  isQuoted,
  labelAt,
  numberAt,
  type Row,
  textAt,
} from '../tables/rows.ts';
import { extractTitle, separatorName, type Table } from '../tables/table.ts';
import { areCounts, checkAbove, mayBeCounts, reviewEdges } from './ambiguities.ts';
import { findLayout, type Layout, resolveColumn } from './columns.ts';
import { createComments } from './comments.ts';
import { findNamedEndpoints } from './names.ts';

/** Matches one key of networkx edge data such as {'weight': 3}, and captures its value if that is a number. */
const DATA_ENTRY = /['"]([^'"]*)['"]\s*:\s*(?:np\.\w+\()?(-?[\d.]+(?:e[-+]?\d+)?)?/g;

/**
 * Reads an edge list: a table with one edge per row. Other numeric columns, and numbers in networkx edge data such as
 * {'weight': 3}, become edge attributes.
 *
 * @param isBipartite whether the two columns hold different kinds of nodes. If so, labels get the prefix "a" in the
 * first column and "b" in the second.
 */
export async function readEdgeList(
  table: Table,
  into: Collector,
  isBipartite: boolean,
): Promise<FileMetadata> {
  const layout = findLayout(table, into);
  const { names, hasHeader, ends, edges, width, separator, reading, warn, error } = layout;
  const isRagged = reading.columns !== undefined;
  const missing = new Set(
    reading.missing?.filter((text) => text !== 'none') ?? missingTexts(layout),
  );
  const isNumeric = (cell: string) => /^\d+(\s+[#%].*)?$/.test(cell) || missing.has(cell);
  const areIntegers = edges.every(({ cells }) => ends.every((end) => isNumeric(cells[end])));
  const comments = createComments(layout, { ...layout, areIntegers });
  const { addNumbers, weight } = findNumbers(layout, into);
  const { isDirected, type } = findDirection(layout);
  let count = 0;
  let largest = 0;
  let lacking = 0;
  let firstLacking = 0;

  const shown = (column: number) => (names?.[column] ? quoted(names[column]) : column + 1);

  function nodeAt(row: Row, column: number): Label | null {
    if (isEmpty(row, column)) {
      if (isRagged) return null;
      throw error(
        msg`column ${shown(column)} is empty. To read such lines as nodes without an edge, use ${setting({ columns: ends.map((end) => end + 1) })}`,
        row.line,
      );
    }
    const label = labelAt(row, column);
    const mayBeMissing = typeof label === 'string' ? missing.size > 0 : reading.missing;
    if (mayBeMissing && !isQuoted(row, column) && missing.has(`${label}`)) return null;
    if (typeof label === 'number' && label > largest) largest = label;
    return isBipartite ? `${column === ends[0] ? 'a' : 'b'}${label}` : label;
  }

  function addRow(row: Row): void {
    if (row.count !== width && !isRagged) throw unevenError(layout, row);
    const source = nodeAt(row, ends[0]);
    const isArc = isDirected && (type < 0 || !/^undirected$/i.test(textAt(row, type)));
    for (let index = 1; index < ends.length; index++) {
      const target = nodeAt(row, ends[index]);
      if (source !== null && target !== null) {
        into.edge(source, target, isArc);
        addNumbers(row);
        count++;
        continue;
      }
      if (source !== null || target !== null) into.node(source ?? target!);
      // If a row lists a node and several contacts, as in a survey, missing contacts are normal and are not reported.
      if (index === 1 && (source === null || ends.length === 2) && lacking++ === 0)
        firstLacking = row.line;
    }
  }

  // A line such as "#ann,bob" before the first edge looks like a comment, but may be an edge whose first label begins
  // with #.
  const isMarked = ({ text }: { text: string }) =>
    /^[#%][^\s#%]/.test(text) && table.split(text.slice(1), separator).length === width;
  const marked = names === null && !areIntegers ? table.comments.find(isMarked) : undefined;
  const firstLine = marked?.line ?? table.firstLine;
  const rejectsTabs = separator === ' ' && !areIntegers && table.givenSeparator === undefined;
  // The first row may hold the node and edge counts instead of an edge. That can be decided only at the end of the
  // file, so postpone the row until then.
  const isHeld = mayBeCounts(layout);
  let held: Row | undefined;
  await table.forEachRow({ ...table, firstLine }, (row) => {
    if (row.line === firstLine && isHeld) held = structuredClone(row);
    if (row.line === firstLine && (hasHeader || isHeld)) return;
    if (row.mayHaveComment) comments.strip(row);
    if (rejectsTabs && hasTab(row))
      throw error(
        msg`this line has a tab, but the first line is separated by spaces. If cells are separated by both tabs and spaces, use ${setting({ separator: 'blank' })}`,
        row.line,
      );
    if (filledCount(row) > 0) addRow(row);
  });
  checkAbove(layout, count);
  const hasCounts = held !== undefined && areCounts(layout, into, count, largest);
  if (held !== undefined && !hasCounts) addRow(held);
  comments.finish();
  if (lacking > 0)
    warn(
      `line ${firstLacking} lacks a node, so no edge was added${lacking > 1 ? `; the same applies to ${lacking - 1} more of the lines` : ''}.`,
    );

  const all = ends.map(shown);
  const from =
    table.above.length > 0 || hasCounts ? `, from line ${table.firstLine + Number(hasCounts)}` : '';
  return {
    format: `${isBipartite ? 'bipartite ' : ''}edge list, columns ${all.slice(0, -1).join(', ')} and ${all.at(-1)}${from}`,
    title: extractTitle(table),
    weight,
    mayBeArcs: isDirected === undefined && !isBipartite,
    review: (graph) => reviewEdges(layout, graph, into),
  };
}

/** Checks for a tab between the first three cells. */
function hasTab({ text, cells, count }: Row): boolean {
  return count > 1 && text.slice(cells[1], cells[count > 2 ? 6 : 3]).includes('\t');
}

function unevenError(
  { rows, above, hasHeader, ends, width, firstLine, separator, reading, error }: Layout,
  row: Row,
): Error {
  // The usual advice would read a table of nodes above the edges as further edges.
  const header = rows.find((other) => findNamedEndpoints([other]) !== null);
  if (header !== undefined && header.line >= row.line)
    return error(
      msg`the file seems to have several tables. If the edges begin with this header, use ${setting({ skipLines: header.line - 1 })}`,
      header.line,
    );
  const firstCells = [...above, ...rows].map(({ cells }) => cells[0]);
  const beginsOneRow = (node: string) => firstCells.indexOf(node) === firstCells.lastIndexOf(node);
  // Either option would make a count above the rows a node. With `columns`, a lone cell is a node without edges.
  const count = above.find(({ cells }) => cells.length < width && cells.every(isInteger));
  const isOnePerNode = firstCells.every(beginsOneRow) && count?.cells[0] !== `${rows.length}`;
  const fitsList = isOnePerNode && !hasHeader && !reading.inputFormat;
  const fitsColumns = !count && rows.every(({ cells }) => cells[1] || beginsOneRow(cells[0]));
  const asList = msg`. If each line is a node and its neighbors, use ${setting({ inputFormat: 'adjlist' })}`;
  const asColumns = msg`. If every line is an edge, with its endpoints in the same columns, use ${setting({ columns: ends.map((end) => end + 1) })}`;
  return error(
    msg`this line has ${row.count === 1 ? 'only one cell' : `${row.count} cells`}, but line ${firstLine} has ${width}, separated by ${separatorName(separator)}s. An edge list has one edge per line, such as "4 17"${fitsList ? asList : ''}${fitsColumns ? asColumns : ''}`,
    row.line,
  );
}

/**
 * Returns the unquoted cell values, such as NA, that mean "no node". Returns an empty list unless all other labels are
 * integers or are quoted, because NA could otherwise be a real label.
 */
function missingTexts({ rows, ends, edges }: Layout): readonly string[] {
  const bare = edges.flatMap(({ cells, quoted }) =>
    ends.map((end) => (quoted[end] ? '' : cells[end])),
  );
  const nodes = [...new Set(bare)].filter((cell) => cell && !MISSING.includes(cell));
  // R quotes all strings, whereas other programs quote a string only when necessary.
  const isWrittenByR = rows.some((row) =>
    ends.some((end) => row.quoted[end] && /^\w+$/.test(row.cells[end])),
  );
  return nodes.every(isInteger) && (isWrittenByR || nodes.length > 3) ? MISSING : [];
}

/**
 * Finds the numeric columns of an edge list, and returns:
 *
 * - `addNumbers`, which adds a row's numeric cells to its edge as attributes, with the cells that qualify them
 * - `weight`, the name of the weight column if that column was selected by position, otherwise undefined
 */
function findNumbers(layout: Layout, into: Collector) {
  const { names, ends, edges, width, konect, hasQuotes, reading } = layout;
  const columnName = (column: number) => names?.[column] || `column${column + 1}`;
  const isNumberOrDuration = (cell = '') => isNumber(cell) || parseLatency(cell) >= 0;
  const hasNumber = (column: number) =>
    edges.some(({ cells }) => isNumberOrDuration(cells[column]));
  const columns = [...Array(width).keys()].filter(
    (column) => !ends.includes(column) && hasNumber(column),
  );
  const attributes = columns.map(columnName);
  const isQualifier = (name: string, column: number) => {
    const values = [...new Set(edges.map(({ cells }) => cells[column] ?? ''))];
    // This admits too many, and the collector decides with all values and the name of the latency.
    const subject = { name: '', others: [], isEdge: true };
    return isQualifierName(name) || findQualifier(name, values, subject) !== undefined;
  };
  const qualifiers = [...(names?.entries() ?? [])].filter(
    ([column, name]) =>
      !ends.includes(column) && !columns.includes(column) && isQualifier(name, column),
  );
  const pointed = columns.flatMap((column) =>
    edges.map(({ cells }) => cells[column]).filter((cell) => cell?.includes('.')),
  );
  if (
    layout.separator === ';' &&
    pointed.length > 0 &&
    pointed.every((cell) => /^[1-9]\d{0,2}\.\d{3}$/.test(cell))
  )
    layout.warn(
      `the point in ${pointed[0]} was read as a decimal point. If it is a thousands separator, remove it.`,
    );
  // The third column is probably not a weight in two cases. If node pairs repeat, the column is likely a time. If the
  // column has negative values, it is likely a relation type.
  const pairs = new Set(edges.map(({ cells }) => `${cells[0]}\n${cells[1]}`));
  const isOther =
    pairs.size < edges.length || edges.some(({ cells }) => /^(-|1\d{9}$)/.test(cells[2]));
  const isThird = names === null && columns[0] === 2 && (konect !== undefined || !isOther);
  const weight = reading.weight ?? (isThird ? 3 : '');
  return {
    weight: isInteger(`${weight}`)
      ? columnName(resolveColumn(layout, weight, 'weight'))
      : undefined,
    addNumbers(row: Row): void {
      for (let at = 0; at < columns.length; at++) {
        const value = numberAt(row, columns[at]);
        into.edgeAttribute(attributes[at], value);
        if (Number.isNaN(value)) into.edgeText(attributes[at], textAt(row, columns[at]));
      }
      for (let at = 0; at < qualifiers.length; at++)
        into.edgeText(qualifiers[at][1], textAt(row, qualifiers[at][0]));
      if (hasQuotes) return;
      const data = textAt(row, row.count - 1);
      for (let entry = DATA_ENTRY.exec(data); entry !== null; entry = DATA_ENTRY.exec(data))
        if (entry[2] !== undefined) into.edgeAttribute(entry[1], Number(entry[2]));
    },
  };
}

/**
 * Infers the direction of edges from a KONECT header, a SNAP comment, Gephi's Type column, or arrows. `isDirected` is
 * undefined if the file does not specify it.
 */
function findDirection({ names, ends, edges, comments, konect }: Layout) {
  const type = names?.findIndex((name) => /^type$/i.test(name)) ?? -1;
  const column = names === null && ends[1] === 2 ? 1 : type;
  const texts = [
    ...comments.map(({ text }) => text.replace(/^[#%]\s*/, '')),
    ...edges.map(({ cells }) => cells[column]),
  ];
  const mentions = (pattern: RegExp) => texts.some((text = '') => pattern.test(text));
  const isDirected = konect === 'asym' || mentions(/^(directed( (graph|network)\b|$)|-+>$|→$)/i);
  const isKnown = isDirected || konect !== undefined || mentions(/^(undirected\b|--$)/i);
  return { type, isDirected: isKnown ? isDirected : undefined };
}
