/**
 * Nodes in other processes and on other machines.
 *
 * host/ serves shards of the engine behind a port, and has their client. Hosts exchange over transport/. http/ serves
 * gRPC, gRPC-web and Connect on one port, tls/ encrypts both, and telemetry/ has metrics and traces. processes/ is the
 * player that drives such hosts; the runner gets it through on-processes.ts.
 *
 * In kubernetes/, submit/ creates a Simulation, operator/ makes pods for it, and assignment/ is what the runner's pod
 * does. All three call the API server through api/. published/ speaks the protocol of the published system.
 */
export { createLookup, readClusterDomain } from './kubernetes/assignment/dns.ts';
export { type PlayedAssignment, playAssignment } from './kubernetes/assignment/play-assignment.ts';
export {
  createProgressTracker,
  type ProgressTracker,
  runnerMetrics,
  type StorageTrouble,
} from './kubernetes/assignment/progress.ts';
export { openHosts, stopHosts } from './processes/addresses.ts';
export { refuseOnProcesses } from './processes/on-processes.ts';
export type { ProcessSettings } from './processes/process-player.ts';
