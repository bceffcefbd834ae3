import { msg, setting } from '../../../base/errors/index.ts';
import { quoted } from '../../../base/text/index.ts';
import type { Label } from '../../builder.ts';
import type { Collector, FileMetadata } from '../collector.ts';
import { isInteger } from '../tables/cells.ts';
import { type Dialect, filledCount, isEmpty, labelAt, type Row } from '../tables/rows.ts';
import type { Sample } from '../tables/sample.ts';
import { rejectBadSplit, separatorName } from '../tables/table.ts';
import { createComments } from './comments.ts';
import { COUNT_LINE_TEXT } from './count-line.ts';

const AS_EDGES = msg`If each line is an edge, use ${setting({ inputFormat: 'edgelist' })}`;

/**
 * Reads lines that each begin with a node, followed by its neighbors.
 *
 * @param first the index of the cell that holds the first neighbor
 * @param prepare validates or trims each non-empty row; `cells` is its number of cells
 */
async function readNeighbors(
  sample: Sample,
  dialect: Dialect,
  first: number,
  into: Collector,
  prepare: (row: Row, cells: number) => void,
): Promise<void> {
  const comments = createComments(sample, { ...dialect, width: -1, ends: [], areIntegers: false });
  const firstLine = sample.reading.header ? sample.firstLine + 1 : dialect.firstLine;
  await sample.forEachRow({ ...dialect, firstLine }, (row) => {
    comments.strip(row);
    const cells = filledCount(row);
    if (cells === 0) return;
    prepare(row, cells);
    if (isEmpty(row, 0))
      throw sample.error('the first cell is empty, but must be a node', row.line);
    const node = labelAt(row, 0);
    into.node(node);
    for (let cell = first; cell < cells; cell++) {
      const other = isEmpty(row, cell) ? null : labelAt(row, cell);
      if (other !== null && !sample.reading.missing?.includes(`${other}`)) into.edge(node, other);
    }
  });
  comments.finish();
}

/** Reads an adjacency list, as networkx writes it: each line has a node, then its neighbors. */
export async function readAdjacencyList(sample: Sample, into: Collector): Promise<FileMetadata> {
  const { file, lines, reading, warn, firstLine } = sample;
  // networkx writes labels without quoting, so any quote characters are part of the label.
  const hasQuotes = !/\.adj(list)?(\.gz)?$/i.test(file);
  const separator = sample.givenSeparator ?? findSeparator(sample, hasQuotes, into);
  // networkx writes the command that created the file as a comment on line 1, such as "#write.py". If a later line also
  // begins with # or % directly followed by text, start reading at that line, so that the comment handler sees the line
  // and counts it.
  const marked = sample.comments.find(({ text, line }) => line > 1 && /^[#%][^\s#%]/.test(text));
  const dialect = { separator, hasQuotes, firstLine: marked?.line ?? firstLine };
  const hasColons = lines.every((line) => /^[^\s:]+:(\s|$)/.test(line));
  const rows = sample.rowsBy(separator, hasQuotes).map(({ cells }) => cells);
  const loop = rows.find((cells) => cells.includes(cells[0], 1));
  const withLine = new Set<Label>();
  let count = 0;
  await readNeighbors(sample, dialect, 1, into, (row, length) => {
    // Strip punctuation. Lines copied from a Graph resource end in a comma ("4 2 6,"), and handwritten lines may have a
    // colon after the node ("4: 2 6").
    const { text, cells } = row;
    const last = 3 * length - 2;
    if (/^\d,$/.test(text.slice(cells[last] - 2, cells[last]))) cells[last]--;
    if (hasColons && text[cells[1] - 1] === ':') cells[1]--;
    if (cells[2] < 0) withLine.add(labelAt(row, 0));
    count++;
  });
  const top = rows[0]?.join(' ');
  const isIsolatedCount = count > 1 && top === `${count - 1}` && !rows.flat().includes(top, 1);
  if (isIsolatedCount && reading.inputFormat === undefined)
    into.doubt(
      msg`line ${firstLine} ${COUNT_LINE_TEXT}. If the rows already begin with their nodes, use ${setting({ skipLines: firstLine })}. If it is a node without edges, use ${setting({ inputFormat: 'adjlist' })}`,
    );
  // Edges with a weight or a time are rows of equal length, in which a node may begin several.
  const isTable = rows.every(({ length }) => length > 2 && length === rows[0].length);
  const isRepeated = new Set(rows.map(([node]) => node)).size < rows.length;
  if (isTable && isRepeated && reading.inputFormat === undefined)
    into.doubt(
      msg`some nodes have more than one line. ${AS_EDGES}. If each line is a node and its neighbors, use ${setting({ inputFormat: 'adjlist' })}`,
    );
  return {
    format: 'adjacency list',
    mayBeArcs: true,
    review({ labels }) {
      // networkx writes one line per node. A neighbor without its own line may therefore be a fragment of a label that
      // contains the separator.
      const fragment = labels?.find((label) => !isInteger(label) && !withLine.has(label));
      if (reading.inputFormat !== undefined) return;
      if (fragment !== undefined)
        warn(
          `${quoted(fragment)} has no line of its own. If it is only a fragment of a longer label, separate the labels with tabs.`,
        );
      else if (loop && !isInteger(loop[0]))
        warn(`${quoted(loop[0])} is its own neighbor. Check that no label contains the separator.`);
    },
  };
}

/**
 * Guesses the separator, preferring those with which every neighbor also has its own line. Among these, a tab wins, and
 * otherwise the separator that yields the most cells.
 */
function findSeparator(sample: Sample, hasQuotes: boolean, { doubt }: Collector): string {
  const present = ['\t', ';', ',', ' ', '|', ':']
    .map((separator) => {
      const rows = sample.rowsBy(separator, hasQuotes).map((row) => {
        const cells = row.cells.map((cell, at) =>
          at === row.cells.length - 1 ? cell.replace(/(?<=\d),$/, '') : cell,
        );
        return { ...row, cells: cells.filter((cell) => cell !== '') };
      });
      return { separator, rows, cells: rows.flatMap(({ cells }) => cells) };
    })
    .filter(({ rows, cells }) => cells.length > rows.length)
    .filter(({ separator }, index) => index === 0 || !/[|:]/.test(separator));
  const closed = present
    .filter(
      ({ rows, cells }) => new Set(cells).size === new Set(rows.map((row) => row.cells[0])).size,
    )
    .sort((a, b) =>
      b.separator === '\t' || (a.separator !== '\t' && b.cells.length > a.cells.length) ? 1 : -1,
    );
  const [found, rival] = closed.length > 0 ? closed : present;
  if (found === undefined) return ' ';
  const { separator, rows, cells } = found;
  rejectBadSplit(sample, rows, separator);
  // Detect a separator that may also occur inside labels. In "Doe, Ann,Bob", only the second comma separates labels.
  const follows = (next: string) =>
    sample.lines.some((line) => line.match(`[${separator}]${next}`));
  const isInconsistent =
    separator === ' '
      ? present[0].separator === '\t' && !cells.every(isInteger)
      : follows(' ') && follows('[^ ]');
  if ((closed.length < 2 || separator === '\t') && !isInconsistent) return separator;
  const other = separatorName(
    (rival ?? present.find((candidate) => candidate !== found))?.separator ?? ' ',
  );
  doubt(
    msg`the first node may be ${quoted(cells[0])}. If so, use ${setting({ separator: separatorName(separator) })}. If the labels are separated by ${other}s, use ${setting({ separator: other })}`,
  );
  return separator;
}

/** Reads Cytoscape's SIF: each line has a node, a kind of interaction, and the nodes that it interacts with. */
export async function readSif(sample: Sample, into: Collector): Promise<FileMetadata> {
  const { lines, firstLine, reading, givenSeparator, error } = sample;
  // As in Cytoscape, labels may contain spaces if the file is tab-separated.
  const separator = givenSeparator ?? (lines.some((line) => /\S\t/.test(line)) ? '\t' : ' ');
  const form =
    'a SIF line must have either a single node, or a node, an interaction and one or more other nodes, such as "a pp b"';
  await readNeighbors(sample, { separator, hasQuotes: true, firstLine }, 2, into, (row, cells) => {
    if (cells === 2) throw error(reading.inputFormat ? form : msg`${form}. ${AS_EDGES}`, row.line);
  });
  return { format: 'SIF', mayBeArcs: reading.direction !== undefined };
}
