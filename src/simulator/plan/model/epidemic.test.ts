import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { simulate } from '../../../apps/library/index.ts';
import push from '../../model/protocols/builtin/push.ts';

const PATH = 'a b\nb c\nc d\n';
const SIR = { protocol: 'sir', beta: 0.5, gamma: 0.5 };
const rowsOf = async (options) =>
  (await simulate(PATH, { seed: 1, repetitions: 1, ...options })).rows;

const REFUSED = [
  [{ protocol: 'sir', gamma: 0.5 }, /needs the probability .* passes the rumor.*beta: 0.2/],
  [{ protocol: 'sir', beta: 0.5 }, /needs the probability .* stops.*gamma: 0.2/],
  [{ ...SIR, protocol: 'si' }, /is sir with gamma 0: remove "gamma"/],
  [{ ...SIR, protocol: ['cascade', 'si'] }, /is sir with gamma 1: remove "gamma"/],
  [{ ...SIR, protocol: 'sis' }, /sis is not supported: .*no final size/],
  [{ ...SIR, protocol: 'push' }, /"beta" applies only to the built-in protocols/],
  [{ ...SIR, protocol: ['sir', 'flood'] }, /simulate them separately/],
  [{ ...SIR, schedule: 'ascending' }, /synchronous rounds: remove "schedule"/],
  [{ ...SIR, schedule: 'asynchronous' }, /remove "schedule"/],
  [{ ...SIR, latency: '5ms' }, /remove "latency"/],
  [{ ...SIR, fanOut: 2 }, /remove "fanOut"/],
  [{ ...SIR, algorithm: 'default_memory' }, /remove "algorithm"/],
  [{ ...SIR, interest: { k: 2 } }, /remove "interest"/],
  [{ ...SIR, start: 'random' }, /remove "start"/],
  [{ ...SIR, aggregate: 'mean' }, /remove "aggregate"/],
  [{ ...SIR, until: { fixed: 3 } }, /remove "until"/],
];

test('refuses what contradicts a model, and names the setting', async () => {
  for (const [options, problem] of REFUSED) {
    const error = await rowsOf(options).catch((thrown) => thrown);
    assert.match(String(error.message), problem, `${JSON.stringify(options)}: ${error.message}`);
  }
});

test('stating what a model implies gives the same simulation', async () => {
  const cascade = { protocol: 'cascade', beta: 0.5 };
  const implied = { gamma: 1, schedule: 'synchronous', start: 'source', fanOut: 1 };
  assert.equal(await rowsOf({ ...cascade, ...implied }), await rowsOf(cascade));
});

test('each protocol of a list gets the settings that it has, and the same conditions', async () => {
  const protocol = ['sir', 'si', 'cascade', 'push'];
  const rows = await rowsOf({ protocol, beta: 0.5, gamma: [0.2, 0.4], fanOut: 2, source: 'a' });
  assert.equal(
    rows.map((row) => [row.protocol, row.beta, row.gamma, row.fan_out].join()),
    ['sir,0.5,0.2,', 'sir,0.5,0.4,', 'si,0.5,0,', 'cascade,0.5,1,', 'push,,,2'],
  );
  assert.ok(rows.every(({ schedule, source }) => schedule === 'synchronous' && source === 'a'));
});

test('a custom protocol keeps the name of a model, and is no epidemic', async () => {
  const [expected] = await rowsOf({ protocol: 'push' });
  for (const protocol of ['sir', 'si', 'cascade', 'sis']) {
    const [row] = await rowsOf({ protocol, protocols: { [protocol]: { ...push } } });
    assert.equal(
      [row.schedule, row.messages, row.peak],
      ['ascending', expected.messages, undefined],
    );
  }
});

test('parameters and counters keep the names of the settings and outcomes of epidemics', async () => {
  const counting = {
    summary: 'counts',
    parameters: { beta: { type: 'number', description: 'any', default: 1 } },
    counters: { gamma: 'any', peak: 'any', final_size: 'any' },
    publish(node) {
      for (const name of Object.keys(counting.counters)) node.count(name, node.parameters.beta);
    },
    receive() {},
  };
  const [row] = await rowsOf({
    protocol: 'sir',
    protocols: { sir: counting },
    parameters: { beta: 8 },
    items: 1,
  });
  // Counters are per node.
  assert.equal([row.beta, row.gamma, row.peak, row.final_size], [8, 2, 2, 2]);
});

test.run();
