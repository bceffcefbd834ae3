/** Starts the S3 servers that results are checked with, on the loopback address. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { retry } from '../src/base/runtime/index.ts';
import { freePort } from '../src/server/free-port.fixture.ts';
import { startS3Server } from '../src/storage/s3-server.fixture.ts';
import { startMinio } from './minio.ts';

/** A running server. */
export interface StartedServer {
  /** MINIO_ENDPOINT, MINIO_USER and MINIO_PASSWORD. */
  readonly environment: Readonly<Record<string, string>>;
  stop(): Promise<void>;
}

/** MinIO honors `If-None-Match`, Garage ignores it, and the mock answers 501. */
export const S3_SERVERS: Readonly<Record<string, () => Promise<StartedServer>>> = {
  MinIO: startMinio,
  Garage: startGarage,
  mock: () => startS3Server('refused'),
};

/** Starts the `garage` on the PATH as one node in the region "garage". It also serves BUCKET.localhost. */
async function startGarage(): Promise<StartedServer> {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-garage-'));
  const port = await freePort();
  const rpcPort = await freePort();
  const user = `GK${'1'.repeat(24)}`;
  const password = '2'.repeat(64);
  const file = join(folder, 'garage.toml');
  writeFileSync(
    file,
    `metadata_dir = "${folder}/meta"
data_dir = "${folder}/data"
replication_factor = 1
rpc_bind_addr = "127.0.0.1:${rpcPort}"
rpc_public_addr = "127.0.0.1:${rpcPort}"
rpc_secret = "${'3'.repeat(64)}"
[s3_api]
s3_region = "garage"
api_bind_addr = "127.0.0.1:${port}"
root_domain = ".localhost"
`,
  );
  const child = spawn('garage', ['-c', file, 'server'], { stdio: 'ignore' });
  await once(child, 'spawn');
  const gone = once(child, 'exit');
  process.once('exit', () => child.kill('SIGKILL'));
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));
  const garage = (...args: string[]) => promisify(execFile)('garage', ['-c', file, ...args]);
  const starting = { patience: 60_000, initialBackoffMs: 50, maxBackoffMs: 500, onRetry: () => {} };
  await retry(() => garage('status'), { ...starting, delayOf: () => 0 });
  const [node] = (await garage('node', 'id', '--quiet')).stdout.split('@');
  await garage('layout', 'assign', '--zone', 'here', '--capacity', '1G', node);
  await garage('layout', 'apply', '--version', '1');
  await garage('key', 'import', '--yes', user, password);
  await garage('key', 'allow', '--create-bucket', user);
  return {
    environment: {
      MINIO_ENDPOINT: `127.0.0.1:${port}`,
      MINIO_USER: user,
      MINIO_PASSWORD: password,
    },
    async stop() {
      child.kill('SIGKILL');
      await gone;
      rmSync(folder, { recursive: true });
    },
  };
}
