import { inputError } from '../../base/errors/index.ts';
import { labelOf } from '../graph.ts';
import type { GraphSource } from '../source.ts';
import { columnsFor } from './columns.ts';
import type { Table } from './table.ts';

/** The communities in a table, in the order of the graph's nodes. */
export interface NodeRows {
  readonly texts: readonly string[];
  /** What users should check, or null. */
  readonly notice: string | null;
}

/**
 * Finds the community of each node of a graph.
 *
 * @throws GossipError `input` with the line, if a node is not in the graph or occurs twice; also if a node has no
 * community
 */
export function rowsFor(table: Table, { name, graph }: GraphSource): NodeRows {
  const { file, columns, lines } = table;
  const { nodeCount } = graph;
  const nodes = new Map(
    Array.from({ length: nodeCount }, (_, node) => [labelOf(graph, node), node]),
  );
  const { node: named, community, first, graph: ofGraph } = columnsFor(table, nodes);
  const shown = (label: string) => JSON.stringify(label.slice(0, 60));

  if (named === null) {
    const texts = columns[community].slice(first);
    if (texts.length !== nodeCount) {
      throw inputError(
        `the file has ${texts.length} communities, but the graph ${name} has ${nodeCount} nodes: write one community per line, or a node and its community`,
        { place: file },
      );
    }
    const [start, end] = [0, nodeCount - 1].map((node) => shown(labelOf(graph, node)));
    return {
      texts,
      notice: `${file}: the communities are read in the order of the nodes of ${name}: the first line is for ${start}, the last for ${end}`,
    };
  }

  const texts: string[] = new Array(nodeCount).fill('');
  const rows = new Map<number, number>();
  for (let row = first; row < lines.length; row++) {
    if (ofGraph !== null && columns[ofGraph][row] !== name) continue;
    const label = columns[named][row];
    const node = nodes.get(label);
    const place = { file, line: lines[row] };
    if (node === undefined)
      throw inputError(`graph ${name} has no node ${shown(label)}`, { place });
    const before = rows.get(node);
    if (before !== undefined)
      throw inputError(`node ${shown(label)} is already on line ${lines[before]}`, { place });
    rows.set(node, row);
    texts[node] = columns[community][row];
    if (texts[node] === '') throw inputError(`node ${shown(label)} has no community`, { place });
  }
  const without = texts.indexOf('');
  if (without < 0) return { texts, notice: null };
  throw inputError(
    `node ${shown(labelOf(graph, without))} of graph ${name} is missing: every node needs a community`,
    { place: file },
  );
}
