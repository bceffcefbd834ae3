/** Times `Put` on `gossip node` with STATE_FILE, beside a node without one and a bare write that is synced. */
import { randomBytes } from 'node:crypto';
import { statSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { createClient } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import { createMemoryTransport, createNodeService } from '../../src/apps/server-library/service.ts';
import { EntryService } from '../../src/base/gen/gossip/v1/entries_pb.ts';
import { median } from '../../src/base/statistics/index.ts';
import { withReadyState } from '../../src/member/saved/ready-state.fixture.ts';
import { MAX_STORE_BYTES } from '../../src/member/store/entries.ts';
import { measureWrite } from '../../src/member/store/write.ts';
import { startNode } from '../../src/node/served-node.fixture.ts';
import { findFreePorts } from '../../src/server/free-port.fixture.ts';

const VALUE_BYTES = 100;
const PUTS = 1000;
const WRITERS = 32;

const nameKey = (index: number): string => `key-${`${index}`.padStart(6, '0')}`;
const drawValue = (): string => randomBytes(VALUE_BYTES / 2).toString('hex');
const MAX_KEYS = Math.floor(MAX_STORE_BYTES / measureWrite(nameKey(0), drawValue()));

async function time(work: () => Promise<unknown>): Promise<number> {
  const begin = performance.now();
  await work();
  return performance.now() - begin;
}

async function fill(stateFile: string, keys: number, port: number): Promise<void> {
  const alone = { name: 'a', join: [`127.0.0.1:${port}`], period: 'manual', stateFile, log() {} };
  const options = await withReadyState(alone);
  const node = await createNodeService({ ...options, transport: createMemoryTransport() });
  await Promise.all(Array.from({ length: keys }, (_, key) => node.put(nameKey(key), drawValue())));
}

/** Starts a node that is its own seed, and resolves when it answers calls on entries. */
async function serve(STATE_FILE: string, port: number) {
  const place = { HOSTNAME: 'a', JOIN: `127.0.0.1:${port}`, GRPC_PORT: '0', PEER_PORT: `${port}` };
  const begin = performance.now();
  const { child, listening } = startNode({ ...place, STATE_FILE });
  const baseUrl = `http://127.0.0.1:${(await listening).port}`;
  const startMs = performance.now() - begin;
  const client = createClient(EntryService, createGrpcTransport({ baseUrl }));
  await client.list({ prefix: 'none' });
  const put = (key: number) => client.put({ key: nameKey(key), value: drawValue() });
  return { put, startMs, kill: () => child.kill('SIGKILL') };
}

/** Prints a row for each size of the store. The three kinds of writes take turns. */
export async function measureStateFile(folder: string): Promise<void> {
  const bare = await open(join(folder, 'bare'), 'a');
  const writeBare = () => bare.write(drawValue()).then(() => bare.datasync());
  for (const keys of [100, 10_000, MAX_KEYS]) {
    const stateFile = join(folder, `${keys}.state`);
    const ports = await findFreePorts(2);
    await fill(stateFile, keys, ports[0]);
    const megabytes = statSync(stateFile).size / 1e6;
    const saving = await serve(stateFile, ports[0]);
    const plain = await serve('none', ports[1]);
    const times: number[][] = [[], [], []];
    for (let count = 0; count < PUTS; count++) {
      for (const [kind, write] of [saving.put, plain.put, writeBare].entries())
        times[kind].push(await time(() => write(count % keys)));
    }
    let worst = Math.max(...times[0]);
    // So many that the node also writes the whole file again.
    const perWriter = Math.ceil(Math.max(1.1 * keys, 10_000) / WRITERS);
    async function writeMany(writer: number): Promise<void> {
      for (let count = 0; count < perWriter; count++)
        worst = Math.max(await time(() => saving.put((count * WRITERS + writer) % keys)), worst);
    }
    const all = await time(() => Promise.all(Array.from(Array(WRITERS).keys(), writeMany)));
    for (const node of [saving, plain]) node.kill();
    const [saved, unsaved, synced] = times.map((list) => median(list).toFixed(2));
    console.log(
      `${keys} keys (${megabytes.toFixed(2)} MB): Put takes ${saved} ms, without a file ${unsaved} ms, a bare write ${synced} ms; ${WRITERS} writers put ${((1000 * WRITERS * perWriter) / all).toFixed(0)} a second; worst ${worst.toFixed(0)} ms; the start takes ${saving.startMs.toFixed(0)} ms, without a file ${plain.startMs.toFixed(0)} ms`,
    );
  }
  await bare.close();
}
