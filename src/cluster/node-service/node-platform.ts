import { openStrategies } from '../../simulation/plugins/index.ts';
import { metricsText } from '../telemetry/metrics.ts';
import type { Platform } from './open-node.ts';
import { createTcpTransport } from './tcp.ts';

/** The platform of Node and Deno: TCP, folders of strategies, and metrics. */
export const NODE_PLATFORM: Platform = {
  createTransport: createTcpTransport,
  openStrategies: ({ strategyDirectory }) =>
    openStrategies(strategyDirectory ? [strategyDirectory] : []),
  formatMetrics: metricsText,
};
