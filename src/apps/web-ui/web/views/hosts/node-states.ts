/** What the view derives from a report of node services. */

import type { WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import { pickProbabilities } from '../../../../../cluster/node-service/state.ts';
import { createSet } from '../../../replay/affected.ts';
import { count } from '../../format.ts';
import { computePaint, type Paint, type ValueRange } from '../../graph/paint.ts';

/** More labels around a node would cover each other. */
const MAX_EDGE_LABELS = 12;

/** An edge, as one of its nodes sees it. */
interface Edge {
  /** The name of the neighbor. */
  readonly name: string;
  /** Its index in the report; -1 if it is not watched, or has never answered. */
  readonly neighbor: number;
  readonly weight: number;
  /** How likely the node is to pick it next: "12.5 %". */
  readonly probability: string;
}

/** Lists the edges of a node. A node does not know which neighbors are down, so those keep their probability. */
export function listEdges({ nodes }: WatchedNodes, node: number): Edge[] {
  const indexes = new Map(nodes.map(({ name }, index) => [name, index]));
  const { neighbors } = nodes[node];
  const probabilities = pickProbabilities(neighbors);
  return neighbors.map(({ name, weight }, slot) => ({
    name,
    neighbor: indexes.get(name) ?? -1,
    weight,
    probability: `${(100 * probabilities[slot]).toFixed(1)} %`,
  }));
}

/** Returns the probabilities to draw on the edges of a node, by neighbor. Null if it is down, or has too many. */
export function labelEdges(watched: WatchedNodes, node: number): Map<number, string> | null {
  const drawn = listEdges(watched, node).filter(({ neighbor }) => neighbor !== -1);
  if (watched.isDown[node] || drawn.length > MAX_EDGE_LABELS) return null;
  return new Map(drawn.map(({ neighbor, probability }) => [neighbor, probability]));
}

/** Colors the nodes on a scale that spans their histories, and marks those that are down. */
export function paintNodes({ nodes, isDown }: WatchedNodes): { scale: ValueRange; paint: Paint } {
  const seen = nodes.flatMap(({ history }) => history);
  const scale = {
    low: seen.reduce((a, b) => Math.min(a, b)),
    high: seen.reduce((a, b) => Math.max(a, b)),
  };
  const values = nodes.map(({ value }) => value);
  const down = createSet((node) => isDown[node], nodes.length);
  const none = new Uint8Array();
  const affected = isDown.includes(true) ? { down, cutOff: none, restarted: none } : undefined;
  return { scale, paint: { ...computePaint(values, scale, null), affected } };
}

/** Says how many nodes are up and down, and at how many of the watched addresses none is known. */
export function statusText({ isDown }: WatchedNodes, addressCount: number): string {
  const down = isDown.filter(Boolean).length;
  const unknown = addressCount - isDown.length;
  const known = `Node services: ${count(isDown.length - down)} up, ${count(down)} down.`;
  if (unknown === 0) return known;
  return `${known} ${formatCount(unknown, 'other address has', 'other addresses have')} no known node service.`;
}
