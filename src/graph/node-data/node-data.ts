/** Communities and start values that users name beside a graph: each a file, or else a node attribute. */

import { statSync } from 'node:fs';
import { inputError } from '../../base/errors/index.ts';
import type { GraphSource } from '../source.ts';
import {
  type CompletedGraph,
  communityName,
  listAttributes,
  mayBeCommunity,
  numberCommunities,
  withAttributes,
} from './attributes.ts';
import { cellsFor, type Quantity } from './cells.ts';
import { readNodeColumns } from './read-columns.ts';
import { VALUES, withValueAttribute, withValueTable } from './values.ts';

/** Adds data of its nodes to a graph. Throws GossipError `input` if the data does not fit them. */
type Complete = (source: GraphSource) => CompletedGraph;

type Warn = (text: string) => void;

const COMMUNITIES: Quantity = {
  noun: 'community',
  plural: 'communities',
  mayBe: mayBeCommunity,
  choose: communityName,
};

/**
 * Reads a file with a community for each node. It may be a table (CSV, tabs, blanks) with a node and its community in
 * each row, with or without column names. It may also have one community per line, in the order of the nodes, or be a
 * JSON object.
 *
 * @throws GossipError `input` with the file and the line
 */
export async function readCommunities(file: string, warn: Warn = () => {}): Promise<Complete> {
  const table = await readNodeColumns(file, COMMUNITIES, warn);
  return (source) => {
    const { texts, notices } = cellsFor(table, source, COMMUNITIES);
    const { communities, numbering } = numberCommunities(texts);
    const numbered = numbering === null ? [] : [`${file}: communities are numbered: ${numbering}`];
    return { source: { ...source, communities }, notices: [...notices, ...numbered] };
  };
}

async function readValues(file: string, warn: Warn): Promise<Complete> {
  const table = await readNodeColumns(file, VALUES, warn);
  return (source) => withValueTable(source, table);
}

const KINDS = {
  communities: { read: readCommunities, ofAttribute: withAttributes, isOfNumbers: false },
  values: { read: readValues, ofAttribute: withValueAttribute, isOfNumbers: true },
};

/** How users name communities and start values in one place, such as flags or a study. */
interface NodeDataOptions {
  /** Returns the path of a file that a text names. */
  pathOf(text: string): string;
  /** Returns the start of the message for a text that names nothing. It says what else the text could be. */
  missing(kind: keyof typeof KINDS, text: string): string;
  notice(text: string): void;
}

/**
 * Reads the files among the named communities and start values.
 *
 * @returns a function that adds both to a graph, once for each graph. It throws GossipError `input` if they do not fit
 * its nodes, or if a text names neither a file nor one of its attributes
 * @throws GossipError `input` with the line if a file is invalid
 */
export async function readNodeData(
  named: { readonly communities?: string; readonly values?: string },
  { pathOf, missing, notice }: NodeDataOptions,
): Promise<(source: GraphSource) => GraphSource> {
  const steps: Complete[] = [];
  for (const kind of ['communities', 'values'] as const) {
    const text = named[kind];
    if (text === undefined) continue;
    const { read, ofAttribute, isOfNumbers } = KINDS[kind];
    const fromAttribute: Complete = (source) => {
      const found = ofAttribute(source, text);
      if (found !== null) return found;
      throw inputError(`${missing(kind, text)}; ${listAttributes(source, isOfNumbers)}`);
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

/** Pipes count as files. */
function isFile(path: string): boolean {
  try {
    return !statSync(path).isDirectory();
  } catch {
    return false;
  }
}
