import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { loadPluginFile } from '../../base/plugins/index.ts';
import { BUILTIN_PROTOCOLS, PUSH_PULL } from '../model/protocols/builtin-protocols.ts';
import type { Protocol } from '../model/protocols/protocol.ts';
import { PROTOCOL } from '../model/protocols/protocols.ts';
import { checkProtocol } from './exchange-check.ts';

for (const [name, protocol] of Object.entries(BUILTIN_PROTOCOLS)) {
  test(`${name} keeps all rules`, async () => assert.equal(await checkProtocol(protocol), []));
}

test('the example keeps all rules', async () => {
  const file = new URL('../../../examples/protocols/hear-twice.ts', import.meta.url);
  const { code: protocol } = await loadPluginFile(PROTOCOL, fileURLToPath(file));
  assert.equal(await checkProtocol(protocol), []);
});

const MINIMUM: Protocol = { ...PUSH_PULL, aggregates: ['minimum'], keepsMean: false };
const MEAN: Protocol = { ...PUSH_PULL, aggregates: ['mean'] };
const { say, hear, isNews } = PUSH_PULL;
let calls = 0;
const IN_TURN = { synchronous: false, fanOut: false, interest: false };

/** Returns a protocol whose nodes move towards each other by this share of their difference. */
const slow = (share: number): Protocol => ({
  ...MEAN,
  keepsMean: false,
  supports: IN_TURN,
  hear(node, [received]) {
    node.value += share * (received - node.value);
  },
});

/** Protocols that only seem to break a rule. */
const RIGHT: Record<string, Protocol> = {
  'only one node of an exchange tells that it is news': {
    ...MINIMUM,
    supports: IN_TURN,
    isNews: (node, [received]) => node.isInitiator && received !== node.value,
  },
  'say numbers its messages, but their order changes nothing': {
    ...MEAN,
    numbers: { message: 2, node: 1, neighbor: 1 },
    say: (node, message) => message.set([node.value, ++node.kept[0]]),
    hear(node, message) {
      if (message[1] !== node.keptForNeighbor[0]) hear(node, message);
      node.keptForNeighbor[0] = message[1];
    },
  },
};

for (const [name, protocol] of Object.entries(RIGHT)) {
  test(`no finding if ${name}`, async () => assert.equal(await checkProtocol(protocol), []));
}

test('the limit for slow protocols stays where it is', async () => {
  const checks = async (share: number) =>
    (await checkProtocol(slow(share))).map(({ check }) => check);
  assert.equal(await checks(0.0766), []);
  assert.equal(await checks(0.0764), ['agreement']);
});

/** Protocols that break one rule. */
const WRONG: [check: string, wrong: Protocol][] = [
  ['runs', { ...MINIMUM, say: () => void {}.no.such }],
  ['runs', { ...MINIMUM, say: (node) => void Object.assign(node, { aggregate: 'maximum' }) }],
  ['messages complete', { ...MINIMUM, numbers: { ...MINIMUM.numbers, message: 2 } }],
  ['numbers finite', { ...MINIMUM, say: (_, message) => void message.fill(Number.NaN) }],
  [
    'input unchanged',
    {
      ...MINIMUM,
      hear(node, message) {
        hear(node, message);
        message.fill(0);
      },
    },
  ],
  [
    'input unchanged',
    {
      ...MINIMUM,
      say(node, message) {
        say(node, message);
        node.value += 0;
      },
    },
  ],
  ['news', { ...MINIMUM, isNews: () => true }],
  ['news', { ...MINIMUM, isNews: () => false }],
  ['deterministic', { ...MINIMUM, say: (_, message) => void message.fill(calls++) }],
  ['agreement', { ...MINIMUM, hear() {}, isNews: () => false }],
  ['mean kept', { ...BUILTIN_PROTOCOLS.push, aggregates: ['mean'], keepsMean: true }],
  [
    'synchronous rounds',
    {
      ...MEAN,
      keepsMean: false,
      numbers: { message: 1, node: 1, neighbor: 0 },
      // Each answer differs from the last one, so that their order matters.
      say(node, message) {
        node.kept[0] = (node.kept[0] + 1) % 5;
        message[0] = node.value + (node.isInitiator ? 0 : node.kept[0] * 1e-7);
      },
      isNews: (node, message) => isNews(node, message),
    },
  ],
];

for (const [index, [check, wrong]] of WRONG.entries()) {
  test(`reports a protocol that breaks the rule: ${check} (${index})`, async () => {
    const findings = await checkProtocol(wrong);
    assert.ok(
      findings.some((finding) => finding.check === check),
      JSON.stringify(findings, null, 2),
    );
  });
}

test.run();
