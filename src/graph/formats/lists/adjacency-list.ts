import { type GossipError, inputError } from '../../../base/errors/index.ts';
import { createGraphBuilder, type Label } from '../../builder.ts';
import type { GraphSource } from '../../source.ts';
import { fileSource } from '../file-source.ts';
import { checkLabel, decode, readLabel } from '../label.ts';
import { forEachLineOf, lineBlocks, type OnLine } from '../lines.ts';
import { emptyError, openText } from '../read-text.ts';
import { createCellBounds, type Separator, split, splitCells } from './cells.ts';
import { createComments } from './comments.ts';
import { refuseOtherAdjacency, refuseOtherFormat } from './other-formats.ts';
import { createSample } from './sample.ts';
import {
  cutsBrackets,
  type FoundSeparator,
  nameOf,
  refuseTab,
  refuseTwoSeparators,
} from './separator.ts';

const tab = 9;
const hash = 35;
const percent = 37;
const comma = 44;

/**
 * Reads networkx's adjacency lists. Each line has the label of a node, then those of its neighbors. They are separated
 * by blanks, tabs, commas or semicolons, the same in all lines. Lines that begin with # or % are comments.
 *
 * @throws GossipError with file and line
 */
export async function readAdjacencyList(
  file: string,
  chunks: AsyncGenerator<Uint8Array>,
): Promise<GraphSource> {
  try {
    const text = await openText(file, chunks);
    refuseOtherFormat(file, text.start);
    const { data, comments } = createSample(text.start);
    if (data.length === 0) throw emptyError(file, text);
    const lines = data.map((one) => one.text);
    const { separator, notice } = findAdjacencySeparator(file, lines);
    const cells = lines.map((line) => adjacencyCells(line, separator));
    refuseOtherAdjacency(file, data[0].line, lines, cells, separator);

    // networkx writes its command in line 1, such as "#write.py". In other lines, such a text may be a label.
    const unclear = comments.find((one) => one.line > 1 && /^[#%][^\s#%]/.test(one.text));
    const firstLine = unclear?.line ?? data[0].line;
    const rows = createAdjacencyRows(file, separator);
    const onPlain = plainReader(file, separator, rows);
    const onSpecial: OnLine = (bytes, start, end, line) => {
      const written = decode(bytes, start, end, file, line);
      if (line < firstLine || written.trim() === '') return;
      if (separator === ' ') refuseTab(file, line, written);
      rows.addCells(adjacencyCells(written, separator), line);
    };

    // Lines separated by blanks may end in a comma, as in resources: "4 2 6,".
    const special = separator === ' ' ? [hash, percent, tab, comma] : [hash, percent];
    let line = 1;
    for await (const block of lineBlocks(file, text.chunks)) {
      const isPlain = !special.some((byte) => block.includes(byte));
      line = forEachLineOf(block, line, isPlain ? onPlain : onSpecial);
    }
    return rows.finish([...(notice === null ? [] : [notice]), ...findSecondRow(file, cells)]);
  } finally {
    await chunks.return(undefined);
  }
}

/** Reads lines without comments. `addCells` would give the same result, but more slowly. */
function plainReader(file: string, separator: Separator, rows: AdjacencyRows): OnLine {
  const cells = createCellBounds();
  const code = separator.charCodeAt(0);
  return (bytes, start, end, line) => {
    splitCells(cells, bytes, start, end, code);
    const { bounds } = cells;
    let { count } = cells;
    while (count > 1 && bounds[2 * count - 2] === bounds[2 * count - 1]) count--;
    if (count === 0) return;
    const labels: Label[] = new Array(count);
    for (let i = 0; i < count; i++) {
      if (bounds[2 * i] === bounds[2 * i + 1]) throw rows.missingError(line);
      labels[i] = readLabel(bytes, bounds[2 * i], bounds[2 * i + 1], file, line);
    }
    rows.add(labels);
  };
}

/** Collects the nodes of an adjacency list row by row. */
interface AdjacencyRows {
  /** Adds a node and its edges to the nodes after it. */
  add(labels: readonly Label[]): void;
  /** Adds a row of cells, unless it is a comment. */
  addCells(cells: readonly string[], line: number): void;
  /** Creates the error for a row with an empty cell between others. */
  missingError(line: number): GossipError;
  /** Builds the graph. Its warnings include `notices`. */
  finish(notices: readonly string[]): GraphSource;
}

const integer = /^\d+$/;
const ifEdges = 'if lines are edges with weights, rename the file to .edgelist';

/** Warns if several of the first rows begin with the same node, as in edge lists and METIS files. */
function findSecondRow(file: string, rows: readonly (readonly string[])[]): string[] {
  const nodes = new Set<string>();
  const second = rows.find(([node]) => nodes.size === nodes.add(node).size);
  if (second === undefined || rows.every((row) => row.length === 2)) return [];
  const node = JSON.stringify(second[0]);
  return [
    `${file}: several lines begin with ${node}, but each node should have one line; ${ifEdges}.`,
  ];
}

/** Creates a collector for the rows of an adjacency list. */
function createAdjacencyRows(file: string, separator: Separator): AdjacencyRows {
  const builder = createGraphBuilder();
  const comments = createComments(file, { separator, width: -1, ends: [0, 0], integers: false });
  /** Texts that have their own row. */
  const own = new Set<string>();
  let count = 0;

  const rows: AdjacencyRows = {
    add(labels) {
      count++;
      const [node] = labels;
      if (typeof node === 'string') own.add(node);
      builder.addNode(node);
      for (let i = 1; i < labels.length; i++) builder.addEdge(node, labels[i]);
    },
    addCells(all, line) {
      const cells = comments.strip(all, line);
      if (cells === null) return;
      if (cells.includes('')) throw rows.missingError(line);
      rows.add(cells.map((cell) => checkLabel(cell, { file, line })));
    },
    missingError(line) {
      return inputError('a label is missing between separators', { place: { file, line } });
    },
    finish(notices) {
      const source = fileSource(file, builder.build(), new Map());
      // networkx writes a row for each node, so a neighbor without one may be half of a label.
      const half = source.graph.labels?.find((label) => !integer.test(label) && !own.has(label));
      const doubt = [];
      if (half !== undefined) {
        doubt.push(
          `${file}: ${JSON.stringify(half)} has no line. If labels contain blanks, separate them with tabs.`,
        );
      } else if (source.graph.nodeCount > count) {
        doubt.push(`${file}: some nodes have no line; ${ifEdges}.`);
      }
      const warnings = [...notices, ...doubt, ...comments.warnings(), ...source.warnings];
      return { ...source, warnings };
    },
  };
  return rows;
}

const all: readonly Separator[] = ['\t', ';', ',', ' '];

/**
 * Finds the separator of an adjacency list from its first lines. If there are several candidates, it prefers those that
 * give every neighbor its own line, as networkx writes them; of these, it takes the one that gives most cells.
 *
 * @throws GossipError if labels are integers and two separators occur between them
 */
function findAdjacencySeparator(file: string, lines: readonly string[]): FoundSeparator {
  const present = all.filter((separator) =>
    lines.some((line) => adjacencyCells(line, separator).length > 1),
  );
  const closed = present
    .filter((one) => hasLineForEach(lines, one))
    .sort((a, b) => (countCells(lines, b) > countCells(lines, a) ? 1 : -1));
  const cutting = present.filter((one) => lines.some((line) => cutsBrackets(line, one)));
  const [separator = ' ', ...others] =
    [closed, cutting, present].find((some) => some.length > 0) ?? [];
  const cells = lines.flatMap((line) => adjacencyCells(line, separator));
  refuseTwoSeparators(file, cells, separator);
  const notice = `${file}: labels are separated by ${nameOf(separator)}, so the first node is ${JSON.stringify(cells[0])}.`;
  return { separator, notice: others.length > 0 || isUneven(lines, separator) ? notice : null };
}

/**
 * Splits a line into labels. Lines of Graph resources end in a comma, such as "4 2 6,"; their labels are all numbers.
 */
function adjacencyCells(line: string, separator: Separator): string[] {
  const cells = split(line.replace(/(?<=\d),$/, ''), separator);
  while (cells.length > 1 && cells.at(-1) === '') cells.pop();
  return cells;
}

/** Counts the cells that a separator gives. Tabs count as infinitely many, because labels hardly ever contain them. */
function countCells(lines: readonly string[], separator: Separator): number {
  if (separator === '\t') return Number.POSITIVE_INFINITY;
  return lines.reduce((sum, line) => sum + adjacencyCells(line, separator).length, 0);
}

/**
 * Checks whether blanks follow only some of the separators. The blank may then be part of a label, as in "Doe, Ann".
 */
function isUneven(lines: readonly string[], separator: Separator): boolean {
  const after = lines.flatMap((line) => line.split(separator).slice(1));
  return (
    separator !== ' ' &&
    after.some((rest) => rest.startsWith(' ')) &&
    after.some((rest) => rest !== '' && !rest.startsWith(' '))
  );
}

function hasLineForEach(lines: readonly string[], separator: Separator): boolean {
  const rows = lines.map((line) => adjacencyCells(line, separator));
  const nodes = new Set(rows.map(([node]) => node));
  return rows.every((row) => row.every((cell) => nodes.has(cell)));
}
