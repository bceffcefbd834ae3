/**
 * Reads the communities and start values that users name along with a graph. Each name refers to a file if that file
 * exists, and otherwise to a node attribute.
 */

import { statSync } from 'node:fs';
import { inputError, type Message } from '../../base/errors/index.ts';
import type { Columns } from '../formats/tables/cells.ts';
import { readTableColumns, type TableKind } from '../formats/tables/table-file.ts';
import type { GraphSource } from '../source.ts';
import {
  type CompletedGraph,
  findCommunityAttribute,
  listAttributes,
  mayBeCommunity,
  numberCommunities,
  withCommunityAttribute,
} from './attributes.ts';
import { cellsFor, isQuantityHeader, type Quantity } from './cells.ts';
import { VALUES, withValueAttribute, withValueTable } from './values.ts';

/** Adds per-node data to a graph. Throws GossipError `input` if the data does not match the graph's nodes. */
type AddNodeData = (source: GraphSource) => CompletedGraph;

type Warn = (text: Message) => void;

const COMMUNITIES: Quantity = {
  noun: 'community',
  plural: 'communities',
  mayBe: mayBeCommunity,
  choose: findCommunityAttribute,
};

/**
 * Reads a file with a community for each node. The file may be:
 *
 * - a table with a node and its community in each row, separated by commas, tabs or spaces, with or without a header
 * - a list with one community per line, in node order
 * - JSON or YAML, such as an object that maps nodes to communities
 *
 * @throws GossipError `input` with the file and the line
 */
export async function readCommunities(file: string, warn: Warn = () => {}): Promise<AddNodeData> {
  const table = await readNodeColumns(file, COMMUNITIES, warn);
  return (source) => {
    const { texts, notices } = cellsFor(table, source, COMMUNITIES);
    const { communities, numbering } = numberCommunities(texts);
    const numbered = numbering === null ? [] : [`${file}: communities are numbered: ${numbering}`];
    return { source: { ...source, communities }, notices: [...notices, ...numbered] };
  };
}

async function readValues(file: string, warn: Warn): Promise<AddNodeData> {
  const table = await readNodeColumns(file, VALUES, warn);
  return (source) => withValueTable(source, table);
}

function readNodeColumns(file: string, quantity: Quantity, warn: Warn): Promise<Columns> {
  const { noun, plural } = quantity;
  const kind: TableKind = {
    form: `write a node and its ${noun} in each line`,
    rows: 'values',
    wrapper: new RegExp(`^(nodes|${noun}|${plural})$`, 'i'),
    isHeader: ([{ cells }]) => isQuantityHeader(quantity, cells),
  };
  return readTableColumns(file, kind, warn);
}

const KINDS = {
  communities: { read: readCommunities, ofAttribute: withCommunityAttribute, isNumeric: false },
  values: { read: readValues, ofAttribute: withValueAttribute, isNumeric: true },
};

/** The callbacks for `readNodeData`, which differ between CLI flags and study files. */
interface NodeDataOptions {
  /** Resolves a file name given by the user to a path. */
  pathOf(text: string): string;
  /**
   * Returns the start of the error message for a `text` that names neither a file nor a node attribute. The returned
   * message should also mention any other values that the setting accepts.
   */
  missing(kind: keyof typeof KINDS, text: string): string;
  readonly notice: (text: Message) => void;
}

/**
 * Prepares the communities and start values that the user named. A name that is an existing file is read now. Any other
 * name is looked up later as a node attribute.
 *
 * Returns a function that adds the data to a graph, and caches its result for each graph. That function throws
 * GossipError `input` if the data does not match the graph's nodes, or if a name is neither a file nor an attribute of
 * the graph.
 *
 * @throws GossipError `input` with the line if a file is invalid
 */
export async function readNodeData(
  named: { readonly communities?: string; readonly values?: string },
  { pathOf, missing, notice }: NodeDataOptions,
): Promise<(source: GraphSource) => GraphSource> {
  const steps: AddNodeData[] = [];
  for (const kind of ['communities', 'values'] as const) {
    const text = named[kind];
    if (text === undefined) continue;
    const { read, ofAttribute, isNumeric } = KINDS[kind];
    const fromAttribute: AddNodeData = (source) => {
      const found = ofAttribute(source, text);
      if (found !== null) return found;
      throw inputError(`${missing(kind, text)}; ${listAttributes(source, isNumeric)}`);
    };
    steps.push(isFile(pathOf(text)) ? await read(pathOf(text), notice) : fromAttribute);
  }
  const known = new Map<GraphSource, GraphSource>();
  return (graph) => {
    if (known.has(graph)) return known.get(graph)!;
    const completed = steps.reduce((before, step) => {
      const { source, notices } = step(before);
      for (const text of notices) notice(text);
      return source;
    }, graph);
    known.set(graph, completed);
    return completed;
  };
}

/** Checks whether a path exists and is not a directory. A pipe therefore counts as a file. */
function isFile(path: string): boolean {
  try {
    return !statSync(path).isDirectory();
  } catch {
    return false;
  }
}
