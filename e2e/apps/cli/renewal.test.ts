// Real servers keep running while their certificates, and the authority of these, are replaced.
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import {
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'node:tls';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder, startGossip } from '../../../src/apps/cli/command.fixture.ts';
import { findFreePorts } from '../../../src/server/free-port.fixture.ts';
import { timedTest } from '../../../src/server/within.fixture.ts';

/** Imitates the kubelet: files are links through `..data`, which it points at a new folder in one step. */
async function mountNewSet(secret: string, version: number): Promise<void> {
  mkdirSync(secret, { recursive: true });
  await gossip('certificates', join(secret, `..${version}`));
  symlinkSync(`..${version}`, join(secret, '..data_tmp'));
  renameSync(join(secret, '..data_tmp'), join(secret, '..data'));
  if (version > 1) return rmSync(join(secret, `..${version - 1}`), { recursive: true });
  for (const name of readdirSync(join(secret, '..data')))
    symlinkSync(join('..data', name), join(secret, name));
}

function flagsFor(folder: string, role: string): string[] {
  const files = { cert: role, key: `${role}-key`, ca: 'ca' };
  return Object.entries(files).map(([part, name]) => `--tls-${part}=${folder}/${name}.pem`);
}

/** Waits until the server at a port presents the certificate in a file. */
async function untilPresented(port: number, file: string): Promise<void> {
  const { raw } = new X509Certificate(readFileSync(file));
  for (; ; await sleep(200)) {
    const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false });
    const presented = await once(socket, 'secureConnect').then(
      () => socket.getPeerCertificate().raw,
      () => Buffer.alloc(0),
    );
    socket.destroy();
    if (raw.equals(presented)) return;
  }
}

/** For each kind of server, returns the arguments of two that listen on the first two ports. */
const SERVERS = {
  hosts: (ports) =>
    [0, 1].map((index) => ['host', `--port=${ports[index]}`, `--peer-port=${ports[index + 2]}`]),
  'node services': (ports, folder) =>
    ['a', 'b'].map((name, index) => [
      'node',
      `--port=${ports[index]}`,
      `--variables=${folder}/${name}.env`,
    ]),
};

for (const [name, listArguments] of Object.entries(SERVERS)) {
  timedTest(`${name} serve and exchange with a renewed set, and refuse the old one`, async () => {
    const ports = await findFreePorts(4);
    const files = {
      'pair.txt': 'a b\n',
      'a.env': `HOSTNAME=a\nNEIGHBORS=b=https://127.0.0.1:${ports[1]}\n`,
      'b.env': `HOSTNAME=b\nNEIGHBORS=a=https://127.0.0.1:${ports[0]}\n`,
    };
    await inFolder(files, async (folder) => {
      const secret = join(folder, 'secret');
      const hosts = `--hosts=127.0.0.1:${ports[0]},127.0.0.1:${ports[1]}`;
      const runner = ['runner', join(folder, 'pair.txt'), hosts, `--results=${folder}/results`];
      const run = (seed) =>
        gossip(...runner, `--seed=${seed}`, '--repetitions=2', ...flagsFor(secret, 'runner'));
      await mountNewSet(secret, 1);
      const servers = listArguments(ports, folder).map((words) =>
        startGossip(...words, ...flagsFor(secret, 'host')),
      );
      try {
        for (const version of [1, 2]) {
          if (version === 2) {
            cpSync(join(secret, '..1'), join(folder, 'old'), { recursive: true });
            await mountNewSet(secret, 2);
          }
          for (const port of ports.slice(0, 2)) await untilPresented(port, `${secret}/host.pem`);
          const { code, stderr } = await run(version);
          assert.is(code, 0, stderr);
        }
        const stale = [
          ...flagsFor(join(folder, 'old'), 'runner').slice(0, 2),
          `--tls-ca=${secret}/ca.pem`,
        ];
        const refused = await gossip('inspect', `127.0.0.1:${ports[0]}`, ...stale);
        assert.match(refused.stderr, /certificate .*must be .*currently valid/);
      } finally {
        for (const { child } of servers) process.kill(child.pid!);
      }
      for (const { ended } of servers) assert.match((await ended).stderr, 'renewed TLS files');
    });
  });
}

timedTest('the web UI serves a renewed certificate', () =>
  inFolder({}, async (folder) => {
    const [port] = await findFreePorts(1);
    await mountNewSet(folder, 1);
    const flags = [`--port=${port}`, `--results=${folder}/results`];
    const { child, ended } = startGossip(
      'serve',
      ...flags,
      ...flagsFor(folder, 'host').slice(0, 2),
    );
    try {
      await untilPresented(port, `${folder}/host.pem`);
      await mountNewSet(folder, 2);
      await untilPresented(port, `${folder}/host.pem`);
    } finally {
      process.kill(child.pid!);
    }
    assert.match((await ended).stderr, 'renewed TLS files');
  }),
);

test.run();
