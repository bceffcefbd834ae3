import { once } from 'node:events';
import { createServer } from 'node:net';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { claimPorts } from './port-claim.ts';

test('no port is in two claims, although no server listens on it yet', async () => {
  // Without a claim, two of these 60 runs of 40 ports in a range of 12,768 would overlap almost surely.
  const claims = [];
  for (let count = 0; count < 60; count++) claims.push(await claimPorts(40));
  for (const { release } of claims) release();
  assert.is(new Set(claims.flatMap(({ ports }) => ports)).size, 2400);
});

test('a server can listen on each claimed port', async () => {
  const { ports, release } = await claimPorts(70);
  for (const port of ports) {
    const server = createServer().listen(port, '127.0.0.1');
    await once(server, 'listening');
    assert.is(server.address().port, port);
    server.close();
  }
  release();
});

test.run();
