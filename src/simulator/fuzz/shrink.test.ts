import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../base/needs.fixture.ts';
import { loadWasmProtocol } from '../programs/index.ts';
import { floodModule } from '../programs/programs.fixture.ts';
import { createCase, createTarget, cutUntil } from './fuzz.fixture.ts';
import { confirm, runCase } from './run-case.ts';
import { shrink } from './shrink.ts';

const withModules = needs(test, 'Node 24');

async function shrinkCase(handlers, changes) {
  const target = await createTarget(handlers);
  const failing = await confirm(target, await runCase(target, createCase(changes)));
  const reported = [];
  return { ...(await shrink(target, failing, undefined, (step) => reported.push(step))), reported };
}

test('removes the nodes, items, faults and settings that a bug does not need', async () => {
  const faults = [{ kind: 'pause', nodes: [2], from: 5, until: 77 }, cutUntil(4321)];
  const { settings, reported } = await shrinkCase(
    {},
    { nodes: 5, items: 9, jitter: '50ms', seed: 9, faults },
  );
  const { nodes, items, jitter, seed } = settings;
  assert.equal([nodes, items, jitter, seed], [2, 1, undefined, 1]);
  assert.equal(settings.faults, { partition: { where: 'name=1', from: '0s', until: '1s' } });
  assert.equal(reported.at(-1).settings, settings);
});

test('keeps the bug, although smaller cases lose items or have another error', async () => {
  const publish = (node, item) => {
    if (node.nodeCount === 2) throw new Error('too few nodes');
    if (item === 100) throw new Error('the queue is full');
  };
  const { settings, violations } = await shrinkCase({ publish }, { nodes: 4, items: 300 });
  assert.equal([settings.nodes, settings.items], [3, 101]);
  assert.match(violations[0].text, 'the queue is full');
});

test('does not shrink a lasting loss to a slow recovery', async () => {
  const handlers = {
    publish: (node, item) => item === 0 && node.setTimer(60_000, item),
    timeout: (node, item) => node.sendDatagram(1, item, 10),
  };
  const { settings, violations } = await shrinkCase(handlers, { items: 5 });
  assert.equal([settings.items, violations[0].text], [2, 'node 1 never got item 1']);
});

withModules('two panics of a program are two bugs, and the last case has exact reads', async () => {
  const panic = 'log(peers.length > 1 ? "panic: nil map" : "panic: index"); proc_exit(2)';
  const { settings, violations } = await shrinkCase(loadWasmProtocol(await floodModule(panic)), {
    nodes: 5,
  });
  assert.equal([settings.nodes, settings.readInterval], [3, '0ms']);
  assert.match(violations[0].text, 'panic: nil map');
});

withModules('reports no case that exceeds only the tighter limits of shrinking', async () => {
  for (const [calls, items] of [
    [0, 2],
    [100_000, 4],
  ]) {
    const work = `for (let i = 0; i < ${calls} || item == "1"; i++) now()`;
    const shrunk = await shrinkCase(loadWasmProtocol(await floodModule(work)), { items: 4 });
    assert.equal([shrunk.settings.items, shrunk.reported], [items, []]);
    assert.match(shrunk.violations[0].text, /at 100ms .* more than 1,048,576 system calls/);
  }
});

test.run();
