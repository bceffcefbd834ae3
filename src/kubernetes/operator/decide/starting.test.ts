import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { DeploymentSpec } from '../../../simulator/requests/index.ts';
import type { Job } from '../../api/index.ts';
import type { Unscheduled } from '../diagnose/unscheduled.ts';
import { createObjectNames, REQUESTED_ANNOTATION } from '../names.ts';
import { computeHostParallelism } from '../objects/hosts-job.ts';
import { acceptance, BEGIN, simulation, started } from './decide.fixture.ts';

/** Creates a world with a starting Simulation, and room for only some of its hosts. */
function starting(hosts: number, deployment: DeploymentSpec = {}) {
  const world = started([hosts], deployment);
  const { hosts: name, runner } = createObjectNames(world.get(), 0);
  const creationTimestamp = new Date(BEGIN).toISOString();
  const self = {
    world,
    parallelism: computeHostParallelism(hosts, 0),
    ready: 0,
    /** Looks once, and gives the Job the number of pods that was decided. */
    reconcile(unscheduled: Unscheduled = { since: null, machinesComing: false }) {
      const metadata = { name, creationTimestamp };
      const spec = { parallelism: self.parallelism } as Job['spec'];
      const jobs = [
        { metadata, spec, status: { ready: self.ready } },
        { metadata: { name: runner } },
      ];
      const decision = world.reconcile({ unscheduled, missing: '9: Too many pods' }, { jobs });
      self.parallelism = decision.widen?.parallelism ?? self.parallelism;
      return decision;
    },
  };
  return self;
}

test('creates hosts in waves, each when the previous one is ready', () => {
  const cluster = starting(1000);
  let polls = 0;
  while (cluster.ready < 1000) {
    cluster.ready = cluster.parallelism;
    cluster.reconcile();
    const onTheirWay = cluster.parallelism - cluster.ready;
    assert.ok(onTheirWay <= Math.max(16, cluster.ready / 8), `${onTheirWay} at ${cluster.ready}`);
    assert.ok(++polls < 50, 'it goes on');
  }
  assert.is(cluster.parallelism, 1000);
});

test('adds hosts when half of a wave is ready, and the last ones as soon as they fit into it', () => {
  const parallelismAt = (hosts: number, ready: number) => {
    const cluster = starting(hosts);
    cluster.ready = ready;
    cluster.reconcile();
    return cluster.parallelism;
  };
  assert.equal([parallelismAt(100, 7), parallelismAt(100, 8), parallelismAt(20, 4)], [16, 24, 20]);
});

test('never creates all hosts if only 300 of 400 fit', () => {
  const cluster = starting(400);
  for (let reconcile = 0; reconcile < 30; reconcile++) {
    cluster.ready = Math.min(300, cluster.parallelism);
    cluster.reconcile();
  }
  assert.ok(cluster.parallelism > 300 && cluster.parallelism < 400, String(cluster.parallelism));
});

test('looks for unscheduled pods only when no host has become ready for 10 s', () => {
  const world = started([400]);
  world.setJob('hosts', { ready: 16 });
  world.wait(60);
  world.reconcile();
  const lastReady = new Date(BEGIN + 60_000).toISOString();
  const lookup = () => world.decide({ lastReady, lookups: { obstacle: null } }).lookup;
  world.wait(10);
  assert.is(lookup(), undefined);
  world.wait(1);
  assert.is(lookup(), 'unscheduled');
});

test('never lowers the number of pods, neither when hosts fail nor for a Job that has all at once', () => {
  const cluster = starting(100);
  cluster.ready = 16;
  cluster.reconcile();
  assert.is(cluster.parallelism, 32);
  cluster.ready = 3;
  assert.is(cluster.reconcile().widen, undefined);
  cluster.parallelism = 100;
  assert.is(cluster.reconcile().widen, undefined);
});

test('creates all hosts for an autoscaler, and waits for it until the deadline', () => {
  const cluster = starting(400);
  cluster.world.wait(300);
  const since = new Date(BEGIN).toISOString();
  cluster.reconcile({ since, machinesComing: true });
  assert.is(cluster.parallelism, 400);
  assert.is(cluster.world.get().status.state, 'Starting');
  cluster.world.wait(300);
  cluster.reconcile({ since, machinesComing: true });
  assert.is(cluster.world.get().status.state, 'Failed');
});

test('the status reports why pods are not scheduled', () => {
  for (const deployment of ['hosts', 'memory'] as const) {
    const cluster = starting(4, { deployment });
    cluster.world.wait(11);
    cluster.reconcile({ since: new Date(BEGIN).toISOString(), machinesComing: false });
    const { conditions = [] } = cluster.world.get().status;
    const ready = conditions.find(({ type }) => type === 'Ready');
    assert.match(ready?.message ?? '', /^starting \d (hosts|worker); 9: Too many pods$/);
  }
});

test('the status reports a quota that prevents pods from being created', () => {
  const all = started([4]);
  const startTime = new Date(BEGIN).toISOString();
  const spec = { parallelism: 4 } as Job['spec'];
  all.wait(11);
  const { hosts: name, runner } = createObjectNames(all.get(), 0);
  const metadata = { name, creationTimestamp: startTime };
  const jobs = [
    { metadata, spec, status: { startTime, active: 2, ready: 0 } },
    { metadata: { name: runner } },
  ];
  const unscheduled = { since: null, machinesComing: false };
  all.reconcile({ unscheduled, missing: '2: exceeded quota: small' }, { jobs });
  assert.is(all.get().status.state, 'Starting');
  const { message } = all.get().status.conditions?.find(({ type }) => type === 'Ready') ?? {};
  assert.is(message, 'starting 4 hosts; 2: exceeded quota: small');
  const annotations = { [REQUESTED_ANNOTATION]: startTime };
  const reconcile = (seconds: number) => {
    all.wait(seconds);
    const requested = [{ ...jobs[0], metadata: { ...metadata, annotations } }, jobs[1]];
    return all.reconcile({ unscheduled, missing: '' }, { jobs: requested }).widen?.parallelism;
  };
  assert.is(reconcile(0), 4, 'the pods are asked for again');
  annotations[REQUESTED_ANNOTATION] = new Date(BEGIN + 11_000).toISOString();
  assert.is(reconcile(9), undefined);
  assert.is(reconcile(2), 4);
});

test('fails after 120 s if hosts find no machine, unless the spec sets a deadline', () => {
  const since = new Date(BEGIN + 10_000).toISOString();
  const rows: [DeploymentSpec, seconds: number, state: string][] = [
    [{}, 129, 'Starting'],
    [{}, 130, 'Failed'],
    [{ deployment: 'memory' }, 129, 'Starting'],
    [{ deployment: 'memory' }, 130, 'Failed'],
    [{ startDeadlineSeconds: 600 }, 599, 'Starting'],
    [{ startDeadlineSeconds: 60 }, 60, 'Failed'],
  ];
  for (const [deployment, seconds, state] of rows) {
    const cluster = starting(400, deployment);
    cluster.world.wait(seconds);
    cluster.reconcile({ since, machinesComing: false });
    assert.is(cluster.world.get().status.state, state, `after ${seconds} s`);
  }
  const cluster = starting(400);
  cluster.world.wait(130);
  cluster.reconcile({ since, machinesComing: false });
  const { progress } = cluster.world.get().status;
  assert.is(progress, '400 of 400 hosts could not be scheduled within 120 s: 9: Too many pods');
});

test.run();

const obstacle = { message: 'secret "s" not found', since: BEGIN };

test('reports at once why pods cannot start, and fails after a minute', () => {
  const all = started([3]);
  all.wait(2);
  const { event } = all.reconcile({ obstacle });
  assert.equal(event, {
    type: 'Warning',
    reason: 'PodsCannotStart',
    message: 'pods cannot start: secret "s" not found',
  });
  const { state, progress } = all.get().status;
  assert.equal([state, progress], ['Starting', 'pods cannot start: secret "s" not found']);
  all.wait(57);
  all.reconcile({ obstacle });
  assert.is(all.get().status.state, 'Starting');
  all.wait(1);
  all.reconcile({ obstacle });
  assert.is(all.get().status.state, 'Failed');
  assert.is(all.get().status.progress, 'pods cannot start: secret "s" not found');
  assert.equal(all.jobs(), []);
});

test('runs the Simulation if the cause is fixed in time', () => {
  const all = started([3]);
  all.wait(30);
  all.reconcile({ obstacle });
  all.wait(10);
  all.reconcile();
  assert.is(all.get().status.progress, 'graph 1/1, hosts 0/3, runs 0/1');
  all.setReady();
  all.reconcile();
  assert.is(all.get().status.state, 'Running');
});

test('a Simulation that starts alone fails for lack of room, also after another problem was fixed', () => {
  const all = started([3]);
  all.wait(30);
  all.reconcile({ obstacle });
  all.reconcile();
  all.wait(600);
  all.reconcile({ missing: 'quota' });
  assert.is(all.get().status.state, 'Failed');
});

test('a Simulation whose pods cannot start fails, and does not wait for other Simulations to end', () => {
  const all = started([3]);
  all.setReady();
  all.reconcile();
  all.add(simulation('b', { startDeadlineSeconds: 20 }));
  all.reconcile({ acceptance: acceptance(3) }, {}, 'b');
  all.reconcile({}, {}, 'b');
  all.wait(20);
  all.reconcile({ obstacle }, {}, 'b');
  assert.is(all.get('b').status.state, 'Failed', 'also where the deadline is sooner');
});

test('fails if the API server refuses an object for another reason than a lack of room', () => {
  const all = started([3]);
  all.setReady();
  all.reconcile();
  all.add(simulation('b'));
  all.reconcile({ acceptance: acceptance(3) }, {}, 'b');
  all.reconcile({}, {}, 'b');
  const refusal = 'jobs "b" is forbidden: a policy of this cluster';
  const { status } = all.decide({ lookups: { refusal } }, 'b');
  assert.equal([status?.state, status?.progress], ['Failed', refusal]);
});

test.run();
