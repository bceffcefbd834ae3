import { Code } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { JobState } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { KARATE } from '../../../cli/command.fixture.ts';
import { ended, file, openJobs, refused } from './jobs.fixture.ts';

const started = openJobs({ limits: { nodes: 50, runs: 10, atOnce: 1, waiting: 3 } });
test.after(() => started.end());

const FLOOD = { nodes: 10, protocol: 'flood', items: 1, repetitions: 2, seed: 1 };
const check = (settings: object, ...tables: ReturnType<typeof file>[]) =>
  started.client.startSimulations({
    settings: JSON.stringify({ ...FLOOD, ...settings }),
    tables,
    onlyCheck: true,
  });

test('runs a timed simulation, and reports the outcomes of its runs', async () => {
  const { jobs, seconds } = await started.client.startSimulations({
    settings: JSON.stringify(FLOOD),
  });
  assert.ok(seconds > 0);
  const { state, finished, isTimed } = await ended(started, jobs[0].id);
  assert.equal([state, finished, isTimed], [JobState.FINISHED, 2, true]);
});

for (const implying of [{ runningFor: 40 }, { protocol: 'sir', beta: 0.5, gamma: 0.5 }]) {
  test(`the resources of a check have the schedule that ${JSON.stringify(implying)} implies`, async () => {
    const { jobs, resources } = await check({ protocol: undefined, items: undefined, ...implying });
    const files = [file('all.yaml', resources)];
    const again = await started.client.startSimulations({ files, onlyCheck: true });
    assert.is(again.jobs[0]?.folder, jobs[0].folder);
  });
}

test('the resources of a check are the same simulations', async () => {
  const { jobs, resources } = await check({
    protocol: ['flood', 'gossipsub'],
    'faults.loss': [0, 0.1],
  });
  const again = await started.client.startSimulations({
    files: [file('all.yaml', resources)],
    onlyCheck: true,
  });
  assert.is(jobs.length, 4);
  assert.equal(
    again.jobs.map(({ folder }) => folder),
    jobs.map(({ folder }) => folder),
  );
});

test('the limits of the server cover timed simulations', async () => {
  for (const [settings, text] of [
    [{ nodes: 51 }, /has 51 nodes: at most 50/],
    [{ repetitions: 11 }, /has 11 runs .*: at most 10/],
    [{ seed: [1, 2, 3, 4, 5] }, /^4 simulations would be queued: at most 3/],
  ] as const) {
    const error = await refused(check(settings));
    assert.is(error.code, Code.ResourceExhausted);
    assert.match(error.text, text);
  }
});

test('reads only uploaded tables, never a file of the server', async () => {
  const { read } = await check({ latency: 'rtt.csv' }, file('rtt.csv', 'from,to,rtt_ms\na,b,40\n'));
  assert.match(read[0], /^rtt.csv: /);
  for (const field of ['latency', 'nodeTable'])
    assert.match((await refused(check({ [field]: KARATE }))).text, 'was uploaded');
  const [problem] = (
    await refused(check({ latency: 'a.csv' }, file('a.csv', 'from,to,ms\na,b,4e6\n')))
  ).problems;
  assert.equal([problem.file, problem.line], ['a.csv', 2]);
});

test('names the setting that is wrong', async () => {
  for (const [settings, field, text] of [
    [{ jitter: 'much' }, 'spec.jitter', /duration|unit/],
    [{ 'faults.crash': { count: 1, at: 3 } }, 'spec.faults.crash.at', /3s|unit|duration/],
    [{ faults: { los: 0.3 } }, 'spec.faults', /"los"/],
    [{ faults: 0.5 }, 'spec.faults', /object/],
    [{ faults: [] }, 'spec.faults', /the list is empty/],
    [{ faults: { loss: 0.3 }, 'faults.crash': 0 }, 'spec.faults', /both given/],
    [{ protocol: './program.wasm' }, 'spec.protocol', /protocol/],
    [{ parameters: { a: [] } }, 'spec.parameters.a', />=1 items/],
    [{ name: '../x' }, 'metadata.name', /^"Name": "\.\.\/x" contains/],
    [{ speed: 3 }, '', /there is no setting "speed"/],
    [{ seed: Array.from({ length: 257 }, (_, at) => at) }, '', /257 combinations: at most 256/],
  ] as const) {
    const [problem] = (await refused(check(settings))).problems;
    assert.is(problem.field, field, problem.text);
    assert.match(problem.text, text);
  }
});

test('rejects parameters that exceed the limit only when they are merged', async () => {
  const named = (prefix) =>
    Object.fromEntries(Array.from({ length: 60 }, (_, at) => [`${prefix}${at}`, 1]));
  const algorithm = [{ algorithm: 'default', parameters: named('own') }];
  const [problem] = (await refused(check({ algorithm, parameters: named('shared') }))).problems;
  assert.is(problem.field, 'spec.parameters');
  assert.match(problem.text, 'more than 100 entries');
});

test('rejects too many ranges and algorithms before it has expanded all of them', async () => {
  for (const [settings, text] of [
    [{ parameters: { a: Array(1000).fill('1..10000') } }, 'more than 10000 values'],
    [{ parameters: { a: '1..1001', b: '1.5..2' } }, 'a list of 1 to 1000'],
    [{ algorithm: Array(257).fill({ algorithm: 'default', factor: '1.5..2' }) }, 'at most 256'],
  ]) {
    assert.match((await refused(check(settings))).text, text);
  }
});

test.run();
