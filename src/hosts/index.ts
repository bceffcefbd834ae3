/**
 * Hosts: processes that each simulate a range of nodes on request. They do not serve gossip.Gossip.
 *
 * server/ is a host, and transport/ carries the exchanges between hosts. runner/ is the executor that drives them
 * through client/. converters/ translates the simulator's data to and from their messages.
 */
export {};
