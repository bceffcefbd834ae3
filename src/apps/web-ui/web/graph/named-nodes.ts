/** Decides which nodes get their names written. */
import type Sigma from 'sigma';
import { hasNode } from '../../replay/affected.ts';
import { nodeColor } from './colors.ts';
import type { DiscStyle } from './disc-program.ts';
import { type NamedDisc, shortName } from './names.ts';
import { locateNode, type Marks, RING_GAP } from './overlay.ts';
import { FADED } from './picks.ts';

/** If more nodes are in the viewport, only the neighbors that the selected node picks from have names. */
const MAX_NAMED = 50;

/** Returns the nodes that get names, the most important first. `order` lists all nodes by importance. */
export function listNamedDiscs(
  renderer: Sigma,
  names: readonly string[],
  order: readonly number[],
  { selected, exchange, picks }: Marks,
  { colors, paint }: DiscStyle,
  valueTextOf: (node: number) => string | null,
): NamedDisc[] {
  const marked = [selected, exchange?.initiator, exchange?.partner];
  const focus = picks && [selected!, ...picks.map(({ node }) => node)];
  const visible = listVisible(renderer, order);
  const all = visible.length <= MAX_NAMED ? visible : [];
  const nodes = new Set([
    ...all.filter((node) => marked.includes(node)),
    // The selected node has a label of its own.
    ...listVisible(renderer, focus?.slice(1) ?? []),
    ...all,
  ]);
  return Array.from(nodes, (node) => {
    const { x, y, radius: halo } = locateNode(renderer, node);
    return {
      x,
      y,
      radius: renderer.scaleSize(renderer.getNodeDisplayData(String(node))!.size),
      reach: marked.includes(node) ? halo + RING_GAP : halo,
      name: shortName(names[node] ?? `${node}`),
      value: valueTextOf(node),
      color: hasNode(paint.affected?.down, node) ? null : nodeColor(colors, paint, node),
      opacity: focus === null || focus.includes(node) ? 1 : FADED,
    };
  });
}

/** Returns the nodes in the viewport, but stops after one more than can have names. */
function listVisible(renderer: Sigma, nodes: readonly number[]): number[] {
  const { width, height } = renderer.getDimensions();
  const visible: number[] = [];
  for (const node of nodes) {
    const { x, y } = locateNode(renderer, node);
    if (x >= 0 && y >= 0 && x <= width && y <= height) visible.push(node);
    if (visible.length > MAX_NAMED) break;
  }
  return visible;
}
