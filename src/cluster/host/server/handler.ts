import type { Server } from 'node:net';
import type { ConnectRouter } from '@connectrpc/connect';
import { file_gossip_v1_host, HostService } from '../../../base/gen/gossip/v1/host_pb.ts';
import { file_grpc_health_v1_health, Health } from '../../../base/gen/grpc/health/v1/health_pb.ts';
import { file_grpc_reflection_v1_reflection } from '../../../base/gen/grpc/reflection/v1/reflection_pb.ts';
import type { NodeCode } from '../../../model/setup.ts';
import { healthService, nodeHandler, reflectionService } from '../../http/connect/index.ts';
import type { AdmittedHandler } from '../../http/index.ts';
import { metricsText } from '../../telemetry/metrics.ts';
import type { Credentials } from '../../tls/credentials.ts';
import { createReliable, createTcp } from '../../transport/index.ts';
import { type HostProcess, hostService } from './host-service.ts';
import { createLiveHost } from './live-host.ts';
import { hostMetrics } from './metrics.ts';
import { createSimulationHost } from './simulation-host.ts';

/** A host that answers on both of its ports. */
export interface OpenedHost {
  /** Handles the requests of its runner. */
  readonly answer: AdmittedHandler;
  /**
   * Fails the rounds in progress and closes all connections to peers and their port, within a deadline in milliseconds.
   */
  close(deadline: number): Promise<void>;
}

/**
 * Creates a host without nodes, whose peers connect to this server. This module is loaded on the first connection.
 *
 * @param code the code that its runner can name; by default only what is built in
 * @param credentials the host's certificate, and the authority of its peers
 */
export async function openHost(
  peers: Server,
  process: Omit<HostProcess, 'useToken'>,
  code?: NodeCode,
  credentials?: Required<Credentials>,
): Promise<OpenedHost> {
  const tcp = createTcp({
    listen: peers,
    credentials,
    onMessage: (message) => live.receive(message),
  });
  const transport = createReliable(tcp);
  const host = createSimulationHost(transport, code);
  const live = createLiveHost(tcp, () => host.configured);
  await transport.listen((request) => live.answer(request) ?? host.answer(request));
  const routes = (router: ConnectRouter) => {
    hostService(router, host, { ...process, useToken: tcp.useToken }, live);
    healthService(router, [HostService.typeName, Health.typeName], process.stopping);
    reflectionService(router, [
      file_gossip_v1_host,
      file_grpc_health_v1_health,
      file_grpc_reflection_v1_reflection,
    ]);
  };
  const isServing = () => !process.stopping.aborted;
  const metrics = metricsText(hostMetrics(transport, live));
  return {
    // Compressing would take time from the nodes.
    answer: nodeHandler({ routes, pages: { isServing, metrics } }, { compressMinBytes: Infinity }),
    async close(deadline) {
      host.stop();
      live.reset('the host has stopped');
      await transport.close(deadline);
    },
  };
}
