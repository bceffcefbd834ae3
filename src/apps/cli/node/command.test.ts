import { type ChildProcess, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { parseEnv } from 'node:util';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../../base/needs.fixture.ts';
import { readNodeOptions } from '../../../node/environment.ts';
import { startNode } from '../../../node/served-node.fixture.ts';
import { NODE_VARIABLES } from '../../../node/variables.ts';
import { formatAddress, parseAddress } from '../../../server/address.ts';
import { freePort } from '../../../server/free-port.fixture.ts';
import { within } from '../../../server/within.fixture.ts';
import { commandLine, gossip, gossipWith, inFolder, startGossip } from '../command.fixture.ts';

/** Starts a host as a child process with open standard input. `stop` calls its method Stop. */
async function startHost() {
  const { child, ended } = startGossip('host', '--with-parent', '--port', '0', '--peer-port', '0');
  const [line] = await within('a host says its ports', once(child.stdout!, 'data'));
  const url = `http://127.0.0.1:${JSON.parse(String(line)).port}/gossip.v1.HostService/Stop`;
  const headers = { 'content-type': 'application/json' };
  const stop = async () => (await fetch(url, { method: 'POST', headers, body: '{}' })).text();
  return { child, ended, stop };
}

/** Kills a host that is still running. Does not use child.kill, which on Deno also closes standard input. */
function end({ exitCode, signalCode, pid }: ChildProcess): void {
  if (exitCode === null && signalCode === null) process.kill(pid!, 'SIGKILL');
}

test('a host exits with 0 after a stop request while its parent runs', async () => {
  const { child, ended, stop } = await startHost();
  try {
    assert.is(await stop(), '{}');
    assert.is((await within('leaving after Stop', ended)).code, 0);
  } finally {
    end(child);
  }
});

needs(test, 'POSIX')('a host exits with 143 after SIGTERM while its parent runs', async () => {
  const { child, ended } = await startHost();
  try {
    process.kill(child.pid!, 'SIGTERM');
    assert.is((await within('leaving after SIGTERM', ended)).code, 143);
  } finally {
    end(child);
  }
});

test('a host exits when its parent is gone', async () => {
  const { child, ended } = await startHost();
  try {
    child.stdin!.end();
    assert.is((await within('leaving with its parent', ended)).code, 1);
  } finally {
    end(child);
  }
});

test('a host that other machines can reach requires a token, certificates or --no-token', async () => {
  const ports = ['--port', '0', '--peer-port', '0', '--host', '0.0.0.0'];
  const { code, stderr } = await gossip('host', ...ports);
  assert.is(code, 2);
  assert.match(
    stderr,
    /^gossip: everyone who can reach 0\.0\.0\.0 .* require authentication with GOSSIP_TOKEN .* --no-token\n$/,
  );
  const { child, ended } = startGossip('host', '--with-parent', '--no-token', ...ports);
  await within('a host says its ports', once(child.stdout!, 'data'));
  child.stdin!.end();
  assert.is((await within('leaving with its parent', ended)).code, 1);
});

needs(test, 'IPv6')('a host with --host ::, as in a pod, listens on both families', async () => {
  const ports = ['--port', '0', '--peer-port', '0', '--host', '::'];
  assert.match((await gossip('host', ...ports)).stderr, /everyone who can reach :: could control/);
  const { child } = startGossip('host', '--with-parent', '--no-token', ...ports);
  try {
    const [line] = await within('a host says its ports', once(child.stdout!, 'data'));
    const { port, peerAddress } = JSON.parse(String(line));
    for (const host of ['127.0.0.1', '::1']) {
      assert.is((await fetch(`http://${formatAddress({ host, port })}/healthz`)).status, 200);
      const peer = connect({ ...parseAddress(peerAddress), host });
      await once(peer, 'connect');
      peer.destroy();
    }
  } finally {
    end(child);
  }
});

test('gossip node without its variables names them, and a near miss', async () => {
  const { code, stderr } = await gossipWith({ NEIGHBOURS: 'b' }, 'node');
  assert.is(code, 2);
  assert.match(stderr, /NEIGHBOURS is ignored: .* rename it to NEIGHBORS/);
  assert.match(stderr, 'NEIGHBORS is missing');
});

test('flags replace the variables of a node, even invalid ones such as service links', async () => {
  const link = 'tcp://127.0.0.1:23811';
  const invalid = { GRPC_PORT: link, PEER_PORT: link, PEER_HOST: '', ALLOW_ORIGINS: '*' };
  const { child, listening, ended } = startNode(
    { HOSTNAME: 'a', NEIGHBORS: 'b=127.0.0.1:23912', ...invalid },
    '--port=0',
    '--peer-port=0',
    '--host=127.0.0.1',
    '--allow-origin=http://localhost',
  );
  await Promise.race([listening, ended]);
  child.kill();
  assert.match((await ended).said, '"listening"');
});

test('a server whose two ports are the same names both, and blames no other process', async () => {
  const port = String(await freePort());
  const variables = { HOSTNAME: 'a', NEIGHBORS: 'b=127.0.0.1:1', GRPC_PORT: port, PEER_PORT: port };
  const node = await gossipWith(variables, 'node');
  assert.match(node.stderr, /by this process, for PEER_PORT .*another port \(GRPC_PORT/);
  const host = await gossip('host', '--port', port, '--peer-port', port);
  assert.match(host.stderr, /by this process, for --peer-port; .*another port \(--port\)/);
  assert.equal([node.code, host.code], [2, 2]);
});

test('--variables: names near misses in the file and in the environment', () =>
  inFolder({ 'a.env': 'NODE_VAL=7' }, async (folder) => {
    const { stderr } = await gossipWith(
      { ALLOW_ORIGIN: 'True' },
      'node',
      `--variables=${folder}/a.env`,
    );
    assert.match(stderr, /ALLOW_ORIGIN is ignored.*NODE_VAL is ignored/s);
  }));

for (const words of [
  ['node', '--help'],
  ['help', 'node-service'],
]) {
  test(`gossip ${words.join(' ')} lists every variable, and two nodes that name each other`, async () => {
    const { stdout } = await gossip(...words);
    for (const name of Object.keys(NODE_VARIABLES.shape)) assert.match(stdout, `\n  ${name}\n`);
    const [a, b] = [...stdout.matchAll(/^ {2}(HOSTNAME=.*) gossip node$/gm)].map(([, line]) =>
      readNodeOptions(parseEnv(line.replaceAll(' ', '\n'))),
    );
    assert.equal(a.neighbors, [`${b.name}=127.0.0.1:${b.peerPort}`]);
    assert.equal(b.neighbors, [`${a.name}=127.0.0.1:${a.peerPort}`]);
    assert.match(stdout, `--hosts 127.0.0.1:${a.port},127.0.0.1:${b.port}`);
  });
}

needs(test, 'Node')('the program saves memory for a node service, but not for a host', () => {
  const spy = `process.getBuiltinModule('v8').setFlagsFromString = () => process.exit(7)`;
  const savesMemory = (...words) => {
    const [program, args] = commandLine(...words, '--help');
    return spawnSync(program, [`--import=data:text/javascript,${spy}`, ...args]).status === 7;
  };
  assert.ok(savesMemory('node'));
  assert.not(savesMemory('node', '--large-heap'));
  assert.not(savesMemory('host'));
});

test('--variables: refuses a near miss of a token in the environment', () =>
  inFolder({ 'a.env': 'HOSTNAME=a' }, async (folder) => {
    const args = ['node', `--variables=${folder}/a.env`];
    const { stderr } = await gossipWith({ GOSSIP_TOKN: 'secret' }, ...args);
    assert.match(stderr, 'GOSSIP_TOKN looks like GOSSIP_TOKEN');
  }));

needs(test, 'POSIX')('after SIGTERM, a node logs the entries that no neighbor has', () =>
  inFolder(
    { state: readFileSync('testing/data/saved-nodes/version-3.jsonl', 'utf8') },
    async (folder) => {
      const variables = {
        HOSTNAME: 'a',
        NEIGHBORS: 'b=127.0.0.1:1',
        GRPC_PORT: '0',
        PEER_PORT: '0',
      };
      const saving = { GOSSIP_PERIOD: '1s', STATE_FILE: `${folder}/state` };
      const { child, listening, ended } = startNode({ ...variables, ...saving });
      const url = `http://127.0.0.1:${(await listening).port}/gossip.v1.EntryService/Put`;
      const headers = { 'content-type': 'application/json' };
      const response = await fetch(url, {
        method: 'POST',
        headers,
        body: '{"key":"k","value":"v"}',
      });
      child.kill('SIGTERM');
      assert.is(await response.text(), '{}');
      const { code, said } = await ended;
      assert.match(said, /has confirmed the last writes.*"entries":4/);
      assert.not.match(said, 'interrupted');
      assert.is(code, 143);
    },
  ),
);

test.run();
