// node e2e/package/bundle/servers.ts PROGRAM RESULTS: starts all servers of the program in a folder concurrently, and prints
// the responses of their endpoints.

import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { accepted } from '../../../src/kubernetes/runner-pod/assignment.fixture.ts';
import { NODE } from '../../../src/node/served-node.fixture.ts';
import { PROTOCOLS, startReceiver } from '../../../src/server/telemetry/receiver.fixture.ts';
import { SERVED, startApiServer } from './api-server.ts';
import { pageAt, pageFiles, servicesAt, waitFor } from './ask.ts';

interface Server {
  readonly args: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  readonly paths: readonly string[];
  /** Whether the server also supports gRPC. */
  readonly calls?: true;
}

const [, , program, results] = process.argv;
const gossip = join(program, 'bin/gossip.js');
const files = mkdtempSync(join(tmpdir(), 'gossip-served-'));
const KUBECONFIG = join(files, 'kubeconfig');
const assignment = join(files, 'assignment.json');
const api = await startApiServer();
writeFileSync(KUBECONFIG, api.config);
const play = { on: 'memory', workers: 1 };
writeFileSync(assignment, JSON.stringify({ ...(await accepted()), results, play }));
/**
 * A port below the range that the system uses for connections, and different for each process, so that it stays free.
 */
const FIRST_PORT = 10_000 + ((process.pid * 10) % 20_000);
const here = ['--host', '127.0.0.1', '--peer-port', '0'];
const SERVERS: Readonly<Record<string, Server>> = {
  operator: {
    args: ['operator', '--image', 'gossip:dev', '--namespaces', 'lab'],
    environment: { KUBECONFIG },
    paths: ['/metrics', '/healthz', '/readyz'],
  },
  runner: {
    args: ['runner', '--assignment', assignment],
    environment: {
      KUBECONFIG,
      GOSSIP_TERMINATION_LOG: join(files, 'termination-log'),
      OTEL_EXPORTER_OTLP_ENDPOINT: api.url,
    },
    paths: ['/metrics', '/healthz', '/progress'],
  },
  page: {
    args: ['serve', '--results', results],
    paths: ['/metrics', '/healthz', '/', ...pageFiles()],
    calls: true,
  },
  host: { args: ['host', ...here], paths: ['/metrics', '/healthz'], calls: true },
  'published node': {
    args: ['node', ...here],
    environment: NODE,
    paths: ['/metrics', '/healthz'],
    calls: true,
  },
};

const children: ChildProcess[] = [];
try {
  const urls = await Promise.all(Object.entries(SERVERS).map(start));
  const said = await Promise.all(
    Object.values(SERVERS).map(async ({ paths, calls }, index) => {
      const pages = paths.map((path) => pageAt(urls[index], path));
      if (calls) pages.push(servicesAt(urls[index]));
      return Promise.all(pages);
    }),
  );
  for (const [index, name] of Object.keys(SERVERS).entries())
    console.log([`== gossip ${SERVERS[name].args[0]}: ${name}`, ...said[index]].join('\n'));
  const host = new URL(urls[Object.keys(SERVERS).indexOf('host')]).host;
  await use(
    'runner',
    'examples/karate.yaml',
    '--hosts',
    host,
    '--seed',
    '1',
    '--repetitions',
    '2',
    '--results',
    results,
  );
  await use('inspect', host);
  process.env.KUBECONFIG = KUBECONFIG;
  await use('logs', SERVED, '--namespace', 'lab');
  const runner = children[Object.keys(SERVERS).indexOf('runner')];
  const ended = once(runner, 'exit');
  api.giveGraphs();
  console.log(`the runner exited with ${(await ended)[0]}, and traced ${api.spans}`);
  // Each protocol has its own exporter, which is loaded on demand.
  for (const protocol of PROTOCOLS) {
    const { port, received, close } = await startReceiver({ protocol });
    const env = {
      ...process.env,
      ...SERVERS.runner.environment,
      OTEL_EXPORTER_OTLP_ENDPOINT: `http://127.0.0.1:${port}`,
      OTEL_EXPORTER_OTLP_PROTOCOL: protocol,
      OTEL_EXPORTER_OTLP_TIMEOUT: '60000',
      no_grpc_proxy: '127.0.0.1',
    };
    const args = [gossip, ...SERVERS.runner.args, '--port', `${FIRST_PORT + 9}`];
    await promisify(execFile)(process.execPath, args, { env }).finally(close);
    if (received.length === 0) throw new Error(`the runner sent no traces by ${protocol}`);
  }
} finally {
  for (const child of children) child.kill('SIGKILL');
  api.close();
  rmSync(files, { recursive: true });
}

/** Starts a server, and returns its URL when it is healthy and, if it has such a check, ready. */
async function start([name, { args, environment, paths }]: [string, Server]): Promise<string> {
  const port = FIRST_PORT + Object.keys(SERVERS).indexOf(name);
  const child = spawn(process.execPath, [gossip, ...args, '--port', `${port}`], {
    env: { ...process.env, ...environment },
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  children[Object.keys(SERVERS).indexOf(name)] = child;
  const url = `http://127.0.0.1:${port}`;
  const left = once(child, 'exit').then(([code]) => {
    throw new Error(`${name} left with ${code}`);
  });
  left.catch(() => {});
  const probes = ['/healthz', ...paths.filter((path) => path === '/readyz')];
  await Promise.race([Promise.all(probes.map((path) => waitFor(url + path))), left]);
  return url;
}

/** Runs a command to its end, and returns its output without ports and times. */
async function use(...args: string[]): Promise<void> {
  const { stdout } = await promisify(execFile)(process.execPath, [gossip, ...args]);
  console.log(`== gossip ${args[0]}\n${stdout.replaceAll(/\b\d{5,}\b/g, 'N')}`);
}
