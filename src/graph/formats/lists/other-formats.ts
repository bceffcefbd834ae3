import { inputError } from '../../../base/errors/index.ts';
import { dataIndex, type Separator } from './cells.ts';
import { cutsBrackets } from './separator.ts';

/**
 * A format that users may confuse with an edge list or an adjacency list. Such a text could be read as a graph, but as
 * a wrong one. Formats are recognized by the beginning of the text or by its first rows.
 */
type Form = readonly [what: string, advice: string];
type Rows = readonly (readonly string[])[];

const asEdges = 'write one edge per line, such as "a b"';

const beginnings: readonly (readonly [RegExp, ...Form])[] = [
  // biome-ignore lint/suspicious/noControlCharactersInRegex: such files begin with these characters.
  [/^\u001f\ufffd/, 'a gzip file', 'add .gz to its name'],
  [/^PK[^\w\s,;]{2}/, 'a zip archive or an Excel workbook', 'save the table as CSV'],
  [/\0/, 'a binary file, or UTF-16', 'save it as text in UTF-8'],
  [/^version https:\/\/git-lfs/, 'a Git LFS pointer instead of the file', 'run "git lfs pull"'],
  [/^\s*<(!doctype html|html|head|body)\b/i, 'a web page', 'download the file itself'],
  [
    /^\s*<(\?xml|!--|!doctype|gexf|graphml)\b/i,
    'XML',
    'rename GEXF files to .gexf and GraphML files to .graphml',
  ],
  [/^\s*(\{\s*["\r\n]|\[\s*[[{\r\n])/, 'JSON', 'rename node-link files (networkx, d3) to .json'],
  [/^%%MatrixMarket/i, 'a Matrix Market file', 'rename it to .mtx'],
  [/^\s*\*(vertices|network)\b/i, 'a Pajek file', 'rename it to .net'],
  [/^\s*((creator|version)\b[^\r\n]*[\r\n]\s*)*graph\s*\[/i, 'a GML file', 'rename it to .gml'],
  [/^\s*(strict\s+)?(di)?graph\b[^,;\r\n]*\{/i, 'a DOT file', asEdges],
  [
    /^p (edge|col|sp|max|min|tw|td|ds) +\d+ +\d+/m,
    'a DIMACS file',
    'keep only the edges, such as "1 2"',
  ],
  [/^dl\s+n\s*=/i, 'a UCINET file', asEdges],
  [/^"?sep=/i, "a table with Excel's separator line", 'remove that line'],
  [/^\W?(id|node)\W+(label|name)\W?[\r\n]/i, 'a table of nodes', 'use the table of edges'],
  [
    /^%\s*bip\b/,
    'a bipartite list of KONECT that numbers both kinds of nodes from 1',
    'write a letter before each number, such as "u1 i1"',
  ],
  [/^apiVersion: /m, 'a Kubernetes resource', 'rename it to .yaml'],
];

const bracketed: Form = [
  'a list with labels in brackets, such as the tuples of a networkx grid',
  'separate the labels with tabs (delimiter="\\t"), or number the nodes (convert_node_labels_to_integers)',
];
const mixed: Form = ['a list with blanks and commas between labels', 'separate them with tabs'];
const arrows: Form = ['a list with arrows, dashes or colons between labels', asEdges];
const multiline: Form = ['a multiline adjacency list of networkx', 'write it with write_adjlist'];
const dimacs: Form = ['a DIMACS list', 'remove the letter at the beginning of each line'];
const matrix: Form = ['an adjacency matrix', asEdges];
const adjacency: Form = ['an adjacency list', 'rename it to .adjlist'];
const weighted: Form = ['an edge list with weights', 'rename it to .edgelist'];

const arrow = /^(<?[-=]+>?|<-+|→|↔|–|—|\||:)$/;
/** Labels have at most 1,000 characters. Without this limit, the search would be slow on a long line of dashes. */
const chain = /^[^\s,;]{1,1000}\s*(->|--|→)\s*[^\s,;]{1,1000}\s*;?$/;
const number = /^-?\d*\.?\d+(e[-+]?\d+)?$/i;

/**
 * Refuses a text that is in another format than a list.
 *
 * @throws GossipError with the format and how to convert it
 */
export function refuseOtherFormat(file: string, start: string): void {
  for (const [pattern, ...form] of beginnings) {
    const found = pattern.exec(start);
    if (found === null) continue;
    const before = start.slice(0, found.index + found[0].search(/\S|$/));
    refuse(file, before.split(/\r\n|\r|\n/).length, form);
  }
}

/**
 * Refuses an edge list whose first lines look like another format.
 *
 * @param line the number of the first line
 */
export function refuseOtherEdges(
  file: string,
  line: number,
  lines: readonly string[],
  rows: Rows,
  separator: Separator,
): void {
  const [first] = rows;
  const byBlanks = separator === ' ';
  const isChain = byBlanks || first.length === 1 || first.at(-1) === '';
  if (lines.some((text) => cutsBrackets(text, separator))) refuse(file, line, bracketed);
  if (isChain && chain.test(lines[0])) refuse(file, line, arrows);
  if (byBlanks && (rows.some(hasArrow) || rows.every(hasColon))) refuse(file, line, arrows);
  if (byBlanks && rows.some(([a, b = '']) => isCut(a) || isCut(b))) refuse(file, line, mixed);
  if (isMultiline(lines)) refuse(file, line, multiline);
  if (byBlanks && isDimacs(rows)) refuse(file, line, dimacs);
  // pandas names the columns of a matrix 0, 1, 2 …
  const isNumbered = rows.length > 1 && first.every((cell, column) => cell === String(column));
  if (isMatrix(rows) || (isNumbered && isMatrix(rows.slice(1)))) refuse(file, line, matrix);
  if (isAdjacency(rows)) refuse(file, line, adjacency);
}

/** Refuses rows in which the ends of edges and all cells after them are 0 or 1: they are a matrix with names. */
export function refuseBits(file: string, line: number, rows: Rows, ends: readonly number[]): void {
  if (rows.length < 2 || rows[0].length < 3) return;
  if (rows.every((row) => row.slice(ends[0]).every(isBit))) refuse(file, line, matrix);
}

/** Refuses an adjacency list whose first lines look like another format. */
export function refuseOtherAdjacency(
  file: string,
  line: number,
  lines: readonly string[],
  rows: Rows,
  separator: Separator,
): void {
  const byBlanks = separator === ' ';
  if (lines.some((text) => cutsBrackets(text, separator))) refuse(file, line, bracketed);
  if (isMultiline(lines)) refuse(file, line, multiline);
  if (byBlanks && rows.flat().some(isCut)) refuse(file, line, mixed);
  // Examples are "0:1:2", "0: 1 2" and "0 -> 1 2".
  if (rows.every((row) => row.length === 1 && /[:|]/.test(row[0]))) refuse(file, line, arrows);
  if (byBlanks && (rows.some(hasArrow) || rows.every(hasColon))) {
    refuse(file, line, arrows);
  }
  // The rows of an adjacency list may also be symmetric, but each begins with another node.
  const nodes = new Set(rows.map(([node]) => node));
  if (rows.every((row) => row.length > 2 && row.every(isBit))) refuse(file, line, matrix);
  if (nodes.size < rows.length && isMatrix(rows)) refuse(file, line, matrix);
  if (rows.every((row) => row.length === 3 && /^-?\d*\.\d+$/.test(row[2]))) {
    refuse(file, line, weighted);
  }
}

function hasArrow([, cell = '']: readonly string[]): boolean {
  return arrow.test(cell);
}

/** Checks for rows such as "0: 1 2". */
function hasColon([node]: readonly string[]): boolean {
  return /.:$/.test(node);
}

/** Checks whether a cell ends in a comma, such as the first half of "Doe, Ann". */
function isCut(cell: string): boolean {
  return /[^,],$/.test(cell);
}

function isBit(cell: string): boolean {
  return /^[01](\.0*(e[-+]0+)?)?$/.test(cell);
}

/**
 * Checks for lines such as "a 2" (a node and the number of its neighbors) and "b {}" (a neighbor and the edge's data).
 */
function isMultiline(lines: readonly string[]): boolean {
  return (
    dataIndex(lines[0]) < 0 &&
    lines.some((line) => dataIndex(line) > 0) &&
    lines.every((line) => dataIndex(line) > 0 || /[\s,;]\d+\s*$/.test(line))
  );
}

/** Checks for lines such as "e 1 2". */
function isDimacs(rows: Rows): boolean {
  const [[letter]] = rows;
  return (
    /^[ea]$/.test(letter) &&
    rows.every(([mark, a = '', b = '']) => mark === letter && number.test(a) && number.test(b))
  );
}

/**
 * Checks for a matrix: rows of only 0 and 1, numbers with 0 on the diagonal or symmetry about it, or rows with the same
 * names as their columns.
 */
function isMatrix(rows: Rows): boolean {
  const width = rows[0].length;
  if (width < 3 || rows.some((row) => row.length !== width)) return false;
  if (rows.every((row) => row.every(isBit))) return true;
  if (rows.length < 3 || rows.length > width) return false;
  const isNamed = rows
    .slice(1)
    .every(([name, ...cells], i) => name === rows[0][i + 1] && cells.every((c) => number.test(c)));
  if (isNamed && !number.test(rows[0][0])) return true;
  const diagonal = Number(rows[0][0]);
  return (
    rows.every((row, i) => Number(row[i]) === diagonal && row.every((c) => number.test(c))) &&
    (diagonal === 0 ||
      rows.every((row, i) => row.every((cell, j) => j >= rows.length || cell === rows[j][i])))
  );
}

/** Checks for rows of equal length in which every neighbor also lists the node as its neighbor. */
function isAdjacency(rows: Rows): boolean {
  if (rows[0].length < 3 || rows.length < 3) return false;
  const neighbors = new Map(rows.map(([node, ...others]) => [node, new Set(others)]));
  return (
    neighbors.size === rows.length &&
    rows.every(([node, ...others]) => others.every((other) => neighbors.get(other)?.has(node)))
  );
}

function refuse(file: string, line: number, [what, advice]: Form): never {
  throw inputError(`this is ${what}: ${advice}`, { place: { file, line } });
}
