import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  type ApiReply,
  json,
  kubeConfig,
  status,
  withApiServer,
} from '../../../kubernetes/api/api-server.fixture.ts';
import { createObjectNames, LABELS } from '../../../kubernetes/operator/names.ts';
import { gossip, inFolder, type Said } from '../command.fixture.ts';

const SIMULATION = { name: 'villages', uid: 'uid-1' };

/** Creates a pod of the Simulation, or with another uid, of an earlier one. `name` begins with the component. */
function pod(name: string, { graph = 0, index = 0, phase = 'Succeeded', uid = 'uid-1' } = {}) {
  const [component] = name.split('-');
  const names = createObjectNames({ ...SIMULATION, uid }, graph);
  return {
    metadata: {
      name,
      labels: {
        [LABELS.component]: component,
        [LABELS.graph]: String(graph),
        'batch.kubernetes.io/job-name': component === 'runner' ? names.runner : names.hosts,
      },
      annotations: { 'batch.kubernetes.io/job-completion-index': String(index) },
      creationTimestamp: '2026-01-02T03:04:05Z',
    },
    status: { phase },
  };
}

/** Formats a log as the API server sends it: with times, and in pieces. */
const log =
  (...lines: string[]): ApiReply =>
  (response) => {
    for (const [second, line] of lines.entries())
      response.write(`2026-01-02T03:04:0${second}.123456789Z ${line}`);
    response.end();
  };

interface Cluster {
  readonly pods: readonly object[];
  readonly state?: object | null;
  readonly logs?: Readonly<Record<string, ApiReply | ApiReply[]>>;
  /** Called at each request for the Simulation. */
  readonly onPoll?: (polls: number) => Partial<Cluster>;
}

/** Runs the command with a cluster in this state. Returns its output and the requested logs. */
async function logs(cluster: Cluster, ...flags: string[]): Promise<Said & { asked: string[] }> {
  let now = cluster;
  let polls = 0;
  const given = new Map<string, number>();
  const answer = (path: string): ApiReply => {
    const [, name] = /\/pods\/([^/]+)\/log$/.exec(path) ?? [];
    if (name !== undefined) {
      const found = [now.logs?.[name] ?? log('nothing\n')].flat();
      const times = given.get(name) ?? 0;
      given.set(name, times + 1);
      return found[Math.min(times, found.length - 1)];
    }
    if (path.endsWith('/pods')) return json({ items: now.pods });
    now = { ...now, ...cluster.onPoll?.(++polls) };
    const { state = { state: 'Running' } } = now;
    if (state === null) return status(404, 'NotFound');
    const spec = { graphSelector: {} };
    return json({ metadata: { ...SIMULATION, namespace: 'home' }, spec, status: state });
  };
  let said: (Said & { asked: string[] }) | null = null;
  await withApiServer(
    ({ path }) => answer(path),
    async ({ server }, asked) =>
      inFolder({ config: kubeConfig(server) }, async (folder) => {
        const { KUBECONFIG } = process.env;
        process.env.KUBECONFIG = join(folder, 'config');
        try {
          const printed = await gossip('logs', 'villages', ...flags);
          const read = asked.filter(({ path }) => path.endsWith('/log'));
          const queries = read.map(({ path, query }) => `${path.split('/').at(-2)} ${query}`);
          said = { ...printed, asked: queries };
        } finally {
          if (KUBECONFIG === undefined) delete process.env.KUBECONFIG;
          else process.env.KUBECONFIG = KUBECONFIG;
        }
      }),
  );
  return said!;
}

test('prints the log of a single runner unchanged, including an incomplete last line', async () => {
  const pods = [pod('runner-a')];
  const { stdout, stderr, code, asked } = await logs({
    pods,
    logs: { 'runner-a': log('{"message":"one"}\n', 'two\n', 'three') },
  });
  assert.equal([stdout, stderr, code], ['{"message":"one"}\ntwo\nthree\n', '', 0]);
  assert.equal(asked, ['runner-a container=runner&timestamps=true']);
});

test('prints several logs by graph and index, each line with its pod, but none of an earlier Simulation', async () => {
  const pods = [
    pod('worker-b', { index: 10 }),
    pod('worker-c', { graph: 1 }),
    pod('worker-a', { index: 9, phase: 'Failed' }),
    pod('worker-old', { uid: 'uid-0' }),
  ];
  const { stdout, code } = await logs({ pods, logs: { 'worker-a': log('x\n', 'y\n') } });
  assert.is(code, 0);
  assert.equal(stdout.split('\n'), [
    '[worker-a] x',
    '[worker-a] y',
    '[worker-b] nothing',
    '[worker-c] nothing',
    '',
  ]);
});

test('prints the other logs if one cannot be read, and exits with 1', async () => {
  const pods = [pod('runner-a'), pod('runner-b', { phase: 'Pending' }), pod('runner-c')];
  const said = await logs({ pods, logs: { 'runner-a': status(404, 'NotFound') } });
  assert.equal([said.stdout, said.code], ['[runner-c] nothing\n', 1]);
  assert.match(said.stderr, /cannot get pods\/log "runner-a"/);
  assert.match(said.stderr, /runner-b has not started yet/);
});

test('escapes control characters in logs', async () => {
  const { stdout } = await logs({
    pods: [pod('runner-a')],
    logs: { 'runner-a': log('\u001b[2Ja\tb\n') },
  });
  assert.is(stdout, '\\u001b[2Ja\tb\n');
});

test('--follow continues interrupted logs and includes later pods until the Simulation finishes', async () => {
  const first = pod('runner-a', { phase: 'Running' });
  const said = await logs(
    {
      pods: [first],
      logs: { 'runner-a': [log('1\n', '2\n'), log('1\n', '2\n', '3\n')] },
      onPoll: (polls) =>
        polls < 2
          ? {}
          : {
              pods: [pod('runner-a'), pod('runner-b', { graph: 1 })],
              state: { state: 'Complete' },
            },
    },
    '--follow',
  );
  assert.is(said.code, 0, said.stderr);
  assert.equal(said.stdout.split('\n').slice(0, 2), ['1', '2']);
  assert.equal(said.stdout.split('\n').slice(2).sort(), ['', '[runner-a] 3', '[runner-b] nothing']);
  assert.match(said.asked[1], /follow=true&sinceTime=2026-01-02T03%3A04%3A01.123456789Z/);
});

for (const [what, state, flags, expected, code] of [
  ['a missing Simulation', null, [], /there is no Simulation villages in the namespace home/, 2],
  [
    'a Simulation without pods',
    { state: 'Queued', progress: 'waiting' },
    [],
    /it is Queued \(waiting\)/,
    1,
  ],
  ['deleted pods', { state: 'Complete' }, [], /is complete; its pods were deleted/, 1],
  [
    'a failure with deleted pods',
    { state: 'Failed', results: 's3://simulations/villages-1' },
    [],
    /copies in s3:\/\/simulations\/villages-1\/_gossip\/_logs/,
    1,
  ],
  ['deleted pods with --follow', { state: 'Complete' }, ['--follow'], /its pods were deleted/, 1],
  ['deleted hosts', { state: 'Complete' }, ['--hosts'], /has no hosts at the moment/, 1],
] as const) {
  test(`reports ${what}`, async () => {
    const said = await logs({ pods: [], state }, ...flags);
    assert.match(said.stderr, expected);
    assert.equal([said.stdout, said.code], ['', code]);
  });
}

test.run();
