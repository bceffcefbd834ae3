import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../base/needs.fixture.ts';
import { slow } from '../../base/slow.fixture.ts';
import { TIMED_PROTOCOLS } from '../model/protocols/timed-protocols.ts';
import { loadWasmProtocol } from '../programs/index.ts';
import { floodModule } from '../programs/programs.fixture.ts';
import { checkProtocolFile } from './index.ts';
import { checkTimedProtocol } from './timed-check.ts';

const withModules = needs(test, 'Node 24');

const { flood } = TIMED_PROTOCOLS;
const folder = mkdtempSync(join(tmpdir(), 'gossip-check-'));
test.after(() => rmSync(folder, { recursive: true }));

slow(withModules)(
  'accepts a program that draws random numbers and writes to any node',
  async () => {
    const onItem = `if (random() < 128) send("n1", '"type":"hello"')`;
    const file = join(folder, 'mine.wasm');
    writeFileSync(file, await floodModule(onItem));
    assert.equal(await checkProtocolFile(file, 600), []);
  },
);

for (const [fault, onItem, finding] of [
  ['drops items', 'if (from.startsWith("n")) return', /^delivery: .*list their items in read_ok/],
  ['exits', 'if (item == "3") proc_exit(7)', /^runs: .*status 7/],
  [
    'passes an item on forever',
    `if (item == "0") { send(peers[0], '"type":"broadcast","message":0,"ttl":0'); return }`,
    /^ends: .*only the first time that it arrives/,
  ],
]) {
  slow(withModules)(`reports a program that ${fault}`, async () => {
    const findings = checkTimedProtocol(loadWasmProtocol(await floodModule(onItem)), 'mine.wasm');
    assert.match(findings.map(({ check, message }) => `${check}: ${message}`).join('\n'), finding);
  });
}

slow(withModules)('accepts a node that catches up on its deadlines when a message wakes it', () => {
  function tick(node) {
    if (node.now < node.state.due) return;
    node.state.due = node.now + 40;
    for (const peer of node.neighbors()) node.sendDatagram(peer, -1, 1);
  }
  const protocol = {
    ...flood,
    start(node) {
      node.setTimer(0, null);
      return { due: 0 };
    },
    timeout: tick,
    receive: (node, from, item) => (item < 0 ? tick(node) : flood.receive(node, from, item)),
  };
  assert.equal(checkTimedProtocol(protocol, 'mine.ts'), []);
});

test('disposes of each state once, also in restarts and replays', () => {
  const states = [];
  const protocol = {
    ...flood,
    start: () => states[states.push({ disposals: 0 }) - 1],
    disposeState: (state) => void state.disposals++,
  };
  assert.equal(checkTimedProtocol(protocol, 'mine.ts'), []);
  assert.equal([...new Set(states.map(({ disposals }) => disposals))], [1]);
});

test.run();
