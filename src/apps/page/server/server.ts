import { Code, ConnectError, type ConnectRouter } from '@connectrpc/connect';
import {
  file_gossip_v1_simulation,
  SimulationService,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { file_grpc_health_v1_health, Health } from '../../../base/gen/grpc/health/v1/health_pb.ts';
import { file_grpc_reflection_v1_reflection } from '../../../base/gen/grpc/reflection/v1/reflection_pb.ts';
import {
  healthService,
  nodeHandler,
  reflectionService,
} from '../../../cluster/http/connect/index.ts';
import {
  createGate,
  type HttpHandler,
  type Log,
  type OnePort,
  type Site,
  serveOnePort,
} from '../../../cluster/http/index.ts';
import { metricsText } from '../../../cluster/telemetry/metrics.ts';
import type { Credentials } from '../../../cluster/tls/credentials.ts';
import { type Access, createAccess } from './access.ts';
import { createCalls, serverMetrics } from './calls.ts';
import {
  openSimulations,
  type SimulationsOptions,
  simulationService,
} from './simulation-service.ts';
import { readStaticFiles, type StaticFiles } from './static-files.ts';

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
  const handler = pageHandler({ routes, pages }, files, access);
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

/** Security headers of all responses. Browsers load and run only content of this server. */
export const HEADERS: Readonly<Record<string, string>> = {
  'Content-Security-Policy': [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "img-src 'self' blob: data:",
    "connect-src 'self'",
    "worker-src 'self'",
    "font-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; '),
  'X-Content-Type-Options': 'nosniff',
  'Referrer-Policy': 'no-referrer',
  'Cross-Origin-Opener-Policy': 'same-origin',
  'Cross-Origin-Resource-Policy': 'same-origin',
  'Permissions-Policy': 'camera=(), geolocation=(), microphone=(), payment=(), usb=()',
};

/** Serves the page's files and the site on one port. The gate checks each request first. */
function pageHandler(site: Site, files: StaticFiles, access: Access): HttpHandler {
  const call = nodeHandler(site);
  const gate = createGate(access, (request, response, message) => {
    const [path] = (request.url ?? '').split('?', 1);
    if (files.has(path)) return files.answer(path, request, response);
    return call(request, response, message);
  });
  return (request, response) => {
    for (const [name, value] of Object.entries(HEADERS)) response.setHeader(name, value);
    return gate(request, response);
  };
}
