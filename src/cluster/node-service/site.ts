import type { ConnectRouter } from '@connectrpc/connect';
import { file_gossip_gossip, Gossip } from '../../base/gen/gossip/gossip_pb.ts';
import { file_grpc_health_v1_health, Health } from '../../base/gen/grpc/health/v1/health_pb.ts';
import { file_grpc_reflection_v1_reflection } from '../../base/gen/grpc/reflection/v1/reflection_pb.ts';
import {
  createCors,
  type FetchSite,
  healthService,
  nodeHandler,
  reflectionService,
} from '../http/connect/index.ts';
import { createGate, type HttpHandler } from '../http/index.ts';
import { type Metric, metricsText } from '../telemetry/metrics.ts';
import type { PublishedHost } from './host.ts';

/**
 * Returns all services and HTTP endpoints of a host: gossip.Gossip, health, reflection, /healthz and /metrics.
 *
 * @param stop called for StopApplication
 */
export function publishedSite(
  host: PublishedHost,
  stop: () => void,
  allowOrigins: readonly string[] = [],
): FetchSite {
  return {
    routes(router) {
      gossipService(router, host, stop);
      healthService(router, [Gossip.typeName, Health.typeName], host.stopping);
      reflectionService(router, [
        file_gossip_gossip,
        file_grpc_health_v1_health,
        file_grpc_reflection_v1_reflection,
      ]);
    },
    pages: {
      isServing: () => !host.stopping.aborted,
      metrics: metricsText(nodeMetrics(host), { node: host.node.name }),
    },
    allowOrigins,
  };
}

/** Returns the handler for all requests to a node. This module is loaded lazily, when the first request arrives. */
export function publishedHandler(
  host: PublishedHost,
  stop: () => void,
  allowOrigins?: readonly string[],
): HttpHandler {
  const site = publishedSite(host, stop, allowOrigins);
  const cors = createCors(site.allowOrigins);
  return createGate({ cors, judge: () => 'unauthenticated' }, nodeHandler(site));
}

/**
 * Registers a node's gossip.Gossip service, as defined by the original Python implementation.
 *
 * @param stop called for StopApplication; the response does not wait for the node to stop
 */
function gossipService(router: ConnectRouter, host: PublishedHost, stop: () => void): void {
  const { node } = host;
  router.service(Gossip, {
    async reset() {
      await host.reset();
      return {};
    },
    async gossip() {
      await host.gossip();
      return {};
    },
    history() {
      const valueEntries = node
        .history()
        .map((value, participations) => ({ participations, value }));
      return { valueEntries };
    },
    currentValue() {
      return { value: node.value() };
    },
    stopApplication() {
      stop();
      return {};
    },
  });
}

/** Returns the metrics of a node. */
export function nodeMetrics({ node, counters }: PublishedHost): Metric[] {
  return [
    {
      name: 'gossip_exchanges_total',
      type: 'counter',
      help: 'Number of exchanges by outcome: initiated (started by this node and completed), answered (started by another node), unreachable (the partner did not read the message), lost (no reply, but the partner may have taken part), refused (invalid message).',
      labels: ['outcome'],
      read: () => Object.entries(counters).map(([outcome, count]) => [{ outcome }, count]),
    },
    {
      name: 'gossip_value',
      type: 'gauge',
      help: 'Current value of the node.',
      read: () => node.value(),
    },
    {
      name: 'gossip_participations',
      type: 'gauge',
      help: 'Number of exchanges that the node has taken part in during the current run.',
      read: () => node.history().length - 1,
    },
  ];
}
