/** Measures forgetting, expiry and repair, with real processes that have state files. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Site, withSites } from '../../../e2e/member/sites.ts';
import { median } from '../../../src/base/statistics/index.ts';
import { until } from '../../../testing/until.ts';
import { checkLimit } from '../figures.ts';
import { measureChurn } from './churn.ts';

const KEYS = 100_000;
const BATCH = 10_000;
/** All batches are written and have spread by then, in milliseconds. */
const EXPIRY_MS = 45_000;
/** For so long, calls are timed before the expiry, and after it. */
const WINDOW_MS = 12_000;
/** A member opens its connections in its first turns. */
const SETTLING_MS = 3000;

async function time(act: () => Promise<unknown>): Promise<number> {
  const begin = performance.now();
  await act();
  return performance.now() - begin;
}

async function timeEphemeral(sites: Site[]): Promise<void> {
  const times: number[] = [];
  for (const victim of [...sites, ...sites]) {
    await victim.call('Put', { key: 'owned', value: '', ephemeral: true });
    for (const site of sites) await site.untilHas('owned');
    await sleep(SETTLING_MS);
    const untilGone = async ({ call }: Site) => {
      while ((await call('Get', { key: 'owned' })).code !== 'not_found') await sleep(5);
    };
    const others = sites.filter((site) => site !== victim);
    times.push(await time(() => Promise.all([victim.stop('SIGKILL'), ...others.map(untilGone)])));
    await victim.start();
  }
  checkLimit(
    'an ephemeral entry is gone after a kill -9, worst of 6, ms',
    Math.max(...times),
    1000,
  );
}

/** Calls all sites until a time, and returns the slowest call of each method. */
async function timeCalls(sites: Site[], end: number): Promise<Record<'put' | 'get', number>> {
  const slowest = { put: 0, get: 0 };
  async function keepCalling({ call }: Site): Promise<void> {
    while (performance.now() < end) {
      const put = await time(() => call('Put', { key: 'probe', value: '' }));
      const get = await time(() => call('Get', { key: 'probe' }));
      Object.assign(slowest, { put: Math.max(slowest.put, put), get: Math.max(slowest.get, get) });
      await sleep(5);
    }
  }
  await Promise.all(sites.map(keepCalling));
  return slowest;
}

async function timeExpiry(sites: Site[]): Promise<void> {
  const [writer] = sites;
  const end = performance.now() + EXPIRY_MS;
  for (let first = 0; first < KEYS; first += BATCH) {
    const ttl = `${Math.round(end - performance.now())}ms`;
    const toPut = (_: unknown, index: number) => ({ key: `ttl/${first + index}`, value: 'v', ttl });
    await writer.call('Write', { puts: Array.from({ length: BATCH }, toPut) });
  }
  for (const site of sites) await site.untilHas(`ttl/${KEYS - 1}`);
  const lists: number[] = [];
  for (let trial = 0; trial < 21; trial++) {
    await writer.call('Put', { key: `new/${trial}`, value: '' });
    lists.push(await time(() => writer.call('List', { prefix: 'ttl/9', pageSize: 10 })));
  }
  console.log(`a page of 10 among ${KEYS} keys after a new one: ${median(lists).toFixed(1)} ms`);
  const wait = end - WINDOW_MS - performance.now();
  if (wait < 0) throw new Error('the entries took too long to spread: use an idle machine');
  await sleep(wait);
  const before = await timeCalls(sites, end);
  const during = await timeCalls(sites, end + WINDOW_MS);
  for (const method of ['get', 'put'] as const)
    checkLimit(
      `the slowest ${method} while ${KEYS} entries expire, after ${Math.round(before[method])} before, ms`,
      during[method],
      100,
    );
  for (const { call } of sites)
    await until('all have expired', async () => !(await call('List', { prefix: 'ttl/' })).entries);
}

function timeSlowLink(count: number, bytes: number): void {
  const command = [process.execPath, join(import.meta.dirname!, 'slow-link.ts'), count, bytes];
  const printed = execFileSync('unshare', ['--map-root-user', '--net', ...command.map(String)]);
  checkLimit(
    `a joiner gets ${count} values of ${bytes} B at 128 kbit/s, s`,
    Number(printed) / 1000,
    20,
  );
}

export async function measureStore(folder: string): Promise<void> {
  await withSites(3, folder, async (sites) => {
    await Promise.all(sites.map((site) => site.start()));
    await timeEphemeral(sites);
    await timeExpiry(sites);
  });
  timeSlowLink(100, 1000);
  timeSlowLink(2, 65_536);
  await measureChurn(folder);
}
