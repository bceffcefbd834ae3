import type { Server } from 'node:net';
import type { ConnectRouter } from '@connectrpc/connect';
import { nodeHandler, standardServices } from '../../server/http/connect/index.ts';
import type { AdmittedHandler } from '../../server/http/index.ts';
import { metricsText } from '../../server/telemetry/metrics.ts';
import type { Credentials } from '../../server/tls/credentials.ts';
import type { NodeCode } from '../../simulator/model/setup.ts';
import { createReliable, createTcp } from '../transport/index.ts';
import { type HostProcess, hostService } from './host-service.ts';
import { createLiveHost } from './live-host.ts';
import { hostMetrics } from './metrics.ts';
import { createSimulationHost } from './simulation-host.ts';

/**
 * A host that is serving both of its ports: the port that the runner calls, and the port that other hosts (peers)
 * connect to.
 */
export interface OpenedHost {
  /** Handles requests from the runner. */
  readonly answer: AdmittedHandler;
  /**
   * Fails the rounds in progress, and closes the peer port and all connections to peers. `deadline` is a timeout in
   * milliseconds.
   */
  close(deadline: number): Promise<void>;
}

/**
 * Creates a host that has no nodes yet. It accepts connections from other hosts on the TCP server `peers`. This module
 * is loaded lazily, on the first connection.
 *
 * @param code the strategies and protocols that the runner may select. By default, only built-in code is available
 * @param credentials the host's certificate, and the certificate authority of its peers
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
    standardServices(router, process.stopping);
  };
  const isServing = () => !process.stopping.aborted;
  const metrics = metricsText(hostMetrics(transport, live));
  return {
    // Disable compression, which would take CPU time away from the nodes.
    answer: nodeHandler({ routes, pages: { isServing, metrics } }, { compressMinBytes: Infinity }),
    async close(deadline) {
      host.stop();
      live.reset('the host has stopped');
      await transport.close(deadline);
    },
  };
}
