import { excerpt } from '../../../base/errors/index.ts';
import type { About, Collector } from '../collector.ts';
import { createComments } from './comments.ts';
import { isInteger } from './names.ts';
import { filledCount, isEmpty, labelAt } from './rows.ts';
import type { Sample } from './sample.ts';
import { cutsBrackets, refuseBrackets, separatorName } from './table.ts';

const AS_EDGES = 'If each line is an edge and its weight, use --input-format edgelist';

/** Reads an adjacency list, as networkx writes it: each line has a node, then its neighbors. */
export async function readAdjacencyList(sample: Sample, into: Collector): Promise<About> {
  const { file, reading, warn } = into;
  // networkx writes labels as they are, so their quotes are their own.
  const hasQuotes = !/\.adj(list)?(\.gz)?$/i.test(file);
  const separator = sample.separator ?? findSeparator(sample, hasQuotes, into);
  const rows = sample.rows(separator, hasQuotes);
  // networkx writes its command in line 1, such as "#write.py". Later such lines are counted as comments.
  const marked = sample.comments.find(({ text, line }) => line > 1 && /^[#%][^\s#%]/.test(text));
  const firstLine = reading.header ? sample.firstLine + 1 : (marked?.line ?? sample.firstLine);
  const comments = createComments(into, { separator, width: -1, ends: [], areIntegers: false });
  const hasColons = rows.every(({ cells }) => /.:$/.test(cells[0]));
  const withLine = new Set<string>();
  let count = 0;

  await sample.forEachRow({ separator, hasQuotes, firstLine }, (row) => {
    comments.strip(row);
    const cells = filledCount(row);
    if (cells === 0) return;
    // Lines of Graph resources end in a comma, "4 2 6,". People write "4: 2 6".
    const last = 3 * cells - 2;
    if (/^\d,$/.test(row.text.slice(row.cells[last] - 2, row.cells[last]))) row.cells[last]--;
    if (hasColons && row.text[row.cells[1] - 1] === ':') row.cells[1]--;
    if (isEmpty(row, 0))
      throw sample.error(row.line, 'the first cell is empty, but must be a node');
    const node = labelAt(row, 0);
    into.node(node);
    count++;
    if (typeof node === 'string') withLine.add(node);
    for (let cell = 1; cell < cells; cell++) {
      if (isEmpty(row, cell) || reading.missing?.includes(`${labelAt(row, cell)}`)) continue;
      into.edge(node, labelAt(row, cell));
    }
  });

  const nodes = new Set<string>();
  const second = rows.find(({ cells }) => nodes.size === nodes.add(cells[0]).size);
  const isGuess = reading.inputFormat === undefined;
  if (isGuess && second !== undefined && rows.some(({ cells }) => cells.length !== 2))
    warn(`several lines begin with ${JSON.stringify(excerpt(second.cells[0]))}. ${AS_EDGES}.`);
  comments.finish();
  return {
    format: 'adjacency list',
    mayBeArcs: true,
    review({ labels, nodeCount }) {
      // networkx writes a line for each node, so a neighbor without one may be half of a label.
      const half = labels?.find((label) => !isInteger(label) && !withLine.has(label));
      if (half !== undefined && sample.separator === undefined && (isGuess || separator === ' '))
        warn(
          `${JSON.stringify(excerpt(half))} has no line. If it is part of a label, separate the labels with tabs.`,
        );
      else if (isGuess && nodeCount > count) warn(`some nodes have no line. ${AS_EDGES}.`);
    },
  };
}

/** Prefers the separators that give every neighbor its own line, and of these the one that gives most cells. */
function findSeparator(sample: Sample, hasQuotes: boolean, { warn }: Collector): string {
  const present = ['\t', ';', ',', ' ', '|', ':']
    .map((separator) => ({
      separator,
      rows: sample
        .rows(separator, hasQuotes)
        .filter(({ cells }) => cells.length > 0)
        .map(({ cells }) =>
          cells.with(-1, cells.at(-1)!.replace(/(?<=\d),$/, '')).filter((cell) => cell !== ''),
        ),
    }))
    .filter(({ rows }) => rows.some((cells) => cells.length > 1))
    .filter(({ separator }, index) => index === 0 || !/[|:]/.test(separator));
  const countOf = ({ separator, rows }: (typeof present)[number]) =>
    separator === '\t' ? Number.MAX_VALUE : rows.flat().length;
  const closed = present.filter(
    ({ rows }) => new Set(rows.flat()).size === new Set(rows.map(([node]) => node)).size,
  );
  const [found, other] =
    closed.length > 0 ? closed.sort((a, b) => countOf(b) - countOf(a)) : present;
  if (found === undefined) return ' ';
  const { separator, rows } = found;
  const cells = rows.flat();
  if (rows.some(cutsBrackets)) refuseBrackets(sample, separator);
  const isMixed =
    separator === ' '
      ? cells.some((cell) => /[^,],$/.test(cell))
      : cells.some(isInteger) && cells.some((cell) => /^\d+(\s+[\d.]+)+$/.test(cell));
  if (isMixed)
    throw sample.error(
      sample.firstLine,
      'both blanks and another character separate labels: use the same separator everywhere',
    );
  // In "Doe, Ann,Bob", only some commas separate.
  const isUneven =
    separator === ' '
      ? !cells.every(isInteger) && present[0].separator === '\t'
      : [` `, `[^ ]`].every((next) =>
          sample.lines.some((line) => new RegExp(`[${separator}]${next}`).test(line)),
        );
  if (other !== undefined || isUneven || /[|:]/.test(separator)) {
    warn(
      `${JSON.stringify(separator)} was taken to separate the labels, so the first node is ${JSON.stringify(excerpt(cells[0]))}. If that is wrong, use --separator ${separatorName((other ?? present.find((one) => one !== found))?.separator ?? ' ')}.`,
    );
  }
  return separator;
}

/** Reads Cytoscape's SIF: each line has a node, a kind of interaction, and the nodes that it interacts with. */
export async function readSif(sample: Sample, into: Collector): Promise<About> {
  // As in Cytoscape, labels may have blanks if the file has tabs.
  const separator =
    sample.separator ?? (sample.lines.some((line) => line.trim().includes('\t')) ? '\t' : ' ');
  const firstLine = sample.firstLine + (into.reading.header ? 1 : 0);
  const comments = createComments(into, { separator, width: -1, ends: [], areIntegers: false });
  await sample.forEachRow({ separator, hasQuotes: true, firstLine }, (row) => {
    comments.strip(row);
    const cells = filledCount(row);
    if (cells === 0) return;
    if (cells === 2 || isEmpty(row, 0)) {
      throw sample.error(
        row.line,
        `a line of SIF has a node, an interaction and further nodes, such as "a pp b"${into.reading.inputFormat ? '' : '. If each line is an edge, use --input-format edgelist'}`,
      );
    }
    into.node(labelAt(row, 0));
    for (let cell = 2; cell < cells; cell++)
      if (!isEmpty(row, cell)) into.edge(labelAt(row, 0), labelAt(row, cell));
  });
  comments.finish();
  return { format: 'SIF', mayBeArcs: into.reading.direction !== undefined };
}
