import { file_gossip_gossip, Gossip } from '../../../base/gen/gossip/gossip_pb.ts';
import { file_grpc_health_v1_health, Health } from '../../../base/gen/grpc/health/v1/health_pb.ts';
import { file_grpc_reflection_v1_reflection } from '../../../base/gen/grpc/reflection/v1/reflection_pb.ts';
import { healthService, reflectionService } from '../../http/connect/index.ts';
import type { Site } from '../../http/index.ts';
import { metricsText } from '../../telemetry/metrics/index.ts';
import { gossipService } from './gossip-service.ts';
import type { PublishedHost } from './host.ts';
import { nodeMetrics } from './metrics.ts';

/**
 * Returns all services and pages of a host: gossip.Gossip, health, reflection, /healthz and /metrics.
 *
 * @param stop called for StopApplication
 */
export function publishedSite(
  host: PublishedHost,
  stop: () => void,
  allowOrigins: readonly string[] = [],
): Site {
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
