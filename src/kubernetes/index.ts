/**
 * The cluster layer: runs nodes in other processes and on other machines.
 *
 * - node-service/: the server of a single node, with the service gossip.Gossip.
 * - node-runner/: the runner that drives such nodes.
 * - host/: the server that simulates a range of nodes on request, and its client.
 * - transport/: carries the exchanges between hosts.
 * - http/: serves gRPC, gRPC-web and Connect on one port.
 * - tls/: encrypts the connections of transport/ and http/.
 * - telemetry/: metrics and traces.
 * - processes/: the executor that drives hosts. The runner obtains this executor through on-processes.ts.
 * - kubernetes/: submit/ creates a Simulation, operator/ creates its pods, and runner/ is the code that the
 *   runner's pod executes. All three call the API server through api/.
 */
export { createLookup, readClusterDomain } from './runner/dns.ts';
export {
  type AssignmentResult,
  executeAssignment,
} from './runner/execute-assignment.ts';
export {
  createProgressTracker,
  type ProgressTracker,
  runnerMetrics,
  type StorageProblem,
} from './runner/progress.ts';
