/** Applies the setting `nodeTable` to the graphs of a Simulation. */
import { inputError, msg, setting } from '../../base/errors/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import { parseNodeTable, withGroups, withNamedRows } from '../../graph/node-data/node-table.ts';
import type { SimulationSource } from '../requests/simulation.ts';
import { oncePerSource } from './per-source.ts';

const byTable = oncePerSource(() => new Map<string, GraphSource>());

/**
 * Adds the attributes from a Simulation's node table to a graph. A graph that already has a node table is returned
 * unchanged.
 *
 * @throws GossipError `input` if the table is invalid or does not match the graph
 */
export function withNodeTable(
  source: GraphSource,
  { spec, isStored }: SimulationSource,
): GraphSource {
  const { nodeTable: text, nodes } = spec;
  if (text === undefined || source.nodeTable !== undefined) return source;
  const known = byTable(source);
  if (!known.has(text)) {
    const table = parseNodeTable(text);
    known.set(
      text,
      nodes === undefined
        ? withNamedRows(source, table, isStored === true)
        : withGroups(source, table),
    );
  }
  return known.get(text)!;
}

/**
 * Returns the text of the node table that all graphs share, or undefined if they have no table.
 *
 * @throws GossipError `input` if the graphs' tables differ
 */
export function commonNodeTable(graphs: readonly GraphSource[]): string | undefined {
  const text = graphs[0]?.nodeTable?.text;
  const other = graphs.find(({ nodeTable }) => nodeTable?.text !== text);
  if (other === undefined) return text;
  throw inputError(
    msg`${setting('nodeTable')} names nodes whose ids differ between the graphs ${graphs[0].name} and ${other.name}: simulate each graph separately`,
    { field: 'spec.nodeTable' },
  );
}
