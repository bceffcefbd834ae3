/** Compares the CPU of a call with etcd's. Both sync a file before they answer a write, and etcd also runs a consensus log. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { type Site, withSites } from '../../../e2e/member/sites.ts';
import { median } from '../../../src/base/statistics/index.ts';
import { findFreePorts } from '../../../src/server/free-port.fixture.ts';
import { toFrame } from '../../../src/server/http/native-grpc.ts';
import { readPeakMemory } from '../../../testing/process-figures.ts';
import { until } from '../../../testing/until.ts';
import { checkLimit } from '../../member/figures.ts';
import { type Load, measureLoad } from './load.ts';

const KEYS = Array.from({ length: 5000 }, (_, index) => `key/${100_000 + index}`);
const VALUE = 'v'.repeat(100);
const BATCH = 100;
const TRIALS = 3;
const GRPC = 'application/grpc';

type Calls = Pick<Load, 'path' | 'contentType' | 'bodies' | 'calls'>;

/** Encodes a message whose fields are all texts or messages. */
function encode(
  ...fields: (readonly [number: number, content: string | Uint8Array])[]
): Uint8Array {
  const writer = new BinaryWriter();
  for (const [number, content] of fields)
    writer.tag(number, WireType.LengthDelimited).bytes(Buffer.from(content));
  return writer.finish();
}

// In both systems, the key is field 1, and the value field 2.
const GETS = KEYS.map((key) => encode([1, key]));
const PUTS = KEYS.map((key) => encode([1, key], [2, VALUE]));
const BATCHES = Array.from({ length: KEYS.length / BATCH }, (_, index) =>
  PUTS.slice(index * BATCH, (index + 1) * BATCH),
);

function overGrpc(method: string, messages: Uint8Array[], calls = 10_000): Calls {
  return {
    path: `/${method}`,
    contentType: GRPC,
    bodies: messages.map((message) => toFrame(message)),
    calls,
  };
}

const OURS = {
  Put: overGrpc('gossip.v1.EntryService/Put', PUTS),
  Get: overGrpc('gossip.v1.EntryService/Get', GETS),
  Write: overGrpc(
    'gossip.v1.EntryService/Write',
    BATCHES.map((puts) => encode(...puts.map((put) => [1, put] as const))),
    1000,
  ),
};
/** A `TxnRequest` has its `RequestOp`s in field 2, and those have their `PutRequest` in field 2. */
const ETCD: typeof OURS = {
  Put: overGrpc('etcdserverpb.KV/Put', PUTS),
  Get: overGrpc('etcdserverpb.KV/Range', GETS),
  Write: overGrpc(
    'etcdserverpb.KV/Txn',
    BATCHES.map((puts) => encode(...puts.map((put) => [2, encode([2, put])] as const))),
    1000,
  ),
};
/** The most CPU of each method, as a multiple of etcd's. */
const TARGETS = { Put: 2.5, Get: 1.2, Write: 0.5 };

/** Alternates between two loads after a warm-up, and checks the median ratio of their CPU. */
async function compare(what: string, load: Load, reference: Load, target: number): Promise<void> {
  const pairs: number[][] = [];
  for (let trial = 0; trial <= TRIALS; trial++)
    pairs.push([await measureLoad(load), await measureLoad(reference)]);
  pairs.shift();
  const [own, other] = [0, 1].map((side) => Math.round(median(pairs.map((pair) => pair[side]))));
  checkLimit(`${what}, at ${own} and ${other} µs`, median(pairs.map(([a, b]) => a / b)), target);
}

async function compareAll(site: Site, etcd: Pick<Load, 'url' | 'pid'>): Promise<void> {
  const node = { url: site.url, pid: site.pid() };
  for (const method of ['Put', 'Get', 'Write'] as const) {
    const ours = { ...node, ...OURS[method] };
    await compare(`${method} over etcd's`, ours, { ...etcd, ...ETCD[method] }, TARGETS[method]);
    if (method === 'Write') continue;
    const bodies = KEYS.map((key) =>
      Buffer.from(JSON.stringify(method === 'Put' ? { key, value: VALUE } : { key })),
    );
    await compare(
      `${method} as JSON over gRPC`,
      { ...ours, contentType: 'application/json', bodies },
      ours,
      1.5,
    );
    await compare(
      `${method} as gRPC-web over gRPC`,
      { ...ours, contentType: 'application/grpc-web' },
      ours,
      1.5,
    );
  }
  checkLimit("the node's peak, MiB", readPeakMemory(site.pid()) / 2 ** 20, 256);
}

export async function compareWithEtcd(folder: string): Promise<void> {
  const [url, peerUrl] = (await findFreePorts(2)).map((port) => `http://127.0.0.1:${port}`);
  const flags = [
    `--listen-client-urls=${url}`,
    `--advertise-client-urls=${url}`,
    `--listen-peer-urls=${peerUrl}`,
  ];
  const etcd = spawn('etcd', flags, { cwd: folder, stdio: 'ignore' });
  await once(etcd, 'spawn').catch((cause) => {
    throw new Error('etcd is not on the PATH: install it from Debian or conda-forge', { cause });
  });
  try {
    await withSites(1, folder, async ([site]) => {
      await site.start();
      await until(
        'both are ready',
        async () => (await site.probe()).isReady && (await fetch(`${url}/health`)).ok,
      );
      await compareAll(site, { url, pid: etcd.pid! });
    });
  } finally {
    etcd.kill('SIGKILL');
  }
}
