/**
 * Hosts: processes that each simulate a range of nodes on request. They do not serve gossip.Gossip.
 *
 * server/ is a host, and transport/ carries the exchanges between hosts. executor/ drives them for the runner
 * through client/. converters/ translates the simulator's data to and from their messages.
 */
export {};
