import { Code, ConnectError, type ConnectRouter } from '@connectrpc/connect';
import {
  file_gossip_v1_simulation,
  SimulationService,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { file_grpc_health_v1_health, Health } from '../../../base/gen/grpc/health/v1/health_pb.ts';
import { file_grpc_reflection_v1_reflection } from '../../../base/gen/grpc/reflection/v1/reflection_pb.ts';
import { healthService, reflectionService } from '../../../cluster/http/connect/index.ts';
import { type Log, type OnePort, serveOnePort } from '../../../cluster/http/index.ts';
import { metricsText } from '../../../cluster/telemetry/metrics/index.ts';
import type { Credentials } from '../../../cluster/tls/index.ts';
import { createAccess } from './access.ts';
import { createCalls } from './calls.ts';
import { pageHandler } from './handler.ts';
import { serverMetrics } from './metrics.ts';
import { simulationService } from './simulation-service.ts';
import { openSimulations, type SimulationsOptions } from './simulations.ts';
import { readStaticFiles } from './static-files.ts';

/** The options of a server. */
export interface ServerOptions extends SimulationsOptions {
  /** The address to listen on. */
  readonly host: string;
  /** 0: a free one. */
  readonly port: number;
  /** The certificate and key for TLS; absent: the server does not use TLS. */
  readonly credentials?: Omit<Credentials, 'ca'>;
  /** The public URLs of this server behind a proxy. */
  readonly publicUrls: readonly URL[];
  /** The token for starting and canceling; null: both are allowed on the loopback address only, without a token. */
  readonly token: string | null;
  /** The folder of the page's files. */
  readonly page: URL;
  readonly log: Log;
}

/** A running server of simulations. */
export interface Server {
  readonly port: number;
  /** Whether callers may start and cancel simulations. */
  readonly mayStart: boolean;
  /**
   * Stops streams and running simulations, completes other calls, and closes all sockets within `deadline`
   * milliseconds.
   */
  stop(deadline: number): Promise<void>;
}

/**
 * Serves the page and gossip.v1.SimulationService on one port: gRPC, gRPC-web and Connect, with health, reflection,
 * /healthz and /metrics.
 *
 * @throws GossipError `input` if the server cannot listen on the address
 */
export async function serveSimulations(options: ServerOptions): Promise<Server> {
  const { host, publicUrls, token, credentials, log } = options;
  const files = await readStaticFiles(options.page);
  const stopping = new AbortController();
  let web: OnePort;
  const access = createAccess({ host, port: () => web.port, publicUrls, token });
  const simulations = openSimulations(options, access, stopping.signal);
  const calls = createCalls(log);

  function routes(router: ConnectRouter): void {
    simulationService(router, simulations.handlers, {
      interceptors: [calls.interceptor],
      shutdownSignal: stopping.signal,
    });
    healthService(router, [SimulationService.typeName, Health.typeName], stopping.signal);
    reflectionService(router, [
      file_gossip_v1_simulation,
      file_grpc_health_v1_health,
      file_grpc_reflection_v1_reflection,
    ]);
  }

  const pages = {
    isServing: () => !stopping.signal.aborted,
    metrics: metricsText(serverMetrics({ calls, jobs: simulations.jobStates })),
  };
  const handler = pageHandler({ routes, pages, allowOrigins: [] }, files, access);
  const listening = { host, port: options.port };
  web = await serveOnePort(async () => handler, listening, '--port', credentials);
  return {
    port: web.port,
    mayStart: access.mayStart,
    async stop(deadline) {
      stopping.abort(new ConnectError('the server is shutting down', Code.Unavailable));
      await Promise.all([simulations.stop(), web.close(deadline)]);
    },
  };
}
