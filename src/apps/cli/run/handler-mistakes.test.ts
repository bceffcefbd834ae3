import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../../base/needs.fixture.ts';
import { slow } from '../../../base/slow.fixture.ts';
import { simulate } from '../../library/index.ts';
import {
  filesBelow,
  gossip,
  gossipWith,
  gossipWithThreads,
  inFolder,
  startGossip,
} from '../command.fixture.ts';

const FORWARD = 'for (const peer of node.neighbors()) node.send(peer, item, 200);';
const protocol = (handlers) =>
  `export default { summary: 'x', publish(node, item) { ${FORWARD} }, receive() {}, ${handlers} };`;
const flagsFor = (folder) => [
  ...'run --nodes 5 --items 1 --seed 1 --protocol mine --jobs 1'.split(' '),
  `--protocols=${folder}`,
  `--results=${join(folder, 'results')}`,
];

for (const [mistake, handlers, expected] of [
  [
    'a send after an await',
    `receive(node, from, item) { (async () => { await null; ${FORWARD} })(); }`,
    /mine\.ts, line 1: node\.send was called after its handler had returned/,
  ],
  [
    'a handler whose promise is rejected',
    "async receive() { await null; throw new Error('boom'); }",
    /mine\.ts, line 1: receive of node \d failed at 50ms in run 1: boom/,
  ],
  [
    'a rejected promise that nobody has',
    "receive() { Promise.reject(new Error('boom')); }",
    /mine\.ts, line 1: custom code failed in a promise or a timer: boom/,
  ],
]) {
  test(`${mistake} is an error, and no run is stored`, () =>
    inFolder({ 'mine.ts': protocol(handlers) }, async (folder) => {
      const { code, stderr } = await gossipWithThreads(...flagsFor(folder));
      assert.is(code, 2, stderr);
      assert.match(stderr, expected);
      assert.not.match(Object.keys(filesBelow(folder)).join(), 'runs');
    }));
}

test('with GOSSIP_THREADS=off, custom code runs in the main thread', () => {
  const handler = "receive() { throw new Error('in thread ' + threadId); }";
  const file = `import { threadId } from 'node:worker_threads';\n${protocol(handler)}`;
  return inFolder({ 'mine.ts': file }, async (folder) => {
    const search = [
      'fuzz',
      '--protocol=mine',
      '--seed=1',
      `--protocols=${folder}`,
      `--diagram=${folder}/a.svg`,
    ];
    for (const args of [flagsFor(folder), search]) {
      const { stdout, stderr } = await gossipWith({ GOSSIP_THREADS: 'off' }, ...args);
      assert.match(stdout + stderr, 'in thread 0', stdout + stderr);
    }
    assert.match((await gossipWithThreads(...flagsFor(folder))).stderr, /in thread [1-9]/);
  });
});

for (const jobs of ['1', '2']) {
  const declare = jobs === '1' ? test : slow(test);
  declare(`a search with --jobs ${jobs} explains a rejected promise that nobody has`, () =>
    inFolder(
      { 'mine.ts': protocol("receive() { Promise.reject(new Error('boom')); }") },
      async (folder) => {
        const flags = ['--protocol=mine', `--protocols=${folder}`, '--seed=1', `--jobs=${jobs}`];
        const { code, stderr } = await startGossip('fuzz', ...flags).ended;
        assert.is(code, 2, stderr);
        assert.match(stderr, /^gossip: mine\.ts, line 1: custom code failed in a promise/m);
      },
    ),
  );
}

test('in the library, a late call rejects, and an async handler that awaits nothing works', async () => {
  const run = (receive) => {
    const publish = (node, item) => node.send(node.neighbors()[0], item, 200);
    const protocols = { mine: { summary: 'x', publish, receive } };
    return simulate({ protocols, protocol: 'mine', nodes: 2, items: 1, repetitions: 1 });
  };
  const { rows } = await run(async (node, from, item) => node.deliver(item, from));
  assert.is(rows[0].delivered, 1);
  const error = await run(async (node, from, item) => node.deliver(await item, from)).catch(
    (e) => e,
  );
  assert.match(error.message, 'node.deliver was called after its handler had returned');
});

/** Spins in the third run of a process, after it has created the file `spinning`. */
const spinning = `import { writeFileSync } from 'node:fs';
  let runs = 0;
  ${protocol("start(node) { if (node.id === 0 && ++runs === 3) for (writeFileSync(new URL('spinning', import.meta.url), ''); ; ); }")}`;

async function interrupt(folder, signal, ...flags) {
  const { child, ended } = startGossip(...flagsFor(folder), ...flags);
  while (!existsSync(join(folder, 'spinning')) && child.exitCode === null) await sleep(20);
  child.kill(signal);
  return ended;
}

for (const [signal, expected] of [
  ['SIGINT', 130],
  ['SIGTERM', 143],
]) {
  needs(test, 'POSIX')(`${signal} ends an endless loop, and keeps the finished runs`, () =>
    inFolder({ 'mine.ts': spinning }, async (folder) => {
      const { code, stderr } = await interrupt(folder, signal);
      assert.is(code, expected, stderr);
      assert.match(stderr, 'interrupted; 2 of 30 runs are finished and stored');
    }),
  );
}

needs(test, 'POSIX')('a signal also ends an endless loop in a check', () =>
  inFolder(
    { 'mine.ts': spinning.replace('receive() {}', 'receive: (n, f, i) => n.deliver(i, f)') },
    async (folder) => {
      assert.is((await interrupt(folder, 'SIGTERM', '--check', 'delivery')).code, 143);
    },
  ),
);

test('a command that ends early counts the stored runs of its later simulations', () =>
  inFolder(
    { 'mine.ts': protocol("receive(node) { if (node.now < 20) throw new Error('early'); }") },
    async (folder) => {
      const run = (latencies) => gossip(...flagsFor(folder), '--name', 'x', '--latency', latencies);
      assert.is((await run('30ms,40ms')).code, 0);
      assert.is(readdirSync(join(folder, 'results')).length, 2);
      assert.match((await run('10ms,40ms')).stderr, '30 of 60 runs are finished and stored');
    },
  ));

test.run();
