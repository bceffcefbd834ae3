/** Measures `gossip kv` as the package has it, and the memory of a node whose watchers stall. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { connect as connectHttp2 } from 'node:http2';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type Site, withSites } from '../../e2e/member/sites.ts';
import { median } from '../../src/base/statistics/index.ts';
import { connect } from '../../src/client/index.ts';
import { readChildrenCpuTime, readCpuTime, readPeakMemory } from '../../testing/process-figures.ts';
import { checkLimit } from '../member/figures.ts';

const WATCHERS = 200;
const HOT_KEYS = 30;
const OVERWRITES = 3000;
/** With keys of 10 bytes and values of one, these fill a store. */
const FULL_STORE = 328_000;
const BATCH = 8000;
/** The clock of CPU time has steps of 10 ms. */
const CALLS_PER_SAMPLE = 10;
const run = promisify(execFile);

/** Returns the CPU time of some runs of Node, in milliseconds each. */
async function timeNode(args: string[], count = 1): Promise<number> {
  const before = readChildrenCpuTime();
  for (let index = 0; index < count; index++) await run(process.execPath, args);
  return (readChildrenCpuTime() - before) / count;
}

async function timeGet({ url }: Site): Promise<void> {
  await connect(url).put('k', 'v');
  const request = {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: '{"key":"k"}',
  };
  const bare = `console.log((await (await fetch('${url}/gossip.v1.EntryService/Get', ${JSON.stringify(request)})).json()).value)`;
  for (const [label, program] of Object.entries({
    package: 'dist/bin/gossip.js',
    checkout: 'bin/gossip.js',
  })) {
    const get = [program, 'kv', 'get', 'k', '--node', url];
    await timeNode(get);
    const pairs: number[][] = [];
    for (let trial = 0; trial < 5; trial++)
      pairs.push([
        await timeNode(get, CALLS_PER_SAMPLE),
        await timeNode(['-e', bare], CALLS_PER_SAMPLE),
      ]);
    const ms = median(pairs.map(([own]) => own));
    const ratio = median(pairs.map(([own, other]) => own / other));
    checkLimit(`gossip kv get of the ${label} takes ${ms} ms of CPU; over a bare fetch`, ratio, 2);
  }
}

/** @param connections of HTTP/2, among which the watches are shared */
async function stallWatchers(site: Site, connections: number): Promise<void> {
  const client = connect(site.url);
  await client.ready();
  const sessions = Array.from({ length: connections }, () => connectHttp2(site.url));
  for (let index = 0; index < WATCHERS; index++) {
    const headers = {
      ':method': 'POST',
      ':path': '/gossip.v1.EntryService/Watch',
      'content-type': 'application/grpc',
    };
    await once(sessions[index % connections].request(headers).end(new Uint8Array(5)), 'response');
  }
  for (let index = 0; index < OVERWRITES; index++)
    await client.put(`hot/${index % HOT_KEYS}`, `${index}`.padEnd(65_536, 'x'));
  checkLimit(
    `peak of a node with ${WATCHERS} stalled watchers on ${connections} connections, MiB`,
    readPeakMemory(site.pid()) / 2 ** 20,
    256,
  );
  for (const session of sessions) session.destroy();
}

async function timeBackup(site: Site, folder: string): Promise<void> {
  const client = connect(site.url);
  for (let first = 0; first < FULL_STORE; first += BATCH) {
    const toPut = (_: unknown, index: number) => ({ key: `${1e9 + first + index}`, value: 'v' });
    await client.write({ puts: Array.from({ length: BATCH }, toPut) });
  }
  async function time(command: string, ...words: string[]): Promise<void> {
    const before = readCpuTime(site.pid());
    const own = await timeNode(['dist/bin/gossip.js', 'kv', command, ...words, '--node', site.url]);
    const node = readCpuTime(site.pid()) - before;
    checkLimit(
      `${command} of ${FULL_STORE} entries, of which the node takes ${node / 1000}, CPU s`,
      (own + node) / 1000,
      10,
    );
  }
  const file = join(folder, 'backup.json');
  await time('export', '--output', file);
  await site.stop('SIGKILL');
  await site.start({ STATE_FILE: 'empty.state' });
  await client.ready();
  await time('import', file);
}

export async function measureClient(folder: string): Promise<void> {
  await run(process.execPath, ['build.ts']);
  const parts: Record<string, (site: Site) => Promise<void>> = {
    get: timeGet,
    shared: (site) => stallWatchers(site, 1),
    apart: (site) => stallWatchers(site, WATCHERS),
    backup: (site) => timeBackup(site, folder),
  };
  for (const [name, measure] of Object.entries(parts))
    await withSites(1, folder, async ([site]) => {
      await site.start({ STATE_FILE: `${name}.state` });
      await measure(site);
    });
}
