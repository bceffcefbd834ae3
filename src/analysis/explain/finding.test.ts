import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { spellOption } from '../../base/errors/index.ts';
import { needs } from '../../base/needs.fixture.ts';
import { slow } from '../../base/slow.fixture.ts';
import { createTarget, SEND_ONCE } from '../../simulator/fuzz/fuzz.fixture.ts';
import { loadWasmProtocol } from '../../simulator/programs/index.ts';
import { floodModule } from '../../simulator/programs/programs.fixture.ts';
import { createFuzzWorker, findViolation } from './finding.ts';

async function find(handlers, faults, { settings = {}, ...options } = {}) {
  const target = await createTarget(handlers, { faults, settings: { nodes: 2, ...settings } });
  return findViolation(target, {
    seed: 1,
    runs: 1000,
    budget: 1e6,
    jobs: 1,
    signal: new AbortController().signal,
    spell: spellOption,
    startWorker: (signal) => createFuzzWorker(target, signal),
    ...options,
  });
}

test('an interrupted search counts the finished runs of its series, and does not pass', async () => {
  const stop = new AbortController();
  let finished = 0;
  const onRun = () => ++finished === 4 && stop.abort();
  const { verdict, runs, isOutOfTime, objection } = await find({}, ['pause'], {
    signal: stop.signal,
    onRun,
  });
  assert.equal([verdict, runs, isOutOfTime], ['undecided', 4, false]);
  assert.is(objection.problem, 'the search was interrupted');
});

test('a finding is reported before it is shrunk, and outlasts an interruption', async () => {
  const stop = new AbortController();
  const onFound = (found) => stop.abort(found);
  const result = await find({}, ['partition'], { signal: stop.signal, onFound });
  assert.equal(result, stop.signal.reason);
  assert.equal([result.verdict, result.explanation], ['fails', null]);
  assert.ok(result.args.includes('--partition'));
});

test('a case without faults says what it needs instead', async () => {
  const inOrder = {
    start: () => ({ newest: -1 }),
    receive(node, from, item) {
      if (item > node.state.newest) node.deliver(item, from);
      node.state.newest = Math.max(item, node.state.newest);
    },
  };
  const impatient = {
    publish: (node, item) => SEND_ONCE.publish(node, { item, expires: node.now + 3 }),
    receive: (node, from, { item, expires }) => node.now < expires && node.deliver(item, from),
  };
  for (const [handlers, expected] of [
    [{ publish() {} }, /^This case needs no fault\.$/],
    [inOrder, /needs no fault, only jitter/],
    [impatient, /needs no fault, only a high enough latency/],
  ])
    assert.match((await find(handlers, ['pause'])).cause, expected);
  assert.is((await find({}, ['partition'])).cause, null);
});

slow(needs(test, 'Node 24'))(
  'a burst finds a deadlock, whose explanation ends where the reads stop',
  async () => {
    const block = 'write(4, item); if (items.length == 100) sleep(100_000_000_000)';
    const { violations, options, explanation, warnings } = await find(
      loadWasmProtocol(await floodModule(block)),
      ['pause'],
    );
    assert.equal([violations[0].kind, options.items], ['unanswered', 101]);
    assert.match(
      explanation.join('\n'),
      /publishes item 100\n.*gets a read, and answers none from then on\nNot shown/,
    );
    assert.equal(
      warnings.map((text) => text.split(',')[0]),
      ['the program writes to a file'],
    );
  },
);

needs(test, 'Node 24')('finds a read that does harm, although no node ever stops', async () => {
  const drain =
    'if (type == "read" && items.length > 0) { if (load<u8>(scratch, 127)) items.length = 0; store<u8>(scratch, 1, 127); }';
  const program = loadWasmProtocol(await floodModule('', undefined, drain));
  const { violations, options } = await find(program, ['slow'], {
    runs: 6,
    settings: { items: 2 },
  });
  assert.equal([violations[0].kind, options.readInterval], ['forgotten', '0ms']);
});

needs(test, 'Node 24')("if the user's final reads stay open, the search is undecided", async () => {
  const late = 'if (type == "read" && items.length > 3) sleep(1000)';
  const program = loadWasmProtocol(await floodModule('', undefined, late));
  const { verdict, evidence, objection } = await find(program, ['slow'], {
    runs: 60,
    settings: { readInterval: 'end' },
  });
  assert.equal([verdict, evidence.runs > 0, objection.reason], ['undecided', true, 'sparse-reads']);
});

test.run();
