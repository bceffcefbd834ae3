import { Code, ConnectError, type ConnectRouter } from '@connectrpc/connect';
import { setting } from '../../../base/errors/index.ts';
import { ClusterService } from '../../../base/gen/gossip/v1/cluster_pb.ts';
import type { Log } from '../../../base/log.ts';
import { nodeHandler, standardServices } from '../../../server/http/connect/index.ts';
import {
  createGate,
  type HttpHandler,
  type OnePort,
  type Site,
  serveOnePort,
} from '../../../server/http/index.ts';
import { metricsText } from '../../../server/telemetry/metrics.ts';
import type { Credentials } from '../../../server/tls/credentials.ts';
import { MAX_SEALED_BYTES } from '../../../transport/transport.ts';
import { type Access, type AccessSettings, createAccess } from './access.ts';
import { bestService } from './best-service.ts';
import { createCalls, serverMetrics } from './calls.ts';
import { clusterHandlers } from './cluster-service.ts';
import type { Hosts } from './hosts.ts';
import {
  openSimulations,
  type SimulationsOptions,
  simulationService,
} from './simulation-service.ts';
import { readStaticFiles, type StaticFiles } from './static-files.ts';

/** The options of a server. */
export interface ServerOptions
  extends SimulationsOptions,
    Omit<AccessSettings, 'port' | 'allowOrigins'> {
  /** The port to listen on, or 0 to pick a free port. */
  readonly port: number;
  /** The TLS certificate and key. Without them, the server does not use TLS. */
  readonly credentials?: Omit<Credentials, 'ca'>;
  /** The folder with the web UI's static files. */
  readonly page: URL;
  readonly log: Log;
}

/** A running server for the web UI and SimulationService. */
export interface Server {
  readonly port: number;
  /** Whether callers that use no proxy may start and cancel simulations. */
  readonly mayStart: boolean;
  /** Replaces the hosts or node services that the web UI watches. */
  readonly setHosts: Hosts['setTarget'];
  /**
   * Shuts the server down. It aborts streaming calls and running simulations, and lets the other calls finish. All
   * sockets are closed within `deadline` milliseconds.
   */
  stop(deadline: number): Promise<void>;
}

/**
 * Serves the web UI and gossip.v1.SimulationService on one port, over gRPC, gRPC-web and Connect. The same port serves
 * gRPC health checks, gRPC reflection, /healthz and /metrics.
 *
 * @throws GossipError `input` if the server cannot listen on the address
 */
export async function serveSimulations(options: ServerOptions): Promise<Server> {
  const { host, credentials, log } = options;
  const files = await readStaticFiles(options.page);
  const stopping = new AbortController();
  let web: OnePort;
  const access = createAccess({ ...options, port: () => web.port }, files.has);
  const simulations = openSimulations(options, access, stopping.signal);
  const calls = createCalls(log);

  function routes(router: ConnectRouter): void {
    const shared = { interceptors: [calls.interceptor], shutdownSignal: stopping.signal };
    simulationService(router, simulations.handlers, shared);
    bestService(router, simulations.searchHandlers, shared);
    const cluster = clusterHandlers(simulations.hosts, access.needsToken);
    // The gate lets only PutEntry be that large.
    router.service(ClusterService, cluster, { ...shared, readMaxBytes: MAX_SEALED_BYTES });
    standardServices(router, stopping.signal);
  }

  const pages = {
    isServing: () => !stopping.signal.aborted,
    metrics: metricsText(serverMetrics({ calls, jobs: simulations.jobStates })),
  };
  const handler = pageHandler({ routes, pages }, files, access);
  const listening = { host, port: options.port };
  web = await serveOnePort(async () => handler, listening, setting('port'), credentials);
  return {
    port: web.port,
    mayStart: access.mayStart(() => false),
    setHosts: simulations.hosts.setTarget,
    async stop(deadline) {
      stopping.abort(new ConnectError('the server is shutting down', Code.Unavailable));
      await Promise.all([simulations.stop(), web.close(deadline)]);
    },
  };
}

/** The security headers sent with every response. They let browsers load and run content from this server only. */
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

/**
 * Creates the HTTP handler for the web UI's static files and the routes of `site`. Every request first passes the
 * access checks of `createGate`.
 */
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
