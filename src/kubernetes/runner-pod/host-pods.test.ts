import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { inFolder } from '../../apps/cli/command.fixture.ts';
import { GossipError } from '../../base/errors/errors.ts';
import { ring } from '../../graph/generators/index.ts';
import { createRemoteHosts } from '../../hosts/executor/remote-host.ts';
import { timedTest } from '../../server/within.fixture.ts';
import type { HostConfiguration } from '../../simulator/model/configuration.ts';
import { csvRecords } from '../../simulator/results/index.ts';
import { accepted, comparable, dependencies, NAMESPACE, runAtOnce } from './assignment.fixture.ts';
import { hostNames } from './dns.ts';
import { executeAssignment } from './execute-assignment.ts';
import { type TestPods, withHostPods } from './host-pods.fixture.ts';
import { type ExpectedHosts, openHostPods } from './host-pods.ts';
import { createProgressTracker } from './progress.ts';

const PARTS = '0 1\n2 3\n3 4\n4 5\n5 2\n6 7\n';
const NEVER = new AbortController().signal;

function hostsOf({ port, lookup }: TestPods, more: Partial<ExpectedHosts> = {}): ExpectedHosts {
  const names = ['a-0.s.', 'a-1.s.', 'a-2.s.'];
  return { names, port, token: 'secret', deadline: 120_000, lookup, onReady() {}, ...more };
}

async function hostFor(cluster: TestPods, name: string, more = {}): Promise<string> {
  const address = await cluster.start(more);
  cluster.records.set(name, address);
  return address;
}

async function failure(promise: Promise<unknown>): Promise<GossipError> {
  const error = await promise.catch((error: unknown) => error);
  assert.instance(error, GossipError);
  return error as GossipError;
}

timedTest('waits for hosts that start late, and does not look up a resolved name again', () =>
  withHostPods(async (cluster) => {
    const counts: number[] = [];
    const hosts = hostsOf(cluster, {
      onReady: (ready) => counts.push(ready),
      addressLifetime: 3_600_000,
    });
    await hostFor(cluster, 'a-0.s.');
    const opened = openHostPods(hosts, NEVER);
    const asked = (name: string, from = 0) =>
      cluster.queries.slice(from).filter((question) => question === name).length;
    // Its name resolves before the host starts.
    const address = await cluster.start();
    await cluster.kill(address);
    cluster.records.set('a-2.s.', address);
    const before = cluster.queries.length;
    while (asked('a-2.s.', before) === 0) await sleep(5);
    // The attempts for a-1 show that the pause after the attempt for a-2 is over.
    for (const from = cluster.queries.length; asked('a-1.s.', from) < 2; ) await sleep(5);
    await cluster.start({ host: address });
    await hostFor(cluster, 'a-1.s.');
    const { remotes, kill } = await opened;
    assert.equal(
      remotes.map(({ client }) => client.address),
      hosts.names.map((name) => `${cluster.records.get(name)}:${cluster.port}`),
    );
    for (const [index, { peerAddress }] of remotes.entries()) {
      assert.match(peerAddress, new RegExp(`^${cluster.records.get(hosts.names[index])}:\\d+$`));
    }
    assert.equal(counts, [0, 1, 2, 3]);
    assert.is(asked('a-0.s.'), 1);
    assert.ok(asked('a-1.s.') > 1);
    assert.is(asked('a-2.s.', before), 1);
    assert.equal(cluster.queries.slice(0, 3), hosts.names);
    await kill();
  }),
);

timedTest('names the hosts that missed the deadline, with a reason', () =>
  withHostPods(async (cluster) => {
    await hostFor(cluster, 'a-1.s.');
    const hosts = hostsOf(cluster, { deadline: 400 });
    const { code, message } = await failure(openHostPods(hosts, NEVER));
    assert.is(code, 'failed');
    assert.is(message, '2 of 3 hosts did not answer: a-0, a-2 (a-0: queryA ENOTFOUND a-0.s.)');
    const names = hostNames({ job: 'j', service: 's', namespace: 'n' }, 40, 'c');
    const many = await failure(openHostPods({ ...hosts, names }, NEVER));
    assert.match(many.message, /^40 of 40 hosts did not answer: j-0, .*, j-\d+ and 35 more \(j-/);
  }),
);

timedTest('keeps waiting if a host refuses the token, but not if it runs another version', () =>
  withHostPods(async (cluster) => {
    await hostFor(cluster, 'a-0.s.');
    await hostFor(cluster, 'a-1.s.', { token: 'of others' });
    await hostFor(cluster, 'a-2.s.');
    const hosts = hostsOf(cluster, { deadline: 400 });
    const { message } = await failure(openHostPods(hosts, NEVER));
    assert.match(message, /^1 of 3 hosts did not answer: a-1 \(a-1: .*token/);
    await hostFor(cluster, 'a-2.s.', { version: '0.0.1' });
    const other = await failure(openHostPods({ ...hosts, deadline: 60_000 }, NEVER));
    assert.match(
      other.message,
      /runs gossip 0\.0\.1, but this runner is .*: use the same version for both/,
    );
  }),
);

timedTest('looks up two names again if they resolve to the same address', () =>
  withHostPods(async (cluster) => {
    const address = await hostFor(cluster, 'a-0.s.');
    await hostFor(cluster, 'a-1.s.');
    cluster.records.set('a-2.s.', address);
    const opened = openHostPods(hostsOf(cluster), NEVER);
    await sleep(300);
    const own = await hostFor(cluster, 'a-0.s.');
    const { remotes, kill } = await opened;
    assert.equal(
      remotes.map(({ client }) => client.address.split(':')[0]),
      [own, cluster.records.get('a-1.s.'), address],
    );
    await kill();
  }),
);

timedTest('looks up a name again if its host does not answer for a while', () =>
  withHostPods(async (cluster) => {
    const gone = await hostFor(cluster, 'a-0.s.');
    await cluster.kill(gone);
    const hosts = hostsOf(cluster, { names: ['a-0.s.'], addressLifetime: 100 });
    const opened = openHostPods(hosts, NEVER);
    await sleep(300);
    const address = await hostFor(cluster, 'a-0.s.');
    const { remotes, kill } = await opened;
    assert.is(remotes[0].client.address, `${address}:${cluster.port}`);
    await kill();
  }),
);

timedTest('reconfigures hosts whose earlier runner had a clock ahead of ours', () =>
  withHostPods(async (cluster) => {
    const graph = ring(12);
    const configuration: HostConfiguration = {
      graph,
      graphWords: [1, 2, 3, 4],
      seed: 5,
      weights: null,
      memory: 'none',
      priorPartnerFactor: 1,
      aggregate: 'minimum',
      schedule: 'ascending',
      tolerance: 0.001,
      start: { kind: 'numbers' },
      redraw: 'graph',
    };
    const hosts = hostsOf(cluster);
    for (const name of hosts.names) await hostFor(cluster, name);
    const { now } = Date;
    for (const ahead of [3_600_000, 0]) {
      const { remotes, kill } = await openHostPods(hosts, NEVER);
      Date.now = () => now() + ahead;
      try {
        await createRemoteHosts(remotes, 4).configure(configuration);
      } finally {
        Date.now = now;
      }
      await kill();
    }
  }),
);

timedTest('stops waiting with the reason of its signal', () =>
  withHostPods(async (cluster) => {
    const leaving = new AbortController();
    const opened = openHostPods(hostsOf(cluster), leaving.signal);
    await sleep(50);
    leaving.abort('SIGTERM');
    assert.is(await opened.catch((reason) => reason), 'SIGTERM');
  }),
);

timedTest('supports hosts with IPv6 addresses', () =>
  withHostPods(async (cluster) => {
    try {
      await hostFor(cluster, 'a-0.s.', { host: '::1' });
    } catch {
      return; // this machine has no IPv6
    }
    const { remotes, kill } = await openHostPods(hostsOf(cluster, { names: ['a-0.s.'] }), NEVER);
    assert.is(remotes[0].client.address, `[::1]:${cluster.port}`);
    assert.match(remotes[0].peerAddress, /^\[::1\]:\d+$/);
    await kill();
  }),
);

const NODES = [16, 12];
const NODES_PER_HOST = 4;

async function runGraph(
  cluster: TestPods,
  folder: string,
  graph: number,
  onRun: (done: number) => Promise<unknown> | undefined = () => undefined,
  more?: object,
) {
  const job = `g${graph}`;
  const hosts = NODES[graph] / NODES_PER_HOST;
  const play = {
    ...({ on: 'hosts', graph, hosts, nodesPerHost: NODES_PER_HOST } as const),
    job,
    service: job,
    startDeadlineSeconds: 120,
  };
  const names = hostNames({ job, service: job, namespace: NAMESPACE }, hosts, 'cluster.test');
  for (const name of names) await hostFor(cluster, name);
  const notices: string[] = [];
  const progress = createProgressTracker();
  const phases: string[] = [];
  const update = (changes: Parameters<typeof progress.update>[0]) => {
    progress.update(changes);
    if (progress.now().phase !== phases.at(-1)) phases.push(progress.now().phase);
    if (changes.runsDone !== undefined) void onRun(changes.runsDone);
  };
  const simulated = await executeAssignment(
    { ...(await accepted(more)), play },
    dependencies(folder, {
      lookup: cluster.lookup,
      hostPort: cluster.port,
      progress: { ...progress, update },
      notice: (text) => notices.push(text),
    }),
  );
  return { simulated, notices, phases, progress: progress.now(), names };
}

timedTest('two graphs on separate hosts give the same files as gossip run', () =>
  withHostPods((cluster) =>
    inFolder({}, async (folder) => {
      const expected = await runAtOnce();
      for (const graph of [0, 1]) {
        const { progress, simulated, phases } = await runGraph(cluster, folder, graph);
        const hosts = NODES[graph] / NODES_PER_HOST;
        assert.is(simulated.runs, 10);
        assert.equal(progress, {
          phase: 'playing',
          hostsReady: hosts,
          hosts,
          runsDone: 10,
          runs: 10,
          runsKnown: 10,
          folder: simulated.folder,
        });
        assert.is(phases.at(-1), 'playing');
        const csv = Object.keys(comparable(folder)).some((path) => path.endsWith('runs.csv'));
        assert.is(csv, graph === 1);
      }
      assert.equal(comparable(folder), expected);
    }),
  ),
);

timedTest('finds a host that is replaced during a run, with the same results', () =>
  withHostPods((cluster) =>
    inFolder({}, async (folder) => {
      const name = 'g0-2.g0.lab.svc.cluster.test.';
      let replaced = false;
      const replace = async (done: number) => {
        if (done < 2 || replaced) return;
        replaced = true;
        await cluster.kill(cluster.records.get(name)!);
        cluster.records.delete(name);
        await sleep(300);
        await hostFor(cluster, name);
      };
      const { notices, phases, names } = await runGraph(cluster, folder, 0, replace);
      assert.ok(replaced);
      assert.match(notices.join('\n'), /run \d+: .*g?.*; retrying the run/);
      assert.ok(phases.lastIndexOf('waiting') > phases.indexOf('playing'), phases.join());
      const asked = cluster.queries.filter((question) => question === names[0]).length;
      assert.is(asked, 2, 'each is looked up once a time');
      await runGraph(cluster, folder, 1);
      assert.equal(comparable(folder), await runAtOnce());
    }),
  ),
);

timedTest(
  'plays the largest connected component of an object on only as many hosts as it needs',
  () =>
    withHostPods((cluster) =>
      inFolder({ 'hosts/g.txt': PARTS, 'memory/g.txt': PARTS }, async (folder) => {
        const graph = {
          apiVersion: 'gossip.io/v1',
          kind: 'Graph',
          metadata: { name: 'g' },
          spec: { source: { object: 'g.txt', nodes: 8 } },
        };
        // The operator knows only the size of the whole graph.
        const hosts = {
          on: 'hosts',
          graph: 0,
          hosts: 4,
          nodesPerHost: 2,
          startDeadlineSeconds: 120,
        };
        const names = { job: 'j', service: 's', namespace: NAMESPACE };
        for (const name of hostNames(names, 2, 'cluster.test')) await hostFor(cluster, name);
        for (const play of [
          { ...hosts, ...names },
          { on: 'memory', workers: 1 },
        ]) {
          await executeAssignment(
            { ...(await accepted()), graphs: [{ name: 'g', sha256: null }], play },
            dependencies(`${folder}/${play.on}`, {
              readGraph: async () => graph,
              lookup: cluster.lookup,
              hostPort: cluster.port,
            }),
          );
        }
        assert.equal(comparable(`${folder}/hosts`), comparable(`${folder}/memory`));
        assert.match(Object.values(comparable(`${folder}/hosts`)).join(), '"leftOutNodes": 4');
      }),
    ),
);

timedTest('the runners of two graphs fill one live folder, and the last counts the late runs', () =>
  withHostPods((cluster) =>
    inFolder({}, async (folder) => {
      const live = {
        live: true,
        measurement: 'first',
        protocol: 'flood',
        items: 1,
        repetitions: 1,
        algorithm: 'default',
        favor: undefined,
        factor: undefined,
        warmUp: '0s',
        duration: '300ms',
      };
      const first = await runGraph(cluster, folder, 0, undefined, live);
      const last = await runGraph(cluster, folder, 1, undefined, live);
      const files = comparable(folder);
      const [header, ...rows] = csvRecords(files[`${first.simulated.folder}/runs.csv`]);
      const late = rows.filter((row) => row![header!.indexOf('is_late')] === '1').length;
      const said = [...first.notices, ...last.notices].filter((text) => / was late: /.test(text));
      assert.equal(
        [first.simulated.late, last.simulated.late, said.length],
        [undefined, late, late],
      );
      assert.is(Object.keys(files).filter((path) => path.endsWith('_trace.csv.gz')).length, 2);
    }),
  ),
);

timedTest('missing hosts stop the assignment, even while graphs are measured', () =>
  withHostPods((cluster) =>
    inFolder({}, async (folder) => {
      const play = {
        ...({ on: 'hosts', graph: 0, hosts: 4, nodesPerHost: 4, startDeadlineSeconds: 1 } as const),
        job: 'none',
        service: 'none',
      };
      const { lookup, port } = cluster;
      const { code, message } = await failure(
        executeAssignment(
          { ...(await accepted()), play },
          dependencies(folder, { lookup, hostPort: port }),
        ),
      );
      assert.is(code, 'failed');
      assert.match(
        message,
        /^4 of 4 hosts did not answer: none-0, none-1, none-2, none-3 \(none-0: /,
      );
    }),
  ),
);

test.run();
