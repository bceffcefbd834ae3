import { Command } from 'commander';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { settingOptions } from '../../apps/cli/flags/setting-flags.ts';
import { simulate } from '../../apps/library/index.ts';
import { splitCamelCase } from '../../base/text/index.ts';
import { PARAMETER_FIELDS } from '../../strategies/parameter-fields.ts';
import { namesWhere, SETTINGS, settingsWhere, simulationSpec } from './settings.ts';

const RING = '0 1\n1 2\n2 3\n3 0';
const rowOf = async (options) =>
  (await simulate(RING, { seed: 1, repetitions: 1, start: 'source', ...options })).rows[0];

test('a spec has the defaults that released ids contain, and no others', () => {
  assert.equal(Object.keys(simulationSpec.parse({ graphSelector: { matchLabels: {} } })), [
    'graphSelector',
    'algorithm',
    'repetitions',
    'visualize',
    'parameters',
    'aggregate',
    'tolerance',
    'schedule',
    'redraw',
    'simulationProperties',
  ]);
});

test('a setting at its default changes neither the id nor the row', async () => {
  const plain = await rowOf({ schedule: 'asynchronous' });
  const defaults = settingsWhere((one) => one.default !== undefined && one.isInLibrary !== false);
  assert.ok(defaults.length >= 5);
  for (const [name, setting] of defaults) {
    assert.equal(await rowOf({ schedule: 'asynchronous', [name]: setting.default }), plain, name);
  }
});

test('other values change the id, and have a column', async () => {
  const plain = await rowOf({ schedule: 'asynchronous' });
  const cases = [
    [{ protocol: 'push' }, 'protocol', 'push'],
    [{ fanOut: 2 }, 'fan_out', 2],
    [{ interest: { k: 2 } }, 'interest', 'feedback counter 2'],
    [{ sources: 2 }, 'sources', 2],
    [{ clock: { rate: 'degree' } }, 'clock_rate', 'degree'],
    [{ faults: { loss: 0.1 } }, 'faults', 'loss 0.1'],
    [{ until: { fixed: 3 } }, 'until', 'fixed 3'],
  ];
  for (const [options, column, cell] of cases) {
    const row = await rowOf({ schedule: 'asynchronous', ...options });
    assert.is(row[column], cell);
    assert.is(plain[column], undefined);
    assert.is.not(row.id, plain.id);
  }
});

test('every setting has a flag with its name, its help and its default', () => {
  const command = new Command();
  for (const topic of [
    'graphs',
    'algorithms',
    'messages',
    'values',
    'faults',
    'network',
    'workload',
    'runs',
    'output',
  ])
    settingOptions(command, topic);
  const { options } = command;
  const others = ['parameters', 'faults'];
  for (const name of namesWhere(({ flag }) => flag !== null)) {
    const option = options.find(({ long }) => long === `--${splitCamelCase(name, '-')}`);
    if (!others.includes(name)) assert.match(option.description, 'default: ', name);
  }
  const fanOut = options.find(({ long }) => long === '--fan-out');
  assert.is(fanOut.description, `${SETTINGS.fanOut.help} (default: 1)`);
  assert.is(fanOut.parseArg('1000'), 1000);
});

test('strategies know which of their parameters are fields of a Simulation', () => {
  assert.equal(
    namesWhere(({ role }) => role === 'parameter'),
    ['algorithm', ...PARAMETER_FIELDS, 'parameters'],
  );
});

test.run();
