import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../base/needs.fixture.ts';
import { complete } from '../../graph/generators/index.ts';
import { outage } from '../engine/events/membership.fixture.ts';
import { broadcastOf } from '../engine/events/run.fixture.ts';
import { createTimedRun } from '../engine/events/run.ts';
import { loadWasmProtocol } from './index.ts';
import { parseMessage, rewriteMessage } from './messages.ts';
import { floodModule } from './programs.fixture.ts';

const withModules = needs(test, 'Node 24');

/** Builds a flooding program, and returns a function that runs it on three nodes and lists their input of one type. */
async function listenTo(onLine = '', declaration = undefined) {
  const program = loadWasmProtocol(await floodModule('', declaration, `write(2, line); ${onLine}`));
  return (type, { run = 1, time = {}, ...settings } = {}) => {
    const host = broadcastOf(program, {
      graph: complete(3),
      warmUp: 2e6,
      duration: 10e6,
      ...settings,
    });
    const entries = [];
    const onLog = (entry) => entries.push(entry);
    createTimedRun({ ...host, time: { ...host.time, ...time } }, run, undefined, { onLog }).advance(
      Infinity,
    );
    return entries.filter(({ text }) => text.includes(`"type":"${type}"`));
  };
}

const listTimes = (entries) => entries.map(({ time }) => time);
const FORMER = { time: { hasFormerPrograms: true } };

withModules('all nodes get their topology at one time, which differs between runs', async () => {
  const list = await listenTo();
  const [first, second] = [1, 2].map((run) => listTimes(list('topology', { run })));
  assert.equal(first, Array(3).fill(first[0]));
  assert.ok(first[0] >= -1000 && first[0] < 0 && first[0] !== second[0]);
  assert.equal(listTimes(list('topology', FORMER)), listTimes(list('init')));
});

withModules(
  'no message comes before the topology, and a declared warm-up is not shortened',
  async () => {
    const greeting = await listenTo(`if (type == "init") send("n1", '"type":"hello"')`);
    const [hello] = greeting('hello');
    const topology = greeting('topology').find(({ node }) => node === 1);
    assert.is(topology.time, hello.time);
    const declaring = await listenTo('', { warmUp: 2000 });
    assert.equal(listTimes(declaring('topology')), listTimes(declaring('init')));
  },
);

withModules('a node that waits for a timer gets its topology at once', async () => {
  const list = await listenTo(
    `if (type == "init") { send(from, '"type":"init_ok"'); sleep(1000); }`,
  );
  assert.ok(list('topology').every(({ time }) => time <= -999));
});

withModules('final reads come only when a node stops or resumes, and at the end', async () => {
  const list = await listenTo();
  const time = { readInterval: 10e6, hasFinalReads: true };
  assert.equal(listTimes(list('read', { time })), [10_000, 10_000, 10_000]);
  const faults = { loss: 0, partitions: [], outages: [outage([2], 1)] };
  assert.equal(listTimes(list('read', { time, faults })), [1000, 1000, 1000]);
  assert.ok(listTimes(list('read', { time: { readInterval: 10e6 } })).includes(50));
});

withModules(
  'a receiver sees only the last value of a repeated key, and numbers as they were written',
  async () => {
    const numbers = '"n":[18446744073709551615,1.0]';
    const list = await listenTo(
      `if (type == "topology") send("n1", '"type":"x", "type":"y",${numbers}')`,
    );
    assert.equal(
      list('y').map(({ text }) => /"body":(.*),"id"/.exec(text)[1]),
      Array(3).fill(`{"type":"y",${numbers}}`),
    );
    assert.is(list('x', FORMER).length, 3);
  },
);

test('rewriting keeps the value of any message', () => {
  const keepsValue = fc.property(fc.jsonValue(), (value) => {
    const message = { dest: 'n1', body: { value } };
    const line = JSON.stringify(message, null, 1).replaceAll('\n', '');
    assert.is(rewriteMessage(line, parseMessage(line)), JSON.stringify(message));
  });
  fc.assert(keepsValue, { seed: 1 });
});

test.run();
