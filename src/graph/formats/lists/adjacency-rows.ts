import { type GossipError, inputError } from '../../../base/errors/index.ts';
import { createGraphBuilder, type Label } from '../../builder.ts';
import type { GraphSource } from '../../source.ts';
import { fileSource } from '../file-source.ts';
import { checkLabel } from '../label.ts';
import type { Separator } from './cells.ts';
import { createComments } from './comments.ts';

/** Collects the nodes of an adjacency list row by row. */
export interface AdjacencyRows {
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
export function findSecondRow(file: string, rows: readonly (readonly string[])[]): string[] {
  const nodes = new Set<string>();
  const second = rows.find(([node]) => nodes.size === nodes.add(node).size);
  if (second === undefined || rows.every((row) => row.length === 2)) return [];
  const node = JSON.stringify(second[0]);
  return [
    `${file}: several lines begin with ${node}, but each node should have one line; ${ifEdges}.`,
  ];
}

/** Creates a collector for the rows of an adjacency list. */
export function createAdjacencyRows(file: string, separator: Separator): AdjacencyRows {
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
