import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { DescMethod, DescService } from '@bufbuild/protobuf';
import { Code, ConnectError } from '@connectrpc/connect';
import { createAsyncIterable } from '@connectrpc/connect/protocol';
import { createGrpcTransport, Http2SessionManager } from '@connectrpc/connect-node';
import { serveRunnerPages } from '../../src/apps/cli/runner/run-assignment-in-pod.ts';
import { withServer } from '../../src/apps/web-ui/server/server.fixture.ts';
import { ServerReflection } from '../../src/base/gen/grpc/reflection/v1/reflection_pb.ts';
import { serveHost } from '../../src/cluster/host/server/serve-host.ts';
import { createProgressTracker } from '../../src/cluster/index.ts';
import { serveMetrics } from '../../src/cluster/kubernetes/operator/monitoring/metrics.ts';
import { withNode } from '../../src/cluster/node-service/served-node.fixture.ts';

const SOURCE = join(import.meta.dirname, '../../src');
const LOOPBACK = '127.0.0.1';
/** Ends a call that hangs, in milliseconds. */
const DEADLINE = 120_000;
/**
 * The timeout that makes a server end a stream that has nothing to say. It must outlast the arrival of the request,
 * because a server refuses a late one before it looks for a handler.
 */
const SILENCE = '5S';

/** Starts each server of the program on a free port, and lists the procedures and paths that it answers. */
export async function listRoutes(): Promise<string[]> {
  const methods = await findMethods();
  const paths = findPaths();
  const routes: string[] = [];
  const ask = async (server: string, port: number, calls: readonly DescMethod[]) => {
    routes.push(...(await listServer(server, port, paths, calls)));
  };

  await withServer({}, (_, { port }) => ask('serve', port, methods));
  await withNode({}, {}, ({ port }) => ask('published-node', port, methods));
  const host = await serveHost({
    host: LOOPBACK,
    port: 0,
    peerPort: 0,
    token: '',
    version: '',
    allowOrigins: [],
    log() {},
  });
  await ask('node', host.port, methods).finally(() => host.stop(0));
  // These two do not speak HTTP/2, so they have no procedures.
  const metrics = { text: async () => '' };
  const operator = await serveMetrics({ host: LOOPBACK, port: 0, metrics, ready: () => null });
  await ask('operator', operator.port, []).finally(operator.close);
  const runner = await serveRunnerPages(createProgressTracker(), 0);
  await ask('runner', runner.port, []).finally(runner.close);
  return routes;
}

/** Lists those of the paths and methods that a server on this machine answers. */
export async function listServer(
  server: string,
  port: number,
  paths: readonly string[],
  methods: readonly DescMethod[],
): Promise<string[]> {
  const baseUrl = `http://${LOOPBACK}:${port}`;
  const routes: string[] = [];
  for (const path of paths) {
    const response = await fetch(baseUrl + path, { signal: AbortSignal.timeout(DEADLINE) });
    await response.arrayBuffer();
    if (response.ok) routes.push(`route ${server} GET ${path}`);
  }
  for (const method of methods) {
    if (await isImplemented(baseUrl, method)) {
      routes.push(`route ${server} ${method.methodKind} /${method.parent.typeName}/${method.name}`);
      if (stops(method)) break;
    }
  }
  return routes;
}

/** Calls a method with an empty message. Reflection would not do: it also lists the methods that have no handler. */
async function isImplemented(baseUrl: string, method: DescMethod): Promise<boolean> {
  const sessionManager = new Http2SessionManager(baseUrl);
  const transport = createGrpcTransport({ baseUrl, sessionManager });
  const done = new AbortController();
  const hangs = AbortSignal.timeout(DEADLINE);
  try {
    // In gRPC, a unary call is a stream of one message.
    const stream = method as Parameters<typeof transport.stream>[0];
    const { message } = await transport.stream(
      stream,
      AbortSignal.any([done.signal, hangs]),
      undefined,
      { 'grpc-timeout': SILENCE },
      createAsyncIterable([{}]),
    );
    await message[Symbol.asyncIterator]().next();
    return true;
  } catch (error) {
    const { code, cause } = ConnectError.from(error);
    // There is no answer. Only a server that stops may close the connection first.
    if (hangs.aborted || (cause !== undefined && !stops(method))) throw error;
    return code !== Code.Unimplemented;
  } finally {
    done.abort();
    sessionManager.abort();
  }
}

/** Returns the methods of all generated services. Those that stop a server are last. */
async function findMethods(): Promise<DescMethod[]> {
  const files = globSync('base/gen/**/*_pb.ts', { cwd: SOURCE });
  const modules = await Promise.all(
    files.map((file) => import(pathToFileURL(join(SOURCE, file)).href)),
  );
  // This service has no proto file of its own.
  const parent = { ...ServerReflection, typeName: 'grpc.reflection.v1alpha.ServerReflection' };
  return modules
    .flatMap((module) => Object.values<DescService>(module))
    .flatMap((one) => (one.kind === 'service' ? one.methods : []))
    .concat(parent.methods.map((method) => ({ ...method, parent })))
    .sort((a, b) => Number(stops(a)) - Number(stops(b)));
}

function stops({ name }: DescMethod): boolean {
  return name.startsWith('Stop');
}

/** Returns every string in the source that looks like a path, since a server cannot be asked for a list. */
function findPaths(): string[] {
  const texts = globSync('**/*.ts', { cwd: SOURCE })
    .filter((file) => !/\.(test|fixture|conformance)\.ts$/.test(file))
    .flatMap(
      (file) =>
        readFileSync(join(SOURCE, file), 'utf8').match(/(?<=')(\/|(\/\w[\w.-]*)+)(?=')/g) ?? [],
    );
  return [...new Set(texts)];
}
