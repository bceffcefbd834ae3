import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../base/slow.fixture.ts';
import { hasFullViews, type TimedProtocol } from '../model/protocols/timed-protocol.ts';
import { TIMED_PROTOCOLS } from '../model/protocols/timed-protocols.ts';
import { checkTimedProtocol } from './timed-check.ts';

const { flood } = TIMED_PROTOCOLS;
const check = (changes: object) =>
  checkTimedProtocol({ ...flood, immutableMessages: false, ...changes }, 'mine.ts');

/** Returns flooding in which each copy is sent by this function, and read by the other. */
function sending(send: (node, peer: number, item: number) => void, read = (message) => message) {
  const forward = (node, item: number) => {
    for (const peer of node.neighbors()) send(node, peer, item);
  };
  return {
    publish: forward,
    receive(node, from, message) {
      const item = read(message);
      if (node.deliver(item, from)) forward(node, item);
    },
  };
}

/** Returns flooding that does something before it handles a copy. */
const receiving = (first: TimedProtocol['receive']) => ({
  receive(node, from, item) {
    first(node, from, item);
    flood.receive(node, from, item);
  },
});

for (const [name, protocol] of Object.entries(TIMED_PROTOCOLS)) {
  const declare = hasFullViews(protocol) ? slow(test) : test;
  declare(`${name} keeps all rules`, () => assert.equal(checkTimedProtocol(protocol, name), []));
}

test('accepts `unreachable` in a protocol whose messages are all urgent', () => {
  const urgent = sending((node, peer, item) => node.sendUrgent(peer, item, 200));
  assert.equal(check({ ...urgent, unreachable() {} }), []);
});

test('accepts shared constants, helpers on this, and timers that are no plain data', () => {
  const SIZES = { item: 100 };
  const findings = check({
    start: (node) => ({
      sizes: SIZES,
      parameters: node.parameters,
      peers: new Set(node.neighbors()),
    }),
    publish(node, item) {
      this.later(node, item);
    },
    receive(node, from, item) {
      if (node.deliver(item, from)) this.later(node, item);
    },
    later(node, item) {
      node.setTimer(node.random(), (next) => {
        for (const peer of next.sample(next.state.peers, 9)) next.send(peer, item, SIZES.item);
      });
    },
    timeout: (node, action) => action(node),
  });
  assert.equal(findings, []);
});

const oneState = { copies: 0 };
const onePart: number[] = [];
const seen = new Set<string>();
let copies = 0;

/** Protocols that break one rule. */
const WRONG: [what: string, check: string, message: RegExp, changes: object][] = [
  [
    'a counter with the same name as another result column',
    'runs',
    /^the counter hops has the same name as another result column/,
    { counters: { hops: 'mine', copies: 'mine' } },
  ],
  [
    'a handler that throws',
    'runs',
    /^receive of node \d+ failed at [\d.]+ms.*: oops$/,
    receiving(() => {
      throw new Error('oops');
    }),
  ],
  [
    'a handler that throws only after a fault',
    'runs',
    /^unreachable of node/,
    { unreachable: (node) => node.state.peers },
  ],
  [
    'a timer without timeout',
    'runs',
    /setTimer requires a "timeout" handler in the protocol/,
    { start: (node) => node.setTimer(1, 0) },
  ],
  [
    'a message with a Set',
    'runs',
    /contains an object of the class Set/,
    sending((node, peer) => node.send(peer, { ids: new Set() }, 1)),
  ],
  [
    'a state that is assigned',
    'runs',
    /node\.state cannot be set/,
    receiving((node) => {
      node.state = 1;
    }),
  ],
  [
    'defaults that settle() rejects',
    'runs',
    /settle\(\) rejects .*: never/,
    { settle: () => 'never' },
  ],
  [
    'onTimeout',
    'handlers called',
    /^"onTimeout" is never used.*did you mean timeout\?/,
    { onTimeout() {} },
  ],
  ['warmup', 'handlers called', /did you mean warmUp\?/, { warmup: 5 }],
  ['an unknown handler', 'handlers called', /the handlers are start, publish/, { tick() {} }],
  [
    'timeout without a timer',
    'handlers called',
    /^the "timeout" handler is never called/,
    { timeout() {} },
  ],
  [
    'unreachable with datagrams',
    'handlers called',
    /^the "unreachable" handler is never called/,
    { ...sending((node, peer, item) => node.sendDatagram(peer, item, 1)), unreachable() {} },
  ],
  [
    'one state for all',
    'own state',
    /^node\.state is shared by the nodes 0 and 1/,
    { start: () => oneState, ...receiving((node) => node.state.copies++) },
  ],
  [
    'one part in all states',
    'own state',
    /^node\.state\.log is shared by/,
    { start: () => ({ log: onePart }), ...receiving((node, from) => node.state.log.push(from)) },
  ],
  [
    'a variable that outlives a run',
    'own state',
    /variables/,
    sending((node, peer, item) => {
      const key = `${node.id} ${peer} ${item}`;
      if (!seen.has(key)) node.send(peer, item, 1);
      seen.add(key);
    }),
  ],
  [
    'a variable that each run resets',
    'own state',
    /variables/,
    {
      start: () => {
        copies = 0;
      },
      ...sending((node, peer, item) => node.send(peer, item, ++copies)),
    },
  ],
  [
    'a kept node',
    'own state',
    /^the node object passed to the "start" handler is used after/,
    { start: (node) => ({ node }), ...receiving((node) => node.state.node.id) },
  ],
  [
    'Math.random',
    'deterministic',
    /calls Math\.random.*use node\.random/,
    receiving(() => Math.random()),
  ],
  ['Date.now', 'deterministic', /calls Date\.now.*use node\.now/, receiving(() => Date.now())],
  ['new Date', 'deterministic', /calls Date,/, receiving(() => new Date())],
  [
    'performance.now',
    'deterministic',
    /calls performance\.now/,
    receiving(() => performance.now()),
  ],
  ['setInterval', 'deterministic', /use node\.setTimer/, { start: () => setInterval(() => {}, 1) }],
  ['an async handler', 'deterministic', /^the "end" handler is async/, { async end() {} }],
  [
    'forwarding every copy',
    'ends',
    /more than 50,000 messages/,
    { receive: (node, _, item) => flood.publish(node, item) },
  ],
  [
    'timers of 0',
    'ends',
    /repeat a timer with a delay of 0/,
    { start: (node) => node.setTimer(0, 0), timeout: (node) => node.setTimer(0, 0) },
  ],
  [
    'answers to answers',
    'ends',
    /still answer each other/,
    {
      receive: (node, from, item) => node.send(from, item, 1),
      publish: (node, item) => node.send(node.neighbors()[0], item, 1),
    },
  ],
  [
    'a send to a stranger',
    'neighbors',
    /^node 0 sends to 5, which is not its neighbor/,
    { end: (node) => node.id === 0 && node.send(5, 0, 1) },
  ],
  [
    'no forwarding',
    'delivery',
    /only 20 of the 55 expected deliveries/,
    { receive: (node, from, item) => node.deliver(item, from) },
  ],
];

for (const [what, rule, message, changes] of WRONG) {
  test(`names ${what}, and nothing else`, () => {
    const findings = check(changes);
    assert.equal(
      findings.map(({ check, isHarmless }) => [check, isHarmless]),
      [[rule, false]],
      JSON.stringify(findings),
    );
    assert.match(findings[0].message, message);
  });
}

const { hyparview } = TIMED_PROTOCOLS;
const example = new URL('../../../examples/protocols/heartbeat.ts', import.meta.url);
const { default: heartbeat } = await import(example.href);
const reported = new Set();
const WRONG_MEMBERSHIP = [
  ['no detection', 'views', /has a crashed node in its view/, { ...hyparview, unreachable() {} }],
  [
    'no joining',
    'views',
    /the views connect only 1 of 12 nodes/,
    { membership: { views: 'partial' }, receive() {} },
  ],
  [
    'a newcomer that is ignored',
    'views',
    /some running nodes are missing from the views of other/,
    {
      ...heartbeat,
      receive: (node, from, named) =>
        node.beliefOf(from) === 'alive' && heartbeat.receive(node, from, named),
    },
  ],
  [
    'impatience',
    'views',
    /a running node is declared dead/,
    {
      ...heartbeat,
      receive(node, from, named) {
        heartbeat.receive(node, from, named);
        node.believe(from, 'dead');
        node.believe(from, 'alive');
      },
    },
  ],
  [
    'shared state',
    'own state',
    /behaves differently/,
    {
      ...heartbeat,
      timeout(node) {
        if (!reported.has(node.id)) node.random();
        reported.add(node.id);
        heartbeat.timeout(node);
      },
    },
  ],
  [
    'items that go nowhere',
    'delivery',
    /only 0 of the 55 expected deliveries/,
    { ...heartbeat, publish() {} },
  ],
  [
    'wrong defaults',
    'runs',
    /^defaults\(\) returned an invalid items/,
    { ...heartbeat, defaults: () => ({ items: -1 }) },
  ],
];

test('accepts a membership protocol without publish', () =>
  assert.equal(checkTimedProtocol(heartbeat, 'mine.ts'), []));

for (const [what, rule, message, protocol] of WRONG_MEMBERSHIP) {
  test(`names ${what} in a membership protocol, and nothing else`, () => {
    const findings = checkTimedProtocol({ summary: 'mine', ...protocol }, 'mine.ts');
    assert.equal(
      findings.map(({ check }) => check),
      [rule],
      JSON.stringify(findings),
    );
    assert.match(findings[0].message, message);
  });
}

test('says that a changed message is harmless', () => {
  const findings = check(
    sending(
      (node, peer, item) => node.send(peer, [item], 1),
      (items) => items.pop(),
    ),
  );
  assert.equal(
    findings.map(({ check, isHarmless }) => [check, isHarmless]),
    [['message changed', true]],
  );
  assert.match(findings[0].message, 'the sender and other receivers will not see');
});

test('verifies that a protocol with immutableMessages changes no message that it has sent', () => {
  const rules = (create, onSent = () => {}, onReceived = () => {}) => {
    function forward(node, item) {
      const message = { item, data: create() };
      for (const peer of node.neighbors()) node.send(peer, message, 10);
      onSent(message);
    }
    const receive = (node, from, message) => {
      onReceived(message);
      if (node.deliver(message.item, from)) forward(node, message.item);
    };
    const findings = check({ immutableMessages: true, publish: forward, receive });
    assert.ok(findings.every(({ isHarmless }) => !isHarmless));
    return findings.map(({ check }) => check);
  };
  const change = ({ data }) => data[0]++;
  for (const create of [() => [1], () => Uint8Array.of(1)]) {
    assert.equal(rules(create), []);
    assert.equal(rules(create, change), ['immutable messages']);
    assert.equal(rules(create, undefined, change), ['immutable messages']);
  }
  assert.equal(
    rules(
      () => [],
      ({ data }) => data.push(1),
    ),
    ['immutable messages'],
  );
  assert.equal(
    rules(() => new Set()),
    ['runs'],
  );
});

test('tries each preset', () => {
  const [finding] = check({
    parameters: { isDeaf: { description: 'x', type: 'boolean', default: false } },
    presets: { deaf: { isDeaf: true } },
    receive: (node, from, item) => node.parameters.isDeaf || flood.receive(node, from, item),
  });
  assert.equal(
    [finding.check, finding.testCase],
    ['delivery', '12 nodes with 4 neighbors each, preset deaf'],
  );
});

test.run();
