/** For common mistakes, each interface's message names settings as its users write them, and its fix works. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parse } from 'yaml';
import { spellOption, spellResource, spellYaml } from '../base/errors/index.ts';
import { flattenPaths, nestPaths } from '../simulator/model/notation/lists.ts';
import { spellFlag } from '../simulator/model/notation/to-flags.ts';
import { INTERFACES, planArguments } from './interfaces.fixture.ts';
import { spellLabel } from './web-ui/web/labels.ts';

const BASE = { nodes: 9, repetitions: 2, seed: 1 };
const FLOOD = { protocol: 'flood', items: 2 };
const SWIM = { protocol: 'swim', duration: '5s' };

/**
 * Settings with a mistake, and the fix that the message offers:
 * - `use`: it spells out these values.
 * - `remove`: it names this setting, which has to go.
 * - `change`: it names this setting, and says in words which values `to` may have.
 */
const MISTAKES = [
  [{ source: 3 }, { use: { start: 'source' } }],
  [{ sources: 2 }, { use: { start: 'source' } }],
  [{ interest: { after: 'blind', by: 'coin', k: 2 } }, { use: { start: 'source' } }],
  [{ clock: { rate: 'degree' } }, { use: { schedule: 'asynchronous' } }],
  [{ protocol: 'push-sum' }, { use: { aggregate: 'mean' } }],
  [{ jitter: '1ms' }, { use: { latency: '50ms' } }],
  [{ faults: { crash: { count: 1, at: '1s' } } }, { use: { latency: '50ms' } }],
  [{ faults: { slow: { count: 1, delay: '1s' } } }, { remove: 'faults.slow' }],
  [{ latency: '5ms', items: 2 }, { use: { protocol: 'gossipsub' } }],
  [{ latency: '5ms', maxRounds: 5 }, { remove: 'maxRounds' }],
  [{ latency: '5ms', schedule: 'shuffled' }, { use: { schedule: 'asynchronous' } }],
  [{ latency: 'distance' }, { change: 'latency', to: '5ms' }],
  [{ ...FLOOD, fanOut: 2 }, { remove: 'fanOut' }],
  [{ ...FLOOD, algorithm: 'default_memory' }, { remove: 'algorithm' }],
  [{ ...FLOOD, peers: 3 }, { use: { peers: 4 } }],
  [
    { ...FLOOD, peers: 20 },
    { change: 'peers', to: 8 },
  ],
  [
    { ...FLOOD, items: 0 },
    { change: 'items', to: 1 },
  ],
  [
    { ...FLOOD, duration: '1s' },
    { change: 'duration', to: '10s' },
  ],
  [{ ...FLOOD, upload: 'nodes' }, { use: { upload: '20Mbit' } }],
  [{ ...FLOOD, preset: 'lan' }, { remove: 'preset' }],
  [
    { ...FLOOD, upload: 'fast' },
    { change: 'upload', to: '20Mbit' },
  ],
  [{ schedule: 'late' }, { change: 'schedule', to: 'shuffled' }],
  [{ until: { coverage: 99 } }, { change: 'until.coverage', to: 0.99 }],
  [{ ...SWIM, deadline: '1s' }, { use: { items: 1 } }],
  [{ ...SWIM, source: 'max-degree', items: 1 }, { use: { source: 'random' } }],
  [
    { ...SWIM, items: 1, itemSize: '1MB' },
    { change: 'itemSize', to: '8B' },
  ],
  [{ faults: { crash: { count: 20, at: 2 } } }, { change: 'faults.crash.count', to: 1 }],
  [{ faults: { pause: { count: 1, from: 5, until: 2 } } }, { change: 'faults.pause.until', to: 6 }],
  [
    { ...FLOOD, faults: { crash: { count: 1, at: 2 } } },
    { change: 'faults.crash.at', to: '2s' },
  ],
  [{ faults: { loss: 5 } }, { change: 'faults.loss', to: 0.05 }],
  [
    { ...FLOOD, jitter: '5' },
    { change: 'jitter', to: '5ms' },
  ],
  [{ fanOut: 0 }, { change: 'fanOut', to: 1 }],
  [{ name: 'My run' }, { change: 'name', to: 'my-run' }],
];

/** Each interface's spelling, and what would show that a message was written for another one. */
const LANGUAGES = {
  flags: [spellFlag, /spec\.|faults\.|\{ |\b[a-z]+[A-Z]/],
  study: [spellYaml, /--|spec\.|\{ \w+: '/],
  simulate: [spellOption, /--|spec\.|"\w+: /],
  compare: [spellOption, /--|spec\.|"\w+: /],
  resource: [spellResource, /--|\{ \w+: '/],
  server: [spellLabel, /--|spec\.|faults\.|\b[a-z]+[A-Z]/],
  form: [spellLabel, /--|spec\.|faults\.|\b[a-z]+[A-Z]/],
};

function applyFix(settings, { use = {}, remove, change, to }) {
  const kept = Object.entries(flattenPaths(settings)).filter(
    ([path]) => !`${path}.`.startsWith(`${remove}.`),
  );
  return nestPaths({ ...Object.fromEntries(kept), ...use, ...(change && { [change]: to }) });
}

for (const [name, [spell, foreign]] of Object.entries(LANGUAGES)) {
  test(`${name}: messages use its spelling, and their fixes work`, async () => {
    let count = 0;
    for (const [mistake, fix] of MISTAKES) {
      const settings = { ...BASE, ...mistake };
      const result = await INTERFACES[name](settings);
      // The form hides the fields that do not apply, so it prevents some mistakes.
      if (result === null && name === 'form') continue;
      const [{ text }] = result.problems;
      const shown = text.replace(/^.*\.yaml/, '');
      assert.not.match(shown, foreign, shown);
      assert.ok(shown.includes(spell(fix.use ?? fix.remove ?? fix.change)), shown);
      const fixed = await INTERFACES[name](applyFix(settings, fix));
      assert.ok(fixed.ids, `${shown}: ${JSON.stringify(fixed)}`);
      count++;
    }
    assert.ok(count >= 20, `${count} mistakes`);
  });
}

/** A flag, the same setting with the same text, and the advice. */
const NOTATIONS = [
  ['--loss 0,05', { faults: { loss: '0,05' } }, 'if you mean 0.05, write it with a point'],
  // As a list, these two would be valid.
  ['--fan-out 1,02', { fanOut: '1,02' }, '"1,02" is not valid'],
  ['--seed 1,000', { seed: '1,000' }, 'if you mean 1000, write it without a comma'],
  ['--loss 0,25', { faults: { loss: '0,25' } }, 'if you mean 0.25, write it with a point'],
  ['--crash 10.0@1', { faults: { crash: { share: 10, at: 1 } } }, 'if you mean 10 %, write 0.1'],
] as const;

test('a number in another notation is rejected, with the way to write it', async () => {
  for (const [flag, settings, advice] of NOTATIONS) {
    for (const { problems } of [
      await planArguments(`--nodes 9 ${flag}`.split(' ')),
      await INTERFACES.form({ ...BASE, ...settings }),
      await INTERFACES.study({ ...BASE, ...settings }),
    ]) {
      assert.match(problems[0].text, advice);
      assert.not.match(problems[0].text, /\[\d+, 0\d/);
    }
  }
  const flags = (line) => planArguments(`--nodes 9 ${line}`.split(' '));
  assert.match((await flags('--loss 7%')).problems[0].text, 'if you mean 7 %, write 0.07');
  assert.match(
    (await flags('--algorithm weighted_factor --factor 1,05')).problems[0].text,
    'if you mean 1.05',
  );
  assert.is((await flags('--loss 0,0.05,0.1 --seed 01,02')).ids.length, 6);
});

test('the values in a fix can be pasted into code and into YAML', () => {
  const texts = ['source', '50ms', '007', 'true', 'a b', 'a: b', 'a, b', "it's", '#x', 'a\nb', ''];
  for (const value of [...texts, 5, false, { crash: { count: 1, at: '1s' } }, ['a', 2]]) {
    assert.equal(new Function(`return ${spellOption({ value })}`)(), { value });
    assert.equal(parse(spellYaml({ value }).slice(1, -1)), { value });
  }
});

test.run();
