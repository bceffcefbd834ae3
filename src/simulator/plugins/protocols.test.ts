import { createHash } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError } from '../../base/errors/errors.ts';
import { slow } from '../../base/slow.fixture.ts';
import { findMissingCode } from '../manifests/index.ts';
import { isTimedProtocol } from '../model/protocols/timed-protocol.ts';
import { checkProtocolFile, openProtocols, openStrategies } from './index.ts';

const GOOD = `export default {
  summary: 'as push', speakers: 'initiator', aggregates: ['minimum'],
  supports: { synchronous: true, fanOut: true, interest: true },
  numbers: { message: 1, node: 0, neighbor: 0 },
  say(node, message) { message[0] = node.value; },
  hear(node, message) { node.value = Math.min(node.value, message[0]); },
  isNews: (node, message) => message[0] < node.value,
};
`;

const test = suite('files with protocols', { directory: '' });

test.before.each((context) => {
  context.directory = mkdtempSync(join(tmpdir(), 'gossip-protocols-'));
});
test.after.each((context) => {
  rmSync(context.directory, { recursive: true });
});

/** Returns the message of the GossipError that a function throws. */
async function refusal(action: () => unknown): Promise<string> {
  try {
    await action();
  } catch (error) {
    assert.instance(error, GossipError, String(error));
    assert.is((error as GossipError).code, 'input');
    return (error as Error).message;
  }
  throw new Error('it should have been refused');
}

test('lists built-in protocols first, then files by name', async ({ directory }) => {
  for (const name of ['b-2.js', 'a_1.mjs', 'Shared.js', 'a.test.js', 'notes.md']) {
    writeFileSync(join(directory, name), GOOD);
  }
  const protocols = openProtocols([directory]);
  const builtin = ['push-pull', 'push', 'pull', 'push-sum', 'flow-updating'];
  const timed = ['flood', 'gossipsub', 'plumtree', 'swim', 'hyparview', 'scuttlebutt'];
  assert.equal(protocols.names(), [...builtin, ...timed, 'sir', 'si', 'cascade', 'a_1', 'b-2']);
  const { protocol, file, sha256 } = await protocols.load('b-2');
  assert.is(protocol.summary, 'as push');
  assert.is(file, join(directory, 'b-2.js'));
  assert.is(sha256, createHash('sha256').update(GOOD).digest('hex'));
  assert.is((await protocols.load('push')).sha256, null);
});

test('does not run a file with another SHA-256 than expected', async ({ directory }) => {
  writeFileSync(join(directory, 'other.js'), `globalThis.gossipRan = true; ${GOOD}`);
  const { load } = openProtocols([directory]);
  const sha256 = createHash('sha256').update(GOOD).digest('hex');
  assert.match(await refusal(() => load('other', sha256)), /other\.js was not run: its SHA-256 is/);
  assert.match(await refusal(() => load('other', null)), /a built-in protocol was expected/);
  assert.match(await refusal(() => load('push', sha256)), /push is a built-in protocol, but/);
  assert.not('gossipRan' in globalThis);
});

test('names the file, the invalid field and what it must be', async ({ directory }) => {
  const wrong: [from: string, to: string, message: RegExp][] = [
    ["summary: 'as push'", 'summary: 3', /summary is invalid: it must be a single-line string/],
    ["'initiator'", "'nobody'", /speakers is invalid: it must be 'both', 'initiator' or 'partner'/],
    ["['minimum']", '[]', /aggregates is invalid: it must have at least one entry/],
    [
      "['minimum']",
      "['sum']",
      /aggregates.0 is invalid: it must be "minimum", "maximum" or "mean"/,
    ],
    ['fanOut: true', 'fanOut: 1', /supports.fanOut is invalid: it must be true or false/],
    ['message: 1', 'message: 0', /numbers.message is invalid: it must be an integer from 1 to 64/],
    ['neighbor: 0', 'neighbor: 1e9', /numbers.neighbor is invalid: it must be an integer/],
    ['say(node', 'sum: {}, say(node', /sum.held is invalid: it must be a function \(node\)/],
    ['isNews:', 'news:', /isNews is invalid: it must be a function \(node, message\)/],
    ['export default', 'export const it =', /has no default export/],
  ];
  for (const [index, [from, to, message]] of wrong.entries()) {
    const name = `wrong-${index}`;
    writeFileSync(join(directory, `${name}.js`), GOOD.replace(from, to));
    const reported = await refusal(() => openProtocols([directory]).load(name));
    assert.match(reported, message);
    assert.match(reported, `${name}.js`);
  }
});

test('rejects the name of a built-in protocol, and unknown names', async ({ directory }) => {
  const { load } = openProtocols();
  assert.match(await refusal(() => load('pussh')), /unknown protocol "pussh"; did you mean push\?/);
  assert.match(await refusal(() => load('constructor')), /unknown protocol "constructor"/);
  writeFileSync(join(directory, 'push-sum.js'), GOOD);
  const reported = await refusal(() => openProtocols([directory]));
  assert.match(reported, /push-sum is a built-in protocol; give the file another name/);
});

test('an exchange protocol may have the name and the methods of a timed one', async ({
  directory,
}) => {
  writeFileSync(join(directory, 'flood.js'), GOOD.replace('summary:', 'receive() {}, summary:'));
  const { protocol } = await openProtocols([directory]).load('flood');
  assert.type(protocol.receive, 'function');
  assert.not.ok(isTimedProtocol(protocol));
});

test('stored code is missing although a built-in one has got its name', ({ directory }) => {
  const spec = { algorithm: 'edge_weighted_memory', protocol: 'flood' };
  const stored = { file: 'stored.js', sha256: '' };
  const missing = (codes, protocols = []) =>
    findMissingCode({ spec, ...codes }, openStrategies([], openProtocols(protocols)))?.name;
  assert.is(missing({ strategy: stored }), 'edge_weighted_memory');
  assert.is(missing({ strategy: null, protocol: stored }), 'flood');
  writeFileSync(join(directory, 'flood.js'), GOOD);
  assert.is(missing({ strategy: null, protocol: stored }, [directory]), undefined);
});

slow(test)('checks a file in its own thread', async ({ directory }) => {
  const file = join(directory, 'checked.js');
  writeFileSync(file, GOOD);
  assert.equal(await checkProtocolFile(file), []);
  writeFileSync(file, GOOD.replace('message[0] = node.value;', ''));
  const findings = await checkProtocolFile(file);
  assert.equal(
    findings.map(({ check }) => check),
    ['messages complete'],
  );
  writeFileSync(file, GOOD.replace('message[0] = node.value;', 'while (true);'));
  assert.match(
    await refusal(() => checkProtocolFile(file, 1)),
    /is still running say, hear or a handler after 1 s/,
  );
});

test.run();
