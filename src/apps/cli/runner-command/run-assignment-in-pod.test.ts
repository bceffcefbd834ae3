import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parse } from 'yaml';
import { needs } from '../../../base/needs.fixture.ts';
import { slow } from '../../../base/slow.fixture.ts';
import {
  accepted,
  comparable,
  GRAPHS,
  NAMESPACE,
  runAtOnce,
} from '../../../kubernetes/runner-pod/assignment.fixture.ts';
import type { RunnerProgress } from '../../../kubernetes/runner-pod/progress.ts';
import { freePort } from '../../../server/free-port.fixture.ts';
import { withCollector } from '../../../server/telemetry/collector.fixture.ts';
import { timedTest } from '../../../server/within.fixture.ts';
import { floodModule } from '../../../simulator/programs/programs.fixture.ts';
import {
  commandLine,
  filesBelow,
  gossip,
  gossipWith,
  inFolder,
  type Said,
} from '../command.fixture.ts';
import { terminationMessage } from './pod-report.ts';

/** A pod with an assignment, and an API server with the Graphs. */
interface Pod {
  readonly results: string;
  /** The port of /progress, /metrics and /healthz. */
  readonly port: number;
  readonly args: string[];
  readonly environment: Record<string, string>;
  message(): Record<string, unknown>;
}

interface PodSettings {
  readonly play?: object;
  readonly assignment?: string;
  readonly graph?: (name: string) => Promise<object | null>;
  /** Where to store results. Default: a folder. */
  readonly storage?: string;
}

const GRAPH_PATH = new RegExp(`^/apis/gossip\\.io/v1/namespaces/${NAMESPACE}/graphs/(\\w+)$`);

async function withPod(
  {
    play = { on: 'memory', workers: 1 },
    assignment,
    graph = async (name) => parse(GRAPHS[name]),
    storage,
  }: PodSettings,
  use: (pod: Pod) => Promise<void>,
): Promise<void> {
  const server = createServer(async (request, response) => {
    const [, name = ''] = GRAPH_PATH.exec(request.url ?? '') ?? [];
    const found = await graph(name);
    const status = { kind: 'Status', apiVersion: 'v1', status: 'Failure', code: 404 };
    const details = { reason: 'NotFound', message: `graphs.gossip.io "${name}" not found` };
    response.writeHead(found === null ? 404 : 200, { 'Content-Type': 'application/json' });
    response.end(JSON.stringify(found ?? { ...status, ...details }));
  });
  const api = await listen(server);
  try {
    await inFolder({}, async (folder) => {
      const results = join(folder, 'results');
      const file = join(folder, 'assignment.json');
      const log = join(folder, 'termination-log');
      const whole = { ...(await accepted()), results: storage ?? results, play };
      writeFileSync(file, assignment ?? JSON.stringify(whole));
      writeFileSync(join(folder, 'kubeconfig'), kubeconfigOf(api));
      const port = await freePort();
      await use({
        results,
        port,
        args: ['runner', '--assignment', file, '--port', String(port), '--insecure'],
        environment: {
          KUBECONFIG: join(folder, 'kubeconfig'),
          GOSSIP_TERMINATION_LOG: log,
          GOSSIP_TOKEN: 'secret',
        },
        message: () => JSON.parse(readFileSync(log, 'utf8')),
      });
    });
  } finally {
    server.closeAllConnections();
    server.close();
  }
}

async function listen(server: Server): Promise<number> {
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}

function kubeconfigOf(port: number): string {
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'test',
    clusters: [{ name: 'test', cluster: { server: `http://127.0.0.1:${port}` } }],
    users: [{ name: 'test', user: { token: 'of the account' } }],
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
  });
}

const run = ({ args, environment }: Pod) => gossipWith(environment, ...args);

/** Parses the lines of a log, each of which must be JSON. */
function logged({ stderr }: Said): Record<string, unknown>[] {
  return stderr
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
}

timedTest(
  'a worker stores its runs, logs, and leaves a termination message, but prints no table',
  () =>
    withPod({}, async (pod) => {
      const said = await run(pod);
      assert.is(said.code, 0, said.stderr);
      assert.is(said.stdout, '');
      const expected = await runAtOnce();
      assert.equal(comparable(pod.results), expected);
      const [folder] = Object.keys(expected)[0].split('/');
      assert.equal(pod.message(), { folder, runs: 20 });
      const { message, runs } = logged(said).at(-1)!;
      assert.equal([message, runs], ['finished', 20]);
    }),
);

timedTest('a worker sends its spans if the environment configures tracing', async () => {
  const spans = await withCollector(() =>
    withPod({}, async (pod) => assert.is((await run(pod)).code, 0)),
  );
  assert.equal(
    spans.map(({ service, name }) => `${service}: ${name}`),
    ['measuring', 'playing', 'storing'].map((name) => `gossip-runner: ${name}`),
  );
});

timedTest('serves the progress of a runner in every phase', async () => {
  const asked = Promise.withResolvers<void>();
  const go = Promise.withResolvers<void>();
  const graph = async (name: string) => {
    asked.resolve();
    await go.promise;
    return parse(GRAPHS[name]);
  };
  await withPod({ graph }, async (pod) => {
    const said = run(pod);
    await Promise.race([asked.promise, said]);
    const page = async (path: string) => {
      const response = await fetch(`http://127.0.0.1:${pod.port}${path}`);
      return `${response.status} ${await response.text()}`;
    };
    assert.is(
      await page('/progress'),
      '200 {"phase":"measuring","hostsReady":0,"hosts":0,"runsDone":0,"runs":0,"runsKnown":0,"folder":null}\n',
    );
    assert.is(await page('/healthz'), '200 serving\n');
    assert.match(await page('/other'), /^404/);
    const metrics = await page('/metrics');
    for (const line of [
      'gossip_runner_phase{phase="measuring"} 1',
      'gossip_runner_phase{phase="playing"} 0',
      'gossip_runner_runs_done 0',
      'gossip_runner_hosts_ready 0',
    ]) {
      assert.ok(metrics.includes(`\n${line}\n`), `${line} in ${metrics}`);
    }
    assert.match(metrics, /^gossip_runner_phase_seconds\{phase="measuring"\} [\d.e-]+$/m);
    assert.match(metrics, /^process_resident_memory_bytes \d+$/m);
    go.resolve();
    assert.is((await said).code, 0);
  });
});

timedTest('exits with 2 for a changed or missing graph and for an invalid assignment', async () => {
  const edited = async (name: string) => {
    const graph = parse(GRAPHS[name]);
    graph.spec.graphProperties = { edited: 'yes' };
    return graph;
  };
  const cases: [PodSettings, RegExp][] = [
    [{ graph: edited }, /^Graph lab\/\w+ was edited after the Simulation was accepted/],
    [{ graph: async () => null }, /^the Graph \w+ no longer exists in the namespace lab$/],
    [
      { assignment: '{"simulation": {}}' },
      /assignment\.json is not an assignment: simulation\.name/,
    ],
    [{ assignment: 'no' }, /assignment\.json is not an assignment/],
    [
      {
        play: {
          on: 'hosts',
          graph: 5,
          hosts: 1,
          nodesPerHost: 99,
          job: 'j',
          service: 's',
          startDeadlineSeconds: 1,
        },
      },
      /no graph 5/,
    ],
  ];
  for (const [settings, why] of cases) {
    await withPod(settings, async (pod) => {
      const said = await run(pod);
      assert.is(said.code, 2, said.stderr);
      const { error, code } = pod.message();
      assert.is(code, 'input');
      assert.match(String(error), why);
      assert.is(logged(said).at(-1)!.message, error);
      assert.equal(comparable(pod.results), {});
    });
  }
});

timedTest('exits with 1 and names the hosts that do not answer', () => {
  const hosts = { on: 'hosts', graph: 0, hosts: 4, nodesPerHost: 4, startDeadlineSeconds: 1 };
  return withPod({ play: { ...hosts, job: 'none-g0', service: 'none' } }, async (pod) => {
    const said = await run(pod);
    assert.is(said.code, 1, said.stderr);
    const { error, code } = pod.message();
    assert.is(code, 'failed');
    assert.match(String(error), /^4 of 4 hosts did not answer: none-g0-0, none-g0-1, none-g0-2/);
  });
});

timedTest('a failed pod stores its log beside the results, which readers of results ignore', () => {
  const hosts = { on: 'hosts', graph: 0, hosts: 4, nodesPerHost: 4, startDeadlineSeconds: 1 };
  return withPod({ play: { ...hosts, job: 'none-g0', service: 'none' } }, async (pod) => {
    Object.assign(pod.environment, { GOSSIP_POD: 'runner-x7' });
    const { code, stderr } = await run(pod);
    assert.is(code, 1, stderr);
    const stored = Object.entries(filesBelow(pod.results));
    const logs = stored.filter(([path]) => path.includes('/_logs/'));
    const [[path, text]] = logs;
    assert.match(path, /^sim-[0-9a-f]{8}\/_gossip\/_logs\/runner-x7\.log$/);
    assert.is(text, stderr);
    const table = await gossip('results', pod.results);
    assert.is(table.code, 0, table.stderr);
    const archive = join(pod.results, '..', 'all.tar.gz');
    const packed = await gossip('results', 'export', pod.results, '--output', archive);
    assert.is(packed.code, 0, packed.stderr);
    const copy = join(pod.results, '..', 'copy');
    await gossip('results', 'import', archive, '--results', copy);
    assert.is(Object.keys(filesBelow(copy)).length, stored.length - logs.length);
  });
});

timedTest('a pod exits with 143 and a termination message after SIGTERM', async () => {
  const asked = Promise.withResolvers<void>();
  const graph = async () => {
    asked.resolve();
    return new Promise<null>(() => {});
  };
  await withPod({ graph }, async (pod) => {
    const said = run(pod);
    await Promise.race([asked.promise, said]);
    process.emit('SIGTERM', 'SIGTERM');
    assert.is((await said).code, 143);
    const error = 'stopped by SIGTERM: 0 of 0 runs are finished and stored';
    assert.equal(pod.message(), { error, code: 'failed' });
  });
});

slow(test)('a pod reports an unreachable storage, and exits after SIGTERM', () =>
  withPod({ storage: 's3://results' }, async (pod) => {
    const minio = { MINIO_ENDPOINT: '127.0.0.1:1', MINIO_USER: 'u', MINIO_PASSWORD: 'p' };
    const [program, args] = commandLine(...pod.args);
    const env = { ...process.env, ...pod.environment, ...minio };
    const child = spawn(program, args, { env, stdio: 'ignore' });
    const ended = once(child, 'close');
    const problem = async () => {
      const answer = await fetch(`http://127.0.0.1:${pod.port}/progress`).catch(() => null);
      return answer && ((await answer.json()) as Partial<RunnerProgress>).trouble;
    };
    let said = await problem();
    while (!said && child.exitCode === null) {
      await sleep(50);
      said = await problem();
    }
    child.kill('SIGTERM');
    assert.equal(await ended, [143, null]);
    assert.match(said?.message ?? '', /127\.0\.0\.1:1 does not answer .*MINIO_ENDPOINT/);
    // This reason tells the operator that the Secret of the storage is wrong.
    assert.is(said?.reason, 'StorageSettings');
    assert.match(String(pod.message().error), /^stopped by SIGTERM: 0 of /);
  }),
);

test('rejects flags that an assignment already defines', async () => {
  for (const more of [['graph.yaml'], ['--seed', '3'], ['--hosts', 'a:1'], ['--results', 'x']]) {
    const { code, stderr } = await gossip('runner', '--assignment', 'a.json', ...more);
    assert.is(code, 2);
    assert.match(stderr, new RegExp(`^gossip: ${more[0]} cannot be combined with --assignment`));
  }
});

test('a termination message is JSON within the size limit of Kubernetes', () => {
  const short = { error: 'no host', code: 'failed' } as const;
  assert.is(terminationMessage(short), '{"error":"no host","code":"failed"}');
  for (const text of ['x', 'ü', '\n', '😀', '"']) {
    const message = terminationMessage({ ...short, error: text.repeat(9000) });
    const bytes = Buffer.byteLength(message);
    assert.ok(bytes <= 4096 && bytes > 3000, String(bytes));
    const { error, code } = JSON.parse(message);
    assert.is(code, 'failed');
    assert.match(error, new RegExp(`^(${text})+\\ufffd?…$`));
  }
});

needs(test, 'Node 24')('a worker runs a module of its image only if the hash matches', async () => {
  const bytes = await floodModule();
  const sha256 = createHash('sha256').update(bytes).digest('hex');
  await inFolder({}, async (image) => {
    const results = join(image, 'results');
    const runWith = async (moduleSha256: string, folder = image) => {
      const spec = { nodes: 4, protocol: 'mine', items: 1, repetitions: 2, seed: 1 };
      const play = { on: 'memory', workers: 1 };
      const assignment = JSON.stringify({
        ...(await accepted()),
        spec,
        play,
        results,
        moduleSha256,
      });
      let said!: Said;
      await withPod({ assignment }, async (pod) => {
        said = await run({ ...pod, args: [...pod.args, '--jobs', '1', '--protocols', folder] });
      });
      return said;
    };
    writeFileSync(join(image, 'mine.wasm'), bytes);
    const other = await runWith('a'.repeat(64));
    assert.match(other.stderr, `mine.wasm was not run: its SHA-256 is ${sha256}`);
    const missing = await runWith(sha256, join(image, 'missing'));
    assert.match(missing.stderr, "into the folder /programs of the pods' image");
    assert.equal([other.code, missing.code, filesBelow(results)], [2, 2, {}]);
    const said = await runWith(sha256);
    assert.equal([said.code, logged(said).at(-1)!.runs], [0, 2], said.stderr);
  });
});

test.run();
