import type { IncomingHttpHeaders } from 'node:http';
import module from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';
import { nameDefaultFile } from '../member/saved/state-file-names.ts';
import { isLoopback } from '../server/address.ts';
import { rejectForeignPage } from '../server/http/gate/names.ts';
import {
  type AdmittedHandler,
  createGate,
  type GateRules,
  type HttpHandler,
  type OnePort,
  serveOnePort,
} from '../server/http/index.ts';
import { isPlainCall } from '../server/http/native-grpc.ts';
import { removePathPrefix } from '../server/http/pages.ts';
import { ANY_ADDRESS } from '../server/listening.ts';
import type { Credentials } from '../server/tls/credentials.ts';
import { EXCHANGE_PATH } from '../transport/http.ts';
import type { SocketBudget } from '../transport/tcp/budget.ts';
import { findCallerHost } from '../transport/tcp/tcp.ts';
import { type Audience, findRole } from './access/roles.ts';
import { rejectManualPeriod } from './clock/period.ts';
import type { NodeController } from './controller/controller.ts';
import { listMessageLimits } from './message-limits.ts';
import { createNodePlatform } from './node-platform.ts';
import { checkStateFile, openNode } from './open-node.ts';
import type { NodeServiceOptions } from './options.ts';
import { type NodeSettings, resolveOptions } from './settings.ts';

/** How long shutdown may take, in milliseconds. This is longer than an exchange may take. */
const STOP_DEADLINE = 8000;
/**
 * Minimum time allowed for sending the last responses during shutdown, in milliseconds. This time is granted even if
 * the shutdown deadline has already passed.
 */
const MIN_DRAIN_MS = 200;

export interface ServeOptions extends NodeServiceOptions {
  readonly port: number;
  /** Whether a node with a period gets a file in the working folder. It must have no `stateFile`. */
  readonly savesByDefault?: boolean;
}

export interface ServedNode {
  readonly controller: NodeController;
  readonly port: number;
  /** 0 if it has none. */
  readonly peerPort: number;
  /**
   * Finishes the current exchange, rejects new exchanges, and closes all sockets. `deadline` is in milliseconds
   * (default: 8 s). Repeated calls wait for the first call to finish.
   */
  stop(deadline?: number): Promise<void>;
  /** Resolves when the node has stopped after a call of StopApplication. */
  readonly stopped: Promise<void>;
}

/**
 * Serves a node on Node's HTTP servers, which add native gRPC to the protocols of the fetch handler. The caller starts
 * its clock.
 *
 * @param host the address of `port`. Default: loopback if the neighbors are all on this machine, else all addresses
 * @param credentials make `port` serve HTTPS. With `ca`, callers need a runner's certificate, and neighbors a host's
 * @throws GossipError `input` if the options are invalid, or if the node cannot listen on a port or address
 */
export async function serveNode(
  { savesByDefault, ...options }: ServeOptions,
  host?: string,
  credentials?: Credentials,
  budget?: SocketBudget,
): Promise<ServedNode> {
  const given = resolveOptions(options);
  const settings = savesByDefault ? addDefaultFile(given) : given;
  rejectManualPeriod(options);
  const { log } = settings;
  const ca = credentials?.ca;
  const platform = createNodePlatform(
    ca === undefined ? undefined : { ...credentials, ca },
    budget,
  );
  const opened = await openNode(settings, platform);
  const address = { host: host ?? findCallerHost(settings), port: options.port };
  const audience = findAudience(address.host, credentials);
  const stopped = Promise.withResolvers<void>();
  let stopping: Promise<void> | null = null;
  let web: OnePort | undefined;

  function stop(deadline = STOP_DEADLINE): Promise<void> {
    stopping ??= shutDown(deadline);
    return stopping;
  }

  const stopApplication = (): void => void stop().then(stopped.resolve, stopped.reject);

  async function shutDown(deadline: number): Promise<void> {
    const end = performance.now() + deadline;
    await Promise.race([
      opened.controller.stop(Math.max(deadline - MIN_DRAIN_MS, 0)),
      sleep(deadline, undefined, { ref: false }),
    ]);
    await opened.listener.close();
    await opened.controller.save();
    opened.medium?.release?.();
    await web!.close(Math.max(end - performance.now(), MIN_DRAIN_MS));
    log('stopped');
  }

  /** The gate makes room by cutting the calls of others, but never an owner's watch. */
  const isOwner = (headers: IncomingHttpHeaders) =>
    settings.period !== undefined &&
    findRole(settings, audience, (name) => headers[name]?.toString()) === 'owner';

  /** Loads the handlers when the first request arrives, because hundreds of nodes may start at once. */
  async function load(): Promise<HttpHandler> {
    const { recordRoutes, withDirectCalls } = await import('../server/http/direct/index.ts');
    const { routeSteps } = await import('./steps/routes.ts');
    const { createCors } = await import('../server/http/connect/cors.ts');
    // Node writes its cache only at an orderly exit, and nodes are often killed.
    module.flushCompileCache?.();
    const { allowOrigins = [], pathPrefix } = settings;
    let connect: Promise<AdmittedHandler> | undefined;
    const callConnect: AdmittedHandler = async (...call) => {
      connect ??= loadConnect();
      return (await connect)(...call);
    };
    const rules: GateRules = {
      cors: createCors(allowOrigins),
      certified: ca !== undefined,
      methods: { '/gossip.v1.StepService/TakeSteps': 'stream' },
      peerPath: EXCHANGE_PATH,
      limits: listMessageLimits(settings),
      judge: ({ headers }) =>
        rejectForeignPage(headers, { host: address.host, credentials, allowOrigins }) ??
        (isOwner(headers) ? 'authenticated' : 'unauthenticated'),
    };
    const steps = recordRoutes((router) => routeSteps(router, opened, stopApplication, audience));
    const takeSteps = withDirectCalls(steps, callConnect);
    const gate = createGate(rules, (request, response, message) =>
      (isPlainCall(request, message) ? takeSteps : callConnect)(request, response, message),
    );
    return (request, response) => {
      request.url = removePathPrefix(request.url ?? '', pathPrefix);
      return gate(request, response);
    };
  }

  /** Most nodes get only the plain calls of a runner, and the other routes would take more memory than all else. */
  async function loadConnect(): Promise<AdmittedHandler> {
    const { createNodeSite } = await import('./site.ts');
    const { nodeHandler } = await import('../server/http/connect/index.ts');
    module.flushCompileCache?.();
    // Compressing a large value takes several times as long as all the rest of its call.
    const options = { compressMinBytes: Infinity };
    return nodeHandler(createNodeSite(opened, stopApplication, audience), options);
  }

  try {
    web = await serveOnePort(load, address, settings.nameOption('port'), credentials);
    await checkStateFile(opened);
  } catch (error) {
    await Promise.all([opened.listener.close(), web?.close(0)]);
    throw error;
  }
  const ports = { port: web.port, peerPort: opened.listener.port ?? 0 };
  log('listening', {
    host: address.host ?? ANY_ADDRESS,
    peerHost: opened.listener.host,
    ...ports,
    algorithm: opened.settings.algorithm,
    ...(settings.join ? { join: settings.join } : { neighbors: settings.neighbors.length }),
    seed: opened.controller.node.seed,
    period: settings.period,
    stateFile: settings.stateFile,
  });
  return { controller: opened.controller, ...ports, stop, stopped: stopped.promise };
}

function addDefaultFile(settings: NodeSettings): NodeSettings {
  if (settings.period === undefined) return settings;
  return { ...settings, stateFile: nameDefaultFile(settings.name), isStateFileDefault: true };
}

function findAudience(host = '', credentials?: Credentials): Audience {
  if (credentials?.ca !== undefined) return 'certified';
  return isLoopback(host) ? 'loopback' : 'anyone';
}
