// node e2e/package/bundle/entries.ts PROGRAM FOLDER: starts a node of the program in a folder, and prints what `gossip kv` and
// `gossip members` say about it.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { findFreePorts } from '../../../src/server/free-port.fixture.ts';
import { waitFor } from './ask.ts';

const [, , program, folder] = process.argv;
const gossip = join(program, 'bin/gossip.js');
const backup = join(folder, 'backup.json');
const [port, peerPort] = await findFreePorts(2);
const env = {
  ...process.env,
  HOSTNAME: 'a',
  JOIN: `127.0.0.1:${peerPort}`,
  GRPC_PORT: `${port}`,
  PEER_PORT: `${peerPort}`,
  STATE_FILE: 'none',
  GOSSIP_NODE: `127.0.0.1:${port}`,
};
const start = (...args: string[]) => spawn(process.execPath, [gossip, ...args], { env });

function use(...args: string[]): void {
  const said = `${execFileSync(process.execPath, [gossip, ...args], { env })}`;
  console.log(`== gossip ${args.join(' ')}\n${said.replace(`${peerPort}`, 'PORT')}`);
}

const children = [start('node')];
try {
  await waitFor(`http://127.0.0.1:${port}/readyz`);
  use('kv', 'put', 'k', 'v');
  use('kv', 'export', '--output', backup);
  use('kv', 'delete', 'k');
  use('kv', 'import', backup);
  use('kv', 'get', 'k');
  use('kv', 'list');
  use('members');
  children.push(start('kv', 'watch'));
  console.log(`== gossip kv watch\n${await once(children[1].stdout, 'data')}`);
} finally {
  for (const child of children) child.kill('SIGKILL');
}
