/**
 * `gossip/client`: `connect` for entries and members, and the descriptors of all services for Connect's `createClient`.
 * The messages and enums of each proto file are in a namespace of its name, because files share names such as
 * `HistoryRequest`.
 */
export { GossipError } from '../../base/errors/index.ts';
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
export * from '../../client/index.ts';
export type {
  MemberChange,
  MemberInfo,
  MemberStatus,
} from '../../member/membership/member-list.ts';
export type { Batch, Delete, Put, PutOptions } from '../../member/store/requests.ts';
