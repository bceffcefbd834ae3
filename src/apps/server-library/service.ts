/** `gossip/service` on Node and Deno. */
import { createNodePlatform } from '../../node/node-platform.ts';
import { createService } from '../../node/service.ts';
import type { EmbeddedNode, NodeServiceOptions } from '../library/service.ts';

export * from '../library/service.ts';

/**
 * Creates a node that listens for its neighbors, by default over TCP, and returns it with the fetch handler of its
 * services.
 *
 * @throws GossipError `input` with a line for each option that is missing or invalid, or if the port is not available
 */
export function createNodeService(options: NodeServiceOptions): Promise<EmbeddedNode> {
  return createService(options, createNodePlatform());
}
