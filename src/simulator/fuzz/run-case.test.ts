import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { inFolder } from '../../apps/cli/command.fixture.ts';
import { needs } from '../../base/needs.fixture.ts';
import { openProtocols, openStrategies } from '../plugins/index.ts';
import { loadWasmProtocol } from '../programs/index.ts';
import { floodModule } from '../programs/programs.fixture.ts';
import { createCase, createTarget, cutUntil } from './fuzz.fixture.ts';
import { confirm, runCase } from './run-case.ts';
import { resolveTarget } from './target.ts';

const withModules = needs(test, 'Node 24');

test('the quiet period is as long as the faults, and five times as long to confirm', async () => {
  const target = await createTarget();
  for (const [changes, expected] of [
    [{ faults: [cutUntil(1000)] }, [31, 151]],
    [{ faults: [cutUntil(50_000)] }, [100, 300]],
  ]) {
    const first = await runCase(target, createCase(changes));
    const trials = [first, await confirm(target, first)];
    assert.equal(
      trials.map(({ run }) => run.host.time.duration / 1e6),
      expected,
    );
  }
});

test('a protocol that limits its rate gets time for as long as items arrive', async () => {
  const target = await createTarget({
    publish: (node, item) => item < 300 && node.setTimer(5000 * item, item),
    timeout: (node, item) => node.sendDatagram(1, item, 10),
  });
  for (const [items, lost] of [
    [300, []],
    [301, [300]],
  ]) {
    const { violations } = await confirm(target, await runCase(target, createCase({ items })));
    assert.equal(
      violations.map(({ item }) => item),
      lost,
    );
  }
});

test('a case is unfair with one survivor, with split survivors, or with faults in the second half', async () => {
  const target = await createTarget({}, { settings: { duration: '20s' } });
  const isRun = async (changes) => (await runCase(target, createCase(changes))) !== null;
  const crash = (...nodes) => [{ kind: 'crash', nodes, from: 0 }];
  assert.ok(await isRun({ faults: [cutUntil(10_000)] }));
  assert.not.ok(await isRun({ faults: [cutUntil(10_001)] }));
  assert.ok(await isRun({ nodes: 3, faults: crash(1) }));
  assert.not.ok(await isRun({ nodes: 2, faults: crash(1) }));
  // In a ring of four, one of the three other nodes is opposite node 0.
  const inRing = [1, 2, 3].map((other) => isRun({ nodes: 4, peers: 2, faults: crash(0, other) }));
  assert.equal((await Promise.all(inRing)).sort(), [false, true, true]);
});

withModules('a program gets exact reads only if it leaves a final read open', async () => {
  const program = loadWasmProtocol(
    await floodModule(`if (id == "n1" && item == "1") sleep(1_000_000_000)`),
  );
  const target = await createTarget(program);
  const healthy = await runCase(target, createCase());
  assert.equal([healthy.settings.readInterval, healthy.violations], ['end', []]);
  const blocked = await runCase(target, createCase({ items: 2 }));
  assert.is(blocked.settings.readInterval, '0ms');
  assert.equal(
    blocked.violations.map(({ text }) => text),
    [
      'node 1 stopped answering read, with no reply since 150ms',
      'node 1 had not answered its last read, and did not list item 1 before',
    ],
  );
  const fixed = await createTarget(program, { settings: { readInterval: '1s' } });
  assert.is((await runCase(fixed, createCase({ items: 2 }))).settings.readInterval, '1s');
});

withModules(
  'a program that takes time to answer a read passes, even if it is paused meanwhile',
  async () => {
    const slow = loadWasmProtocol(
      await floodModule('', undefined, 'if (type == "read") sleep(500_000)'),
    );
    const faults = [{ kind: 'pause', nodes: [1], from: 100, until: 20_000 }];
    const { violations, settings } = await runCase(
      await createTarget(slow),
      createCase({ faults }),
    );
    assert.equal([violations, settings.readInterval], [[], '0ms']);
  },
);

withModules('a search keeps the module that it began with, and the next one notices a change', () =>
  inFolder({}, async (folder) => {
    const file = join(folder, 'mine.wasm');
    writeFileSync(file, await floodModule());
    const strategies = openStrategies([], openProtocols([folder]));
    const begin = () => resolveTarget({ settings: { protocol: 'mine' } }, strategies);
    const target = await begin();
    writeFileSync(file, await floodModule('proc_exit(7)'));
    assert.equal((await runCase(target, createCase())).violations, []);
    assert.match((await runCase(await begin(), createCase())).violations[0].text, 'status 7');
  }),
);

test.run();
