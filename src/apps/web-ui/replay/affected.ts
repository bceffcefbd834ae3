import type { AffectedNodes } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import type { RoundFaults } from '../../../simulator/model/index.ts';

/** The sets of nodes that simulated faults affect in a round, as bitsets. Use `hasNode` to query them. */
export type Affected = Pick<AffectedNodes, 'down' | 'cutOff' | 'restarted'>;

/** Lists the affected nodes of a round; undefined if there are none. */
export function listAffected(faults: RoundFaults, nodeCount: number): Affected | undefined {
  const affected = {
    down: createSet(faults.isDown, nodeCount),
    cutOff: createSet(faults.isCutOff, nodeCount),
    restarted: createSet(faults.isRestarted, nodeCount),
  };
  return countBytes(affected) === 0 ? undefined : affected;
}

/** Returns the total size of the sets, in bytes. */
export function countBytes(affected: Affected | undefined): number {
  if (affected === undefined) return 0;
  return affected.down.length + affected.cutOff.length + affected.restarted.length;
}

/** Checks whether a node is in a set. An absent set is empty. */
export function hasNode(set: Uint8Array | undefined, node: number): boolean {
  return set !== undefined && node >> 3 < set.length && ((set[node >> 3] >> (node & 7)) & 1) === 1;
}

/** Returns the number of nodes in a set. An absent set is empty. */
export function countNodes(set: Uint8Array | undefined): number {
  let count = 0;
  for (let bits of set ?? []) for (; bits !== 0; bits &= bits - 1) count++;
  return count;
}

/** Returns a set of nodes as a bitset, which has no bytes if it is empty. */
export function createSet(isMember: (node: number) => boolean, nodeCount: number): Uint8Array {
  const set = new Uint8Array(Math.ceil(nodeCount / 8));
  for (let node = 0; node < nodeCount; node++) {
    if (isMember(node)) set[node >> 3] |= 1 << (node & 7);
  }
  return set.some(Boolean) ? set : new Uint8Array(0);
}
