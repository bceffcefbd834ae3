// Sites run as processes, with the commands that `gossip configure` prints.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { commandLine, gossip, inFolder } from '../../../src/apps/cli/command.fixture.ts';
import { daysAgo } from '../../../src/apps/cli/configure/days-ago.fixture.ts';
import { shellWord } from '../../../src/base/text/index.ts';
import { findFreePorts } from '../../../src/server/free-port.fixture.ts';
import { timedTest } from '../../../src/server/within.fixture.ts';

const GOSSIP = commandLine().flat().map(shellWord).join(' ');
const env = { ...process.env, GOSSIP_TOKEN: 'a'.repeat(16), PEER_TOKEN: 'b'.repeat(16) };

/** Repeats a command of a shell until it prints a text. */
async function untilPrinted(command: string, expected: string): Promise<void> {
  for (; ; await sleep(200)) {
    const { stdout } = await runInShell(command).catch((error) => error);
    if (stdout.includes(expected)) return;
  }
}

function runInShell(command: string) {
  return promisify(execFile)('sh', ['-c', command.replace(/^gossip/, GOSSIP)], { env });
}

timedTest('sites serve TLS, warn of its end, and are renewed without a change to clients', () =>
  inFolder({ 'pair.txt': '2 3\n' }, async (folder) => {
    const [port] = await findFreePorts(1);
    const sites = join(folder, 'sites');
    const flags = `--period 100ms --host-names 127.0.0.{name} --first-port ${port} --format env`;
    const configure = () =>
      gossip('configure', join(folder, 'pair.txt'), ...flags.split(' '), '--output', sites);
    const { stdout } = await daysAgo(800, configure);
    const printed = (start: string) => new RegExp(`^  (${start}.*)`, 'm').exec(stdout)[1];
    const ca = join(folder, 'client', 'ca.pem');
    mkdirSync(join(folder, 'client'));
    copyFileSync(join(sites, 'ca.pem'), ca);
    const call = (site: number, method: string, body: object) =>
      `curl -fsS --cacert ${shellWord(ca)} -w '%{certs}' -H "gossip-token: $GOSSIP_TOKEN" --json '${JSON.stringify(body)}' https://127.0.0.${site}:${port}/gossip.v1.EntryService/${method}`;
    const nodes = [2, 3].map((site) => {
      const command = printed('gossip node').replaceAll('node-2', `node-${site}`);
      // Each site expects a machine of its own.
      const script = `${command.replace('gossip', `exec ${GOSSIP}`)} --host 127.0.0.${site}`;
      const child = spawn('sh', ['-c', script], { cwd: folder, env });
      return { child, log: text(child.stderr), closed: once(child, 'close') };
    });
    try {
      await untilPrinted(call(2, 'Put', { key: 'mode', value: 'dark' }), '{}');
      await untilPrinted(call(3, 'Get', { key: 'mode' }), 'dark');
      const offer = `${printed('curl')} -H "gossip-token: $GOSSIP_TOKEN"`;
      assert.is((await runInShell(offer)).stdout, '{"value":-1}\n');
      await untilPrinted(printed('gossip inspect'), 'value -1');
      const metrics = `curl -fsS --cacert ${shellWord(ca)} https://127.0.0.2:${port}/metrics`;
      assert.match((await runInShell(metrics)).stdout, 'gossip_');
      const plain = await runInShell(metrics.replace('https:', 'http:')).catch(() => 'refused');
      assert.is(plain, 'refused');

      const old = readFileSync(join(sites, 'node-3.pem'), 'utf8');
      assert.is((await configure()).code, 0);
      const renewed = readFileSync(join(sites, 'node-3.pem'), 'utf8');
      assert.is.not(renewed, old);
      await untilPrinted(call(3, 'Get', { key: 'mode' }), renewed.trim());
    } finally {
      for (const { child } of nodes) child.kill();
      await Promise.all(nodes.map(({ closed }) => closed));
    }
    assert.match(await nodes[1].log, /node-3.pem expires at .*gossip configure/);
  }),
);

test.run();
