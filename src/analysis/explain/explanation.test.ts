import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { checkRun } from '../../simulator/checks/check-run.ts';
import { planRun } from '../../simulator/checks/checks.fixture.ts';
import { explain } from './explanation.ts';
import { formatSteps } from './steps.ts';

const BURST = { items: 300, itemInterval: '2ms' };

/** Returns the text that explains the first violation of a run. */
async function explainRun(handlers, settings = {}) {
  const run = await planRun(handlers, settings);
  const { violations } = await checkRun(run);
  const [explanation] = await explain(run, [violations[0]]);
  return formatSteps(explanation).join('\n');
}

const send = (node, peer, message) => node.sendDatagram(peer, message, 10);

/** The source sends each item to all others, except where `skips` says so. */
const direct = (skips = (_peer, _item) => false) => ({
  publish(node, item) {
    for (const peer of node.neighbors()) if (!skips(peer, item)) send(node, peer, item);
  },
  receive: (node, from, item) => node.deliver(item, from),
});

function fail() {
  throw new Error('broken');
}

test('lists faults, events and messages in order, and says when the nodes fell silent', async () => {
  const text = await explainRun(direct(), {
    faults: { partition: { nodes: [1], from: '0s', until: '1s' } },
  });
  assert.equal(text.split('\n'), [
    ' 0.000s  a partition blocks messages between node 1 and the others',
    ' 0.000s  node 0 publishes item 0',
    ' 0.000s  0 → 1: item 0, dropped by the partition',
    ' 1.000s  the partition of node 1 ends',
    '10.000s  the run ends: node 1 never got item 0',
    'No node sent anything after 0.000s.',
  ]);
});

test('does not call the exact time of a delivery estimated', async () => {
  const skipping = direct((peer) => peer === 2);
  assert.match(
    await explainRun(skipping, { nodes: 3 }),
    /^ 0\.050s {2}node 1 [^(\n]*item 0[^(\n]*$/m,
  );
});

test('says nothing of silence if a handler fails', async () => {
  const start = (node) => void node.setTimer(5000, 0);
  assert.match(await explainRun({ ...direct(), start, timeout: fail }), /the run fails$/);
});

test('equal messages share a line until the faults change, and silence is only that of their receiver', async () => {
  const repeating = (choosePeer) => ({
    publish: (node) => node.setTimer(0, 0),
    timeout(node, tick) {
      send(node, choosePeer(tick), { kind: 'ping' });
      node.setTimer(1000, tick + 1);
    },
  });
  const settings = { nodes: 3, faults: { pause: { nodes: [2], from: '2500ms', until: '4500ms' } } };
  const text = await explainRun(
    repeating(() => 1),
    settings,
  );
  assert.match(text, '(the same 3 times, until 2.000s)');
  assert.match(text, '(the same 2 times, until 4.000s)');
  assert.not.match(text, 'No node');
  const turning = repeating((tick) => (tick < 2 ? 1 : 2));
  assert.match(
    await explainRun(turning, settings),
    'No node sent anything to node 1 after 1.000s.',
  );
});

test('if a node of a large run gets nothing, shows where the item went instead', async () => {
  const never = await explainRun(
    direct((peer) => peer === 7),
    { nodes: 10 },
  );
  assert.match(never, '0 → 1: item 0,');
  assert.match(never, 'No node sent anything to node 7.\nNot shown: 4 other messages.');
  const stopping = direct((peer, item) => peer === 7 && item >= 200);
  const later = await explainRun(stopping, { nodes: 10, ...BURST });
  assert.match(later, '0 → 1: item 200,');
  assert.match(later, '0 → 7: item 199,');
  assert.match(later, 'No node sent anything to node 7 after item 200 was published.');
  assert.match(await explainRun({}), /No node sent anything\.$/);
});

test('shows the warm-up only if nothing is sent after it', async () => {
  const greeting = {
    warmUp: 1000,
    start(node) {
      if (node.id === 0) send(node, 1, { kind: 'hello' });
    },
  };
  for (const nodes of [2, 10])
    assert.match(await explainRun(greeting, { nodes }), '-1.000s  0 → 1: hello');
  assert.not.match(await explainRun({ ...greeting, publish: direct().publish }), 'hello');
});

test('in a burst, shows the messages and the replies around the item', async () => {
  function receive(node, from, item) {
    if (node.id === 0) return;
    if (item !== 101) node.deliver(item, from);
    send(node, from, { kind: 'ack', item });
  }
  const text = await explainRun({ ...direct(), receive }, BURST);
  for (const item of [100, 101, 102]) {
    assert.match(text, `0 → 1: item ${item},`);
    assert.match(text, `1 → 0: ack {item:${item}}`);
  }
  assert.not.match(text, 'item 0,');
});

test('finds the messages of an item among more than it can keep', async () => {
  const chatty = {
    publish(node, item) {
      send(node, 1, item);
      for (let part = 0; part < 200; part++)
        send(node, 1, { kind: 'noise', id: `${item}_${part}` });
      if (item === 219) send(node, 1, { kind: 'retry', item: 101 });
    },
    receive: (node, from, item) => item < 101 && node.deliver(item, from),
  };
  const text = await explainRun(chatty, { ...BURST, items: 220 });
  for (const part of ['1: item 101,', '1: item 102,', 'retry {item:101}']) assert.match(text, part);
});

test('long batches show the item, and are the same only if they are equal in full', async () => {
  const batching = {
    publish: (node, item) => send(node, 1, [...Array(item + 1).keys()]),
    receive: (node, from, items) => items.length <= 101 && node.deliver(items.at(-1), from),
  };
  const text = await explainRun(batching, BURST);
  assert.match(text, /item \[0,1,2,.*….*,100,101\], arrives/);
  assert.not.match(text, 'the same');
});

test('for an error, shows what the node got last, and from whom', async () => {
  const receive = (_node, _from, item) => item === 101 && fail();
  const burst = await explainRun({ ...direct(), receive }, BURST);
  assert.match(burst, /item 100, arrives.*\n.*item 101, arrives at 0.252s/);
  assert.not.match(burst, 'item 102,');
  const crowd = {
    start: (node) => void node.setTimer(100 * node.id, 0),
    timeout: (node) => node.id > 0 && send(node, 0, { kind: 'hello' }),
    receive: (_node, from) => from === 9 && fail(),
  };
  assert.match(await explainRun(crowd, { nodes: 10 }), '9 → 0: hello');
});

test('a message does not arrive after the end of the run', async () => {
  const text = await explainRun(direct(), {
    latency: '3s',
    duration: '2s',
    faults: { restart: { nodes: [1], from: '100ms', until: '1s' } },
  });
  assert.match(text, 'would arrive at 3.000s');
  assert.not.match(text, 'receives');
});

test('a node gets an item once, and once more after a restart', async () => {
  const repeating = {
    ...direct(),
    publish: (node, item) => node.setTimer(0, item),
    timeout(node, item) {
      send(node, 1, item);
      node.setTimer(1000, item);
    },
  };
  const text = await explainRun(repeating, {
    nodes: 3,
    faults: { restart: { nodes: [1], from: '2s', until: '3s' } },
  });
  assert.equal(text.match(/\S+(?= {2}node 1 gets)/g), ['0.050s', '3.050s']);
});

test.run();
