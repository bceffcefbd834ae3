import { Code, ConnectError } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../../base/slow.fixture.ts';
import { file } from './jobs.fixture.ts';
import type { PrepareRequest } from './prepare.ts';
import { createPreparePool } from './prepare-pool.ts';

const request = (...files: PrepareRequest['files']): PrepareRequest => ({
  files,
  examples: [],
  graphs: [],
  strategies: [],
  protocols: [],
  jobs: 1,
});
/** A file that takes about ten seconds to read, but little memory. */
const LONG = file('a.csv', '"a","b"\n'.repeat(5_000_000));
const SHORT = file('a.txt', '0 1\n');

slow(test)('rejects files that take too long, without blocking other requests', async () => {
  const preparing = createPreparePool(2);
  const ended: string[] = [];
  const prepare = async (name: string, request: PrepareRequest) => {
    const said = await preparing.prepare(request).then(() => 'read', String);
    ended.push(name);
    return said;
  };
  // Starts the threads first, since their start does not count.
  await Promise.all([1, 2].map(() => preparing.prepare(request(SHORT))));
  const long = prepare('long', request(LONG));
  assert.is(await prepare('short', request(SHORT)), 'read');
  assert.match(await long, /takes more than 2 seconds/);
  assert.equal(ended, ['short', 'long']);
  assert.is(await prepare('next', request(SHORT)), 'read');
  preparing.stop();
});

test('rejects requests when too many are waiting, and after it was stopped', async () => {
  const preparing = createPreparePool();
  const all = Array.from({ length: 18 }, () => preparing.prepare(request(SHORT)));
  preparing.stop();
  const codes = (await Promise.allSettled(all)).map((one) =>
    one.status === 'rejected' ? ConnectError.from(one.reason).code : null,
  );
  assert.is(codes.filter((code) => code === Code.ResourceExhausted).length, 2);
  assert.is(codes.filter((code) => code === Code.Unavailable).length, 16);
});

test.run();
