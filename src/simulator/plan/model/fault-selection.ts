/** Resolves the fields with which a fault selects its nodes. */
import {
  fieldError,
  joinMessages,
  type Message,
  msg,
  setting,
} from '../../../base/errors/index.ts';
import type { SelectionSpec } from '../../model/faults/fault-spec.ts';
import type { Selection } from '../../model/faults/settings.ts';
import { namedNode } from '../../networks/named-nodes.ts';
import { type Selectable, selectNodes } from '../../networks/selection.ts';

/** Returns the number of distinct nodes in a selection. */
export function countSelected(selection: Selection): number {
  return selection.kind === 'random' ? selection.count : new Set(selection.nodes).size;
}

/** Returns the names of the fields that have a value. */
export function listGivenFields(fields: object): string[] {
  return Object.entries(fields).flatMap(([name, value]) => (value === undefined ? [] : name));
}

/** Refers to several fields of the fault at `path`. */
export function joinFields(path: string, names: readonly string[], separator: string): Message {
  return joinMessages(
    names.map((name) => setting(`${path}.${name}`)),
    separator,
  );
}

/**
 * Returns the nodes that a fault affects.
 *
 * @param field the path of the fault, such as faults.crash
 * @param defaultsToAll whether to select all nodes if the spec selects none
 * @throws GossipError `input` if the fields select no nodes of this graph
 */
export function resolveSelection(
  source: Selectable,
  { share, count, nodes, where }: SelectionSpec,
  field: string,
  defaultsToAll: boolean,
): Selection {
  const { graph, name } = source;
  const { nodeCount } = graph;
  const selected = where === undefined ? undefined : selectNodes(source, where, `${field}.where`);
  const ways = { share, count: count === selected?.length ? undefined : count, nodes, where };
  const [first, second] = listGivenFields(ways);
  if (second !== undefined) {
    throw fieldError(
      `${field}.${second}`,
      msg`${setting(`${field}.${first}`)} already selects the nodes: remove one of the two`,
    );
  }
  if (first === undefined && !defaultsToAll) {
    throw fieldError(
      field,
      msg`no nodes are selected: add one of ${joinFields(field, Object.keys(ways), ', ')}`,
    );
  }
  if (selected !== undefined) return { kind: 'nodes', nodes: selected };
  if (count !== undefined && count > nodeCount) {
    throw fieldError(
      `${field}.count`,
      `${count} nodes are selected, but the graph ${name} has only ${nodeCount}: choose fewer nodes`,
    );
  }
  if (nodes !== undefined) {
    return { kind: 'nodes', nodes: nodes.map((text) => namedNode(source, text, `${field}.nodes`)) };
  }
  const chosen = count ?? Math.round((share ?? 1) * nodeCount);
  if (chosen === 0) {
    const shareOfOne = (1 / nodeCount).toFixed(Math.ceil(Math.log10(nodeCount + 1)));
    throw fieldError(
      `${field}.share`,
      `a share of ${share} of the ${nodeCount} nodes of ${name} rounds to 0 nodes: use a share of ${shareOfOne} for one node`,
    );
  }
  return { kind: 'random', count: chosen };
}
