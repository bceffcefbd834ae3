/**
 * `gossip/client`: the descriptors of the services, for Connect's `createClient`. The messages and enums of each proto
 * file are in a namespace of its name, because files share names such as `HistoryRequest`.
 */
export * as gossip from '../../base/gen/gossip/gossip_pb.ts';
export { Gossip } from '../../base/gen/gossip/gossip_pb.ts';
export * as best from '../../base/gen/gossip/v1/best_pb.ts';
export { BestService } from '../../base/gen/gossip/v1/best_pb.ts';
export * as cluster from '../../base/gen/gossip/v1/cluster_pb.ts';
export { ClusterService } from '../../base/gen/gossip/v1/cluster_pb.ts';
export * as entries from '../../base/gen/gossip/v1/entries_pb.ts';
export { EntryService } from '../../base/gen/gossip/v1/entries_pb.ts';
export * as host from '../../base/gen/gossip/v1/host_pb.ts';
export { HostService } from '../../base/gen/gossip/v1/host_pb.ts';
export * as members from '../../base/gen/gossip/v1/members_pb.ts';
export { MemberService } from '../../base/gen/gossip/v1/members_pb.ts';
export * as node from '../../base/gen/gossip/v1/node_pb.ts';
export {
  NeighborService,
  NewsService,
  NodeService,
  StepService,
} from '../../base/gen/gossip/v1/node_pb.ts';
export * as recording from '../../base/gen/gossip/v1/recording_pb.ts';
export * as simulation from '../../base/gen/gossip/v1/simulation_pb.ts';
export { SimulationService } from '../../base/gen/gossip/v1/simulation_pb.ts';
