/** Times entries and members through each interface. The node and its caller use the runtime of this process. */
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { createClient, type Transport } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import { createConnectTransport, createGrpcWebTransport } from '@connectrpc/connect-web';
import { withSites } from '../../e2e/member/sites.ts';
import { commandLine } from '../../src/apps/cli/command.fixture.ts';
import { createNodeService } from '../../src/apps/server-library/service.ts';
import { EntryService } from '../../src/base/gen/gossip/v1/entries_pb.ts';
import { MemberService } from '../../src/base/gen/gossip/v1/members_pb.ts';
import { median } from '../../src/base/statistics/index.ts';
import { type Client, connect } from '../../src/client/index.ts';
import { findFreePorts } from '../../src/server/free-port.fixture.ts';

/** 100,000 values of 64 KiB would exceed the limit of a store. */
const STORES = [
  { keys: 100, bytes: 10 },
  { keys: 100_000, bytes: 10 },
  { keys: 100, bytes: 64 * 1024 },
];
const BATCH = 100;
/** The first hundred keys have it. */
const PREFIX = 'key/1000';
const KEY = `${PREFIX}50`;
/** Of the calls in this time, the first third warm up. */
const DURATION_MS = 600;
const MIN_CALLS = 4;

type Operations = Record<'get' | 'put' | 'list' | 'members', (value: string) => unknown>;

function overTransport(transport: Transport): Operations {
  const entries = createClient(EntryService, transport);
  const members = createClient(MemberService, transport);
  return {
    get: () => entries.get({ key: KEY }),
    put: (value) => entries.put({ key: KEY, value }),
    async list() {
      let pageToken = '';
      do pageToken = (await entries.list({ prefix: PREFIX, pageToken })).nextPageToken;
      while (pageToken !== '');
    },
    members: () => members.list({}),
  };
}

function overLibrary(
  node: Record<'get' | 'entries' | 'listMembers', (key: string) => unknown> & Pick<Client, 'put'>,
): Operations {
  return {
    get: () => node.get(KEY),
    put: (value) => node.put(KEY, value),
    list: () => node.entries(PREFIX),
    members: () => node.listMembers(''),
  };
}

function overCommand(url: string): Operations {
  const run = (...args: string[]) =>
    promisify(execFile)(...commandLine(...args, '--node', url), { maxBuffer: Infinity });
  return {
    get: () => run('kv', 'get', KEY),
    put: (value) => run('kv', 'put', KEY, value),
    list: () => run('kv', 'list', PREFIX, '--format', 'json'),
    members: () => run('members'),
  };
}

/** Hexadecimal digits compress to about half. */
function createValue(index: number, bytes: number): string {
  return createHash('shake128', { outputLength: bytes / 2 })
    .update(`${index}`)
    .digest('hex');
}

async function fill(node: Pick<Client, 'write'>, keys: number, bytes: number): Promise<void> {
  const size = bytes > 1024 ? 10 : BATCH;
  for (let first = 0; first < keys; first += size) {
    const puts = Array.from({ length: size }, (_, index) => ({
      key: `key/${100_000 + first + index}`,
      value: createValue(first + index, bytes),
    }));
    await node.write({ puts });
  }
}

/** Returns the median time of calls in a row, in milliseconds. */
async function time(call: () => unknown): Promise<number> {
  const times: number[] = [];
  const end = performance.now() + DURATION_MS;
  while (times.length < MIN_CALLS || performance.now() < end) {
    const begin = performance.now();
    await call();
    times.push(performance.now() - begin);
  }
  return median(times.slice(Math.floor(times.length / 3)));
}

function printRow(name: string, cells: readonly string[]): void {
  console.log(name.padEnd(36) + cells.map((cell) => cell.padStart(10)).join(''));
}

async function measureStore(folder: string, keys: number, bytes: number): Promise<void> {
  const [peerPort] = await findFreePorts(1);
  const embedded = await createNodeService({
    name: 'embedded',
    join: [`127.0.0.1:${peerPort}`],
    peerHost: '127.0.0.1',
    peerPort,
    stateFile: join(folder, 'embedded.json'),
    log: () => {},
  });
  await withSites(1, folder, async ([site]) => {
    await site.start();
    const client = connect(site.url);
    await Promise.all([client.ready(), embedded.ready()]);
    for (const node of [client, embedded]) await fill(node, keys, bytes);
    const baseUrl = site.url;
    const interfaces = {
      gRPC: overTransport(createGrpcTransport({ baseUrl })),
      JSON: overTransport(createConnectTransport({ baseUrl })),
      'gRPC-web': overTransport(createGrpcWebTransport({ baseUrl })),
      'the client': overLibrary(client),
      'gossip kv': overCommand(baseUrl),
      embedded: overLibrary(embedded),
    };
    printRow(`ms, ${keys} keys of ${bytes} B`, Object.keys(interfaces.gRPC));
    const value = createValue(0, bytes);
    for (const [name, operations] of Object.entries(interfaces)) {
      const cells: string[] = [];
      for (const call of Object.values(operations))
        cells.push((await time(() => call(value))).toPrecision(3));
      printRow(`  ${name}`, cells);
    }
  }).finally(embedded.close);
}

export async function measureInterfaces(folder: string): Promise<void> {
  for (const { keys, bytes } of STORES)
    await measureStore(mkdtempSync(join(folder, 'store-')), keys, bytes);
}
