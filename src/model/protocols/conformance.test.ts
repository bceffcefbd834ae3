import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { loadPluginFile } from '../../base/plugins/index.ts';
import { BUILTIN_PROTOCOLS, PUSH_PULL } from './builtin-protocols.ts';
import { checkProtocol } from './conformance.ts';
import type { Protocol } from './protocol.ts';
import { PROTOCOL } from './protocols.ts';

for (const [name, protocol] of Object.entries(BUILTIN_PROTOCOLS)) {
  test(`${name} keeps all rules`, () => assert.equal(checkProtocol(protocol), []));
}

test('the example keeps all rules', async () => {
  const file = new URL('../../../examples/protocols/hear-twice.ts', import.meta.url);
  const { code: protocol } = await loadPluginFile(PROTOCOL, fileURLToPath(file));
  assert.equal(checkProtocol(protocol), []);
});

const MINIMUM: Protocol = { ...PUSH_PULL, aggregates: ['minimum'], keepsMean: false };
const MEAN: Protocol = { ...PUSH_PULL, aggregates: ['mean'] };
const { say, hear, isNews } = PUSH_PULL;
let calls = 0;

/** Protocols that break one rule. */
const WRONG: [check: string, wrong: Protocol][] = [
  ['runs', { ...MINIMUM, say: () => void Object(null).no.such }],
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
  test(`reports a protocol that breaks the rule: ${check} (${index})`, () => {
    const findings = checkProtocol(wrong);
    assert.ok(
      findings.some((finding) => finding.check === check),
      JSON.stringify(findings, null, 2),
    );
  });
}

test.run();
