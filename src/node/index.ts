/**
 * The node service: one node of a graph as a server. A runner calls it through gossip.Gossip, and it exchanges values
 * with its neighbors through a transport. gossip.Gossip and ../transport/tcp are the wires of the original
 * Python implementation.
 *
 * variables.ts declares a node's environment variables, environment.ts reads them into the options of options.ts, and
 * settings.ts validates those. For the nodes of a graph, ../runner/node-variables.ts computes the values.
 *
 * open-node.ts assembles a node from node.ts (its state), weights.ts, saved/, controller/ and a transport.
 * Its turns come from a runner, or from clock/ if it has a period, which makes it a ../member of a cluster.
 * site.ts has its routes, with handlers in steps/, entries/ and members/. Two entries serve them: service.ts as a fetch handler,
 * and serve-node.ts with native gRPC. serve-nodes.ts runs several in one process. main.ts and deno-serve.ts are Deno's
 * programs. Callers of nodes use find.ts and client.ts.
 */
export { readServeOptions } from './environment.ts';
export { type ServedNode, type ServeOptions, serveNode } from './serve-node.ts';
export { type ServedNodes, serveNodes } from './serve-nodes.ts';
