import { integer, type Key } from '../../base/random/index.ts';
import type { Selection } from './settings.ts';

/** Returns the selected nodes. The key identifies the draws of random ones. */
export function select(
  selection: Selection,
  nodeCount: number,
  { k0, k1 }: Key,
): readonly number[] | Uint32Array {
  if (selection.kind === 'nodes') return selection.nodes;
  const nodes = Uint32Array.from({ length: nodeCount }, (_, node) => node);
  if (selection.count >= nodeCount) return nodes;
  for (let place = 0; place < selection.count; place++) {
    const other = place + integer(k0, k1, place, nodeCount - place);
    const held = nodes[place];
    nodes[place] = nodes[other];
    nodes[other] = held;
  }
  return nodes.subarray(0, selection.count);
}
