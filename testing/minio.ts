/** Starts a real MinIO server on the loopback address, for checks. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { Client } from 'minio';
import { freePort } from '../src/server/free-port.fixture.ts';

export interface MinioServer {
  readonly port: number;
  /** MINIO_ENDPOINT, MINIO_USER and MINIO_PASSWORD. */
  readonly environment: Readonly<Record<string, string>>;
  readonly client: Client;
  /** Kills the server, but keeps its data. */
  halt(): Promise<void>;
  /** Starts the server again with the same port and folder. */
  start(): Promise<void>;
  /** Kills the server and removes its folder. */
  stop(): Promise<void>;
}

const TOOL = fileURLToPath(new URL('minio-server', import.meta.url));
const USER = 'gossip-ci';
const PASSWORD = 'gossip-ci-password';
const DEADLINE = 300_000;
const MAX_SAID = 10_000;

/** Starts a server with a temporary folder on a free port. Resolves when the server responds. */
export async function startMinio(below = tmpdir()): Promise<MinioServer> {
  const binary = execFileSync(TOOL, {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  }).trim();
  const folder = mkdtempSync(join(below, 'gossip-minio-'));
  const port = await freePort();
  const client = new Client({
    endPoint: '127.0.0.1',
    port,
    useSSL: false,
    accessKey: USER,
    secretKey: PASSWORD,
    region: 'us-east-1',
    retryOptions: { disableRetry: true },
  });
  let child: ChildProcess | null = null;

  const server: MinioServer = {
    port,
    environment: {
      MINIO_ENDPOINT: `127.0.0.1:${port}`,
      MINIO_USER: USER,
      MINIO_PASSWORD: PASSWORD,
    },
    client,
    async halt() {
      if (child === null || child.exitCode !== null || child.signalCode !== null) return;
      const gone = once(child, 'exit');
      child.kill('SIGKILL');
      await gone;
    },
    async start() {
      const started = spawn(
        binary,
        ['server', folder, '--quiet', '--address', `127.0.0.1:${port}`],
        {
          env: {
            ...process.env,
            MINIO_BROWSER: 'off',
            MINIO_ROOT_USER: USER,
            MINIO_ROOT_PASSWORD: PASSWORD,
          },
          stdio: ['ignore', 'ignore', 'pipe'],
        },
      );
      child = started;
      let said = '';
      started.stderr.on('data', (data) => {
        // The server logs every failed request.
        if (said.length < MAX_SAID) said += data;
      });
      const failed = new Promise<never>((_, reject) => {
        started.once('error', reject);
        started.once('exit', (code) => reject(new Error(`minio left with ${code}: ${said}`)));
      });
      // A later exit is not an error of the start.
      failed.catch(() => {});
      await Promise.race([failed, answers(client)]);
    },
    async stop() {
      await server.halt();
      rmSync(folder, { recursive: true });
    },
  };
  // Stops the server if this process is interrupted.
  process.once('exit', () => child?.kill('SIGKILL'));
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));
  await server.start();
  return server;
}

/**
 * Checks with a real request, because a new server may report that it is busy for a minute although its health check
 * succeeds.
 */
async function answers(client: Client): Promise<void> {
  for (const end = performance.now() + DEADLINE; ; await sleep(50)) {
    try {
      await client.listBuckets();
      return;
    } catch (error) {
      if (performance.now() > end) throw error;
    }
  }
}
