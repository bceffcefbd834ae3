/** Returns all nodes in ascending order. */
export function allNodes(nodeCount: number): Uint32Array {
  const nodes = new Uint32Array(nodeCount);
  for (let node = 0; node < nodeCount; node++) nodes[node] = node;
  return nodes;
}

/**
 * Draws `count` distinct nodes uniformly, as the sample (pivots) for an estimate.
 *
 * @param draw returns numbers in [0, 1)
 */
export function drawPivots(nodeCount: number, count: number, draw: () => number): Uint32Array {
  const nodes = allNodes(nodeCount);
  for (let i = 0; i < count; i++) {
    const j = i + Math.floor(draw() * (nodeCount - i));
    const node = nodes[i];
    nodes[i] = nodes[j];
    nodes[j] = node;
  }
  return nodes.slice(0, count);
}
