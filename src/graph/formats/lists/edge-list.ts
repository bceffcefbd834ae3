import { excerpt } from '../../../base/errors/index.ts';
import type { Label } from '../../builder.ts';
import type { About, Collector } from '../collector.ts';
import { readingFlags } from '../reading.ts';
import { type Columns, columnOf, findColumns } from './columns.ts';
import { createComments } from './comments.ts';
import { findCounts, reviewEdges } from './doubts.ts';
import { isInteger, isNumber, MISSING } from './names.ts';
import {
  EDGE_DATA,
  filledCount,
  isEmpty,
  isQuoted,
  labelAt,
  numberAt,
  type Row,
  textAt,
} from './rows.ts';
import type { Sample } from './sample.ts';
import { separatorName, type Table } from './table.ts';

/** Matches a name in networkx's data, and its value if that is a number. */
const DATA_ENTRY = /['"]([^'"]*)['"]\s*:\s*(?:np\.\w+\()?(-?[\d.]+(?:e[-+]?\d+)?)?/g;

/**
 * Reads an edge list: a table with an edge in each row. Its other numbers, and those in networkx's {'weight': 3}, are
 * attributes of the edge.
 *
 * @param isBipartite whether the two ends are different kinds of nodes. Their labels then begin with "a" and "b"
 */
export async function readEdgeList(
  sample: Sample,
  table: Table,
  into: Collector,
  isBipartite: boolean,
): Promise<About> {
  const { reading, warn } = into;
  const { separator, hasQuotes } = table;
  const columns = findColumns(sample, table, into);
  const { names, hasHeader, ends, edges, width } = columns;
  const isFree = reading.columns !== undefined;
  const flags = readingFlags({ columns: ends.map((end) => end + 1) });
  const missing = new Set(
    reading.missing?.filter((text) => text !== 'none') ?? missingTexts(table, columns),
  );
  const areIntegers = edges.every(({ cells }) =>
    ends.every((end) => /^\d+(\s+[#%].*)?$/.test(cells[end]) || missing.has(cells[end])),
  );
  const comments = createComments(into, { separator, width, ends, areIntegers });
  const { addNumbers, weight } = findNumbers(sample, columns, into);
  const { isDirected, isArc } = findDirection(sample, columns);
  const counts = findCounts(sample, table, columns, into);
  const lacking = { count: 0, line: 0 };
  let count = 0;
  let largest = 0;

  function nodeAt(row: Row, column: number): Label | null {
    if (isEmpty(row, column)) {
      if (isFree) return null;
      const what = names?.[column] ? `the ${excerpt(names[column])}` : `column ${column + 1}`;
      throw sample.error(
        row.line,
        `${what} is empty. To read such lines as nodes without an edge, use ${flags}`,
      );
    }
    const label = labelAt(row, column);
    const mayBeMissing = typeof label === 'string' || reading.missing !== undefined;
    if (mayBeMissing && missing.size > 0 && !isQuoted(row, column) && missing.has(`${label}`))
      return null;
    if (typeof label === 'number' && label > largest) largest = label;
    return isBipartite ? `${column === ends[0] ? 'a' : 'b'}${label}` : label;
  }

  function addRow(row: Row): void {
    if (row.count !== width && !isFree && (row.count < width || filledCount(row) > width)) {
      const asList =
        hasHeader || reading.inputFormat
          ? ''
          : 'If each line is a node and its neighbors, use --input-format adjlist. ';
      throw sample.error(
        row.line,
        `this line has ${row.count === 1 ? 'only one cell' : `${row.count} cells`}, but the first has ${width} (separator: ${separatorName(separator)}). ${asList}If the ends of edges are in the same columns in all lines, use ${flags}`,
      );
    }
    const source = nodeAt(row, ends[0]);
    for (let index = 1; index < ends.length; index++) {
      const target = nodeAt(row, ends[index]);
      if (source !== null && target !== null) {
        into.edge(source, target, isArc(row));
        addNumbers(row);
        count++;
        continue;
      }
      if ((source ?? target) !== null) into.node((source ?? target)!);
      // A person may name fewer others than there are columns.
      if (index === 1 && (source === null || ends.length === 2) && lacking.count++ === 0)
        lacking.line = row.line;
    }
  }

  // "#ann,bob" before the first edge may be an edge too.
  const marked = sample.comments.find(
    ({ text }) =>
      /^[#%][^\s#%]/.test(text) && sample.split(text.slice(1), separator).length === width,
  );
  const firstLine = ((names === null && !areIntegers && marked) || table.rows[0]).line;
  const refusesTabs = separator === ' ' && !areIntegers && sample.separator === undefined;
  let held: Row | undefined;
  await sample.forEachRow({ separator, hasQuotes, firstLine }, (row) => {
    if (hasHeader && row.line === firstLine) return;
    comments.strip(row);
    if (filledCount(row) === 0) return;
    if (refusesTabs && hasTab(row)) {
      throw sample.error(
        row.line,
        'this line has a tab, but the first lines have blanks between their cells. If both separate cells, use --separator blank',
      );
    }
    if (row.line === counts?.line) held = { ...row, cells: row.cells.slice() };
    else addRow(row);
  });
  if (counts?.isEdge(count, largest) && held !== undefined) addRow(held);
  if (lacking.count > 0) {
    const asNode =
      isFree || reading.missing ? '' : ' If NA and the like are nodes, use --missing none.';
    warn(
      `${lacking.count === 1 ? '1 line lacks' : `${lacking.count} lines lack`} a node and gave no edge, first line ${lacking.line}.${asNode}`,
    );
  }
  comments.finish();

  const shown = ends.map((end) => (names?.[end] ? JSON.stringify(excerpt(names[end])) : end + 1));
  return {
    format: `${isBipartite ? 'bipartite ' : ''}edge list, columns ${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}${table.above.length > 0 ? `, from line ${table.rows[0].line}` : ''}`,
    weight,
    mayBeArcs: isDirected === undefined && !isBipartite,
    review: (graph) => reviewEdges(table, columns, graph, into),
  };
}

/** Checks for a tab after one of the first two cells. */
function hasTab({ text, cells, count }: Row): boolean {
  return (count > 1 && text[cells[1]] === '\t') || (count > 2 && text[cells[4]] === '\t');
}

/** Returns the texts that mean no node if they are not in quotes: none, unless the nodes are numbers or in quotes. */
function missingTexts({ rows: [first] }: Table, { ends, edges }: Columns): readonly string[] {
  const bare = edges.flatMap(({ cells, quoted }) =>
    ends.filter((end) => !quoted[end]).map((end) => cells[end] ?? ''),
  );
  const nodes = [...new Set(bare)].filter((cell) => cell !== '' && !MISSING.includes(cell));
  // Other programs quote only the cells that need it.
  const isQuoting = [first, ...edges].some(({ cells, quoted }) =>
    ends.some((end) => quoted[end] && /^\w+$/.test(cells[end])),
  );
  return nodes.every(isInteger) && (isQuoting || nodes.length > 3) ? MISSING : [];
}

/** Returns a function that adds the numbers of a row to its edge, and the name of the weights if it is an unusual one. */
function findNumbers(sample: Sample, columns: Columns, into: Collector) {
  const { names, ends, edges, width } = columns;
  const asked = into.reading.weight;
  const nameOf = (column: number) => names?.[column] || `column${column + 1}`;
  const numbered = [...Array(width).keys()].filter(
    (column) => !ends.includes(column) && edges.some(({ cells }) => isNumber(cells[column] ?? '')),
  );
  const attributes = numbered.map(nameOf);
  const hasData = !ends.includes(width - 1) && edges[0]?.cells.at(-1)?.search(EDGE_DATA) === 0;
  // Where pairs are repeated, the third column is rather the time of a contact.
  const pairs = new Set(edges.map(({ cells }) => `${cells[0]}\n${cells[1]}`));
  const isTime = pairs.size < edges.length || edges.every(({ cells }) => /^1\d{9}$/.test(cells[2]));
  const isThird =
    names === null &&
    numbered[0] === 2 &&
    (sample.konect !== undefined || (!isTime && edges.every(({ cells }) => cells[2]?.[0] !== '-')));
  const weight = isInteger(`${asked}`)
    ? columnOf(sample, columns, asked!, 'weight')
    : asked === undefined && isThird
      ? 2
      : null;
  return {
    weight: weight === null ? undefined : nameOf(weight),
    addNumbers(row: Row): void {
      for (let index = 0; index < numbered.length; index++)
        into.edgeAttribute(attributes[index], numberAt(row, numbered[index]));
      if (!hasData) return;
      const data = textAt(row, width - 1);
      for (let entry = DATA_ENTRY.exec(data); entry !== null; entry = DATA_ENTRY.exec(data))
        if (entry[2] !== undefined) into.edgeAttribute(entry[1], Number(entry[2]));
    },
  };
}

/** Finds what KONECT, SNAP's comment, Gephi's column Type or arrows say about direction; undefined if nothing. */
function findDirection({ comments, konect }: Sample, { names, ends, edges }: Columns) {
  const type = names?.findIndex((name) => /^type$/i.test(name)) ?? -1;
  const column = type >= 0 ? type : ends[1] === 2 && names === null ? 1 : -1;
  const texts = [
    ...comments.map(({ text }) => text.replace(/^[#%]\s*/, '')),
    ...edges.map(({ cells }) => cells[column] ?? ''),
  ];
  const says = (pattern: RegExp) => texts.some((text) => pattern.test(text));
  const isDirected =
    konect === 'asym' || says(/^(directed( (graph|network)\b|$)|-+>$|→$)/i)
      ? true
      : konect !== undefined || says(/^(undirected\b|--$)/i)
        ? false
        : undefined;
  return {
    isDirected,
    isArc: (row: Row) =>
      isDirected === true && (type < 0 || !/^undirected$/i.test(textAt(row, type))),
  };
}
