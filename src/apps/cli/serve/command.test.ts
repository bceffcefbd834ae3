import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import { request } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { shellPath } from '../../../base/text/index.ts';
import { within } from '../../../server/within.fixture.ts';
import { gossip, inFolder, startGossip } from '../command.fixture.ts';

/** Waits until a server prints its URL, and returns it. */
async function said(child: ReturnType<typeof startGossip>['child']): Promise<string> {
  let text = '';
  return within(
    'a server says where it is',
    new Promise((resolve) => {
      child.stdout!.on('data', (piece) => {
        text += piece;
        const [, url] = /^Gossip is at (https?:\S+)\n/.exec(text) ?? [];
        if (url !== undefined) resolve(url);
      });
    }),
  );
}

slow(test)('prints its address, answers, and exits on SIGINT', () =>
  inFolder({}, async (folder) => {
    const results = join(folder, 'results');
    const { child, ended } = startGossip('serve', '--port', '0', '--results', results);
    try {
      const url = await said(child);
      assert.match(url, /^http:\/\/127\.0\.0\.1:\d+\/$/);
      const call = (method: string) =>
        fetch(`${url}gossip.v1.SimulationService/${method}`, {
          method: 'POST',
          headers: { 'Content-Type': 'application/json' },
          body: '{}',
        });
      const server = await (await call('GetServer')).json();
      assert.equal([server.storage, server.mayStart], [results, true]);
      assert.equal(await (await call('ListSimulations')).json(), {});
      assert.is(await (await fetch(`${url}healthz`)).text(), 'serving\n');
      process.kill(child.pid!, 'SIGINT');
      assert.is((await within('leaving after SIGINT', ended)).code, 130);
      assert.equal(readdirSync(folder), [], 'reading makes nothing');
    } finally {
      if (child.exitCode === null) process.kill(child.pid!, 'SIGKILL');
    }
  }),
);

slow(test)('serves HTTPS with a certificate, and exits on SIGTERM', () =>
  inFolder({}, async (folder) => {
    await gossip('certificates', folder);
    const [ca, cert, key] = ['ca', 'runner', 'runner-key'].map((name) =>
      join(folder, `${name}.pem`),
    );
    const files = ['--tls-cert', cert, '--tls-key', key, '--results', join(folder, 'results')];
    const { child, ended } = startGossip('serve', '--port', '0', ...files);
    try {
      const { port } = new URL(await said(child));
      const origin = `https://localhost:${port}`;
      const answer = await new Promise<IncomingMessage>((resolve, reject) => {
        const headers = { Origin: origin, 'Content-Type': 'application/json' };
        const options = { method: 'POST', ca: readFileSync(ca), headers, agent: false };
        request(`${origin}/gossip.v1.SimulationService/ListSimulations`, options, resolve)
          .on('error', reject)
          .end('{}');
      });
      assert.is((await answer.toArray()).join(''), '{}');
      process.kill(child.pid!, 'SIGTERM');
      assert.is((await within('leaving after SIGTERM', ended)).code, 143);
    } finally {
      if (child.exitCode === null) process.kill(child.pid!, 'SIGKILL');
    }
  }),
);

test('rejects invalid flags before it serves anything', async () => {
  const { GOSSIP_TOKEN } = process.env;
  try {
    for (const token of ['short', 'a header would not carry it']) {
      process.env.GOSSIP_TOKEN = token;
      const { code, stderr } = await gossip('serve', '--allow-start');
      assert.is(code, 2);
      assert.match(stderr, '--allow-start requires GOSSIP_TOKEN to be set to at least 16');
      assert.match((await gossip('serve')).stderr, 'the web UI requires GOSSIP_TOKEN to be set');
    }
  } finally {
    if (GOSSIP_TOKEN === undefined) delete process.env.GOSSIP_TOKEN;
    else process.env.GOSSIP_TOKEN = GOSSIP_TOKEN;
  }
  for (const [flags, expected] of [
    [['--public-url', 'gossip.example.org'], 'It must be a URL'],
    [['--public-url', 'ftp://gossip.example.org'], 'It must be a URL'],
    [['--server-name', 'lab.example:8080'], 'It must be host names without ports'],
    [['--port', '65536'], 'It must be an integer from 0 to 65535'],
    [['--simulations-at-once', '0'], 'It must be an integer from 1'],
    [['--allow-step'], '--allow-step requires --hosts'],
    [['--allow-put'], '--allow-put requires GOSSIP_TOKEN'],
    [['--allow-news'], '--allow-news requires --hosts'],
    [['--allow-news', '--host', '0.0.0.0'], '--allow-news requires GOSSIP_TOKEN'],
  ] as const) {
    const { code, stderr } = await gossip('serve', ...flags);
    assert.is(code, 2, flags.join(' '));
    assert.match(stderr, expected);
  }
});

test('rejects the folder of a single simulation', () =>
  inFolder({ 'club-1a2b3c4d/manifest.json': '{}' }, async (folder) => {
    const { code, stderr } = await gossip('serve', '--results', join(folder, 'club-1a2b3c4d'));
    assert.is(code, 2);
    assert.match(
      stderr,
      `is the folder of a single simulation: use its parent folder, ${shellPath(folder)}`,
    );
  }));

slow(test)('waits for a storage that starts later', async () => {
  let isThere = false;
  const store = createServer((request, response) => {
    if (!isThere) request.socket.destroy();
    else response.end('<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>');
  });
  await once(store.listen(0, '127.0.0.1'), 'listening');
  const { port } = store.address() as AddressInfo;
  const settings = { MINIO_ENDPOINT: `127.0.0.1:${port}`, MINIO_USER: 'me', MINIO_PASSWORD: 'x' };
  Object.assign(process.env, settings);
  const { child, ended } = startGossip('serve', '--port', '0', '--results', 's3://simulations');
  try {
    const url = said(child);
    await within('it says what it waits for', once(child.stderr!, 'data'));
    isThere = true;
    assert.is(await (await fetch(`${await url}healthz`)).text(), 'serving\n');
  } finally {
    for (const name of Object.keys(settings)) delete process.env[name];
    child.kill();
    await ended;
    store.close();
  }
});

test.run();
