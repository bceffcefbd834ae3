import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { BEGIN, over, started } from './decide.fixture.ts';

const message =
  'MinIO at nowhere:9000 does not answer (ENOTFOUND); start the server, or set MINIO_ENDPOINT to its address';
const reported = `${message} (in the Secret gossip-storage)`;
const progress = {
  phase: 'measuring',
  runsDone: 0,
  runs: 0,
  folder: null,
  trouble: { message, reason: 'StorageSettings', since: new Date(BEGIN).toISOString() },
} as const;

test('reports an unreachable storage at once, and fails after a minute if nothing was stored', () => {
  const all = started([3]);
  all.setReady();
  assert.is(all.reconcile({}, { progress }).event?.type, 'Warning');
  const { state, conditions } = all.get().status;
  const ready = conditions?.find(({ type }) => type === 'Ready');
  assert.equal(
    [state, ready?.reason, ready?.message],
    ['Starting', 'StorageUnreachable', reported],
  );
  all.wait(59);
  all.reconcile({}, { progress });
  assert.is(all.get().status.state, 'Starting');
  all.wait(1);
  all.reconcile({}, { progress });
  assert.is(all.get().status.state, 'Failed');
  assert.equal(all.jobs(), []);
});

test('waits for an unreachable storage that already has runs', () => {
  const all = started([3, 3]);
  all.setReady();
  const running = { phase: 'playing', runsDone: 1, runs: 1, folder: null } as const;
  all.reconcile({}, { progress: running });
  all.wait(100);
  all.reconcile({}, { progress });
  assert.is(all.get().status.state, 'Running');
  all.reconcile({}, { progress: running });
  assert.is(all.get().status.progress, 'graph 1/2, hosts 3/3, runs 1/2');
});

test('fails if the storage refuses the user, and names the Secret with the settings', () => {
  const all = started([3]);
  all.setJob('runner', over('Failed'));
  const error = 'MinIO refuses MINIO_PASSWORD';
  all.reconcile({ ending: { error, code: 'input', reason: 'StorageSettings' } });
  const failed = all.get().status.conditions?.find(({ type }) => type === 'Failed');
  assert.equal(
    [failed?.reason, failed?.message],
    ['StorageRefused', `${error} (in the Secret gossip-storage)`],
  );
});

test('the status says how many runs were cut off', () => {
  const all = started([3]);
  const { requested } = all.get();
  all.edit({ requested: { ...requested, spec: { ...requested.spec, connect: 'none' } } });
  all.setReady();
  all.reconcile({}, { progress: { phase: 'playing', runsDone: 0, runs: 1, folder: 'a-1' } });
  all.setJob('runner', over('Complete'));
  all.reconcile({ ending: { folder: 'a-1', runs: 1, cutOff: 1 } });
  const complete = all.get().status.conditions?.find(({ type }) => type === 'Complete');
  assert.match(complete!.message, /; 1 of 1 run was cut off: crashes or .*; results in /);
});

for (const [what, end] of [
  ['the time is over', (all) => all.wait(1)],
  [
    'the Simulation is suspended',
    (all) => Object.assign(all.get().requested.deployment, { suspend: true }),
  ],
]) {
  test(`keeps the node services of the last graph until ${what}, despite a TTL`, () => {
    const all = started([3, 2], {
      deployment: 'node-services',
      keep: '600s',
      ttlSecondsAfterFinished: 0,
    });
    const countNodeJobs = () => all.jobs().filter((name) => !name.endsWith('runner')).length;
    all.setJob('runner', over('Complete'));
    all.reconcile({ ending: null });
    assert.is(countNodeJobs(), 0);
    all.reconcile();
    all.setJob('runner', over('Complete'), { graph: 1 });
    all.reconcile({ ending: null });
    const { state, kept } = all.get().status;
    assert.equal([state, kept.until], ['Complete', new Date(BEGIN + 600_000).toISOString()]);
    assert.match(kept.commands, /seq 0 1\b.*get secret \S+-g1 /s);
    all.wait(599);
    assert.equal([all.reconcile().again, countNodeJobs()], [1000, 1]);
    end(all);
    all.reconcile();
    assert.equal([all.get().status.kept, all.jobs()], [undefined, []]);
  });
}

test('says on how many graphs nothing ran, because their runs were stored', () => {
  const all = started([3, 3, 3]);
  for (const [graph, idle] of [true, undefined, true].entries()) {
    all.setJob('runner', over('Complete'), { graph });
    all.reconcile({ ending: { folder: 'f', runs: 1, idle } });
    all.reconcile();
  }
  const { skippedGraphs, conditions } = all.get().status;
  assert.is(skippedGraphs, 2);
  assert.match(
    conditions.find(({ type }) => type === 'Complete').message,
    'all runs on 2 of 3 graphs were already stored, so none of them ran on the hosts',
  );
});

test.run();
