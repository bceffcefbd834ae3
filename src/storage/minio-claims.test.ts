import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { timedTest } from '../server/within.fixture.ts';
import { openStorage } from './open.ts';
import { type Conditions, type S3Server, startS3Server } from './s3-server.fixture.ts';
import type { Storage } from './storage.ts';

async function withServer(
  conditions: Conditions,
  use: (open: () => Promise<Storage>, server: S3Server, notices: string[]) => Promise<void>,
): Promise<void> {
  const server = await startS3Server(conditions);
  const notices: string[] = [];
  const notice = (text: string) => void notices.push(text);
  try {
    await use(() => openStorage('s3://bucket', server.environment, { notice }), server, notices);
  } finally {
    await server.stop();
  }
}

const ONCE = { ifAbsent: true };

for (const conditions of ['honored', 'refused', 'ignored'] as const) {
  timedTest(`conditions are ${conditions}: a repeat keeps the object, and nothing else stays`, () =>
    withServer(conditions, async (open, { objects }, notices) => {
      const storage = await open();
      assert.is(await storage.put('a/manifest.json', 'first', ONCE), true);
      assert.is(await storage.put('a/manifest.json', 'second', ONCE), false);
      assert.is(notices.length, conditions === 'honored' ? 0 : 1);
      for (const text of notices)
        assert.match(text, /127.0.0.1:\d+ does not support conditional writes/);
      assert.is(await (await open()).put('a/manifest.json', 'third', ONCE), false);
      assert.equal([...objects.keys()], ['bucket/a/manifest.json']);
      assert.is(String(objects.get('bucket/a/manifest.json')?.bytes), 'first');
    }),
  );

  timedTest(`conditions are ${conditions}: of several commands at once, exactly one writes`, () =>
    withServer(conditions, async (open, { objects }) => {
      const storages = await Promise.all(Array.from({ length: 4 }, open));
      for (let key = 0; key < 8; key++) {
        const written = await Promise.all(
          storages.map((storage, i) => storage.put(`k${key}`, `${i}`, ONCE)),
        );
        assert.is(written.filter(Boolean).length, 1);
        assert.is(String(objects.get(`bucket/k${key}`)?.bytes), `${written.indexOf(true)}`);
      }
      assert.is(objects.size, 8);
    }),
  );
}

for (const rival of ['0', 'f']) {
  timedTest(`the claim ${rival}… of a killed command is hidden, and holds for one minute`, () =>
    withServer('refused', async (open, { objects }, notices) => {
      // The hash is that of "a/b".
      const claim = `bucket/a/.gossip-claim-c14cddc0-${rival.repeat(16)}`;
      objects.set(claim, { bytes: Buffer.alloc(0), time: new Date() });
      const storage = await open();
      const written = storage.put('a/b', 'x', ONCE);
      while (notices.length < 2) await sleep(10);
      assert.match(notices[1], /^waiting up to 2 minutes for .* lock on s3:\/\/bucket\/a\/b/);
      assert.equal(await Array.fromAsync(storage.list('')), []);
      objects.set(claim, { bytes: Buffer.alloc(0), time: new Date(Date.now() - 62_000) });
      assert.is(await written, true);
      assert.equal([...objects.keys()], ['bucket/a/b']);
    }),
  );
}

timedTest('the removal of a claim is retried after a temporary error', () =>
  withServer('honored', async (open, { objects, deleteErrors }) => {
    deleteErrors.push([503, 'SlowDown']);
    assert.is(await (await open()).put('a', 'x', ONCE), true);
    assert.equal([...objects.keys()], ['bucket/a']);
  }),
);

timedTest('a claim that cannot be removed is reported, and the write succeeds', () =>
  withServer('honored', async (open, { objects, deleteErrors }, notices) => {
    deleteErrors.push([403, 'AccessDenied']);
    assert.is(await (await open()).put('a', 'x', ONCE), true);
    const [claim] = objects.keys();
    assert.is(notices.length, 1);
    assert.match(notices[0], `s3://${claim} (status 403 AccessDenied`);
  }),
);

test.run();
