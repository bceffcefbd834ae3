// node e2e/storage/servers.ts: runs the tests for all storages with each S3 server, on Node and Deno. Then executes simulations
// with what users bring: temporary credentials of MinIO's STS, and Garage's region and virtual hosts.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { AssumeRoleProvider } from 'minio/dist/esm/AssumeRoleProvider.mjs';
import { openStorage } from '../../src/storage/index.ts';
import { startS3Server } from '../../src/storage/s3-server.fixture.ts';
import { check, exitCode } from '../../testing/report.ts';
import { S3_SERVERS } from '../../testing/s3-servers.ts';

type Variables = Readonly<Record<string, string>>;

const RUNTIMES = { Node: [process.execPath], Deno: ['deno', 'run', '-A'] };
const SIMULATION = ['examples/karate.yaml', '--seed', '3', '--repetitions', '3'];
/** The environment without the settings of the user's own storage. */
const CLEAN = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(AWS|MINIO)_/.test(name)),
);
const MORE: Readonly<Record<string, (environment: Variables) => Promise<void>>> = {
  MinIO: temporaryCredentials,
  Garage: garageSettings,
};

let buckets = 0;
for (const [name, start] of Object.entries(S3_SERVERS)) {
  const { environment, stop } = await start();
  try {
    for (const [runtime, command] of Object.entries(RUNTIMES)) {
      await check(`${name}: conformance on ${runtime}`, async () => {
        const { code, said } = await run([...command, 'e2e/storage/conformance.ts'], environment);
        return code === 0 && /Passed: +[1-9]/.test(said) ? [] : [said];
      });
    }
    await check(`${name}: a repeat keeps the manifest`, () => runsAndRepeats(environment));
    await MORE[name]?.(environment);
  } finally {
    await stop();
  }
}
await check('mock: Ctrl-C during an import leaves no claim', interruptedImport);
process.exitCode = exitCode();

async function temporaryCredentials(environment: Variables): Promise<void> {
  const { MINIO_ENDPOINT, MINIO_USER: accessKey, MINIO_PASSWORD: secretKey } = environment;
  const stsEndpoint = `http://${MINIO_ENDPOINT}`;
  const given = await new AssumeRoleProvider({
    stsEndpoint,
    accessKey,
    secretKey,
  }).getCredentials();
  const aws = {
    AWS_ENDPOINT_URL: stsEndpoint,
    AWS_ACCESS_KEY_ID: given.accessKey,
    AWS_SECRET_ACCESS_KEY: given.secretKey,
    AWS_SESSION_TOKEN: given.sessionToken!,
  };
  const own = {
    MINIO_ENDPOINT,
    MINIO_USER: given.accessKey,
    MINIO_PASSWORD: given.secretKey,
    MINIO_SESSION_TOKEN: given.sessionToken!,
  };
  await check('MinIO: credentials of its STS in AWS_*', () => runsAndRepeats(aws));
  await check('MinIO: credentials of its STS in MINIO_*', () => runsAndRepeats(own));
  await check('MinIO: credentials of its STS without their token', () =>
    isRefused(
      { ...aws, AWS_SESSION_TOKEN: '' },
      /AWS_SESSION_TOKEN is missing \(status 403 InvalidTokenId: /,
    ),
  );
}

async function garageSettings(environment: Variables): Promise<void> {
  const runs = {
    'with its region': { MINIO_REGION: 'garage' },
    'with a wrong region': { MINIO_REGION: 'eu-west-1' },
    'in the virtual-hosted style': {
      MINIO_ENDPOINT: environment.MINIO_ENDPOINT.replace('127.0.0.1', 'localhost'),
      MINIO_ADDRESSING_STYLE: 'virtual',
    },
  };
  for (const [what, more] of Object.entries(runs))
    await check(`Garage: ${what}`, () => runsAndRepeats({ ...environment, ...more }));
  await check('Garage: a wrong password', () =>
    isRefused(
      { ...environment, MINIO_PASSWORD: 'no' },
      /rejects MINIO_PASSWORD .*Invalid signature/,
    ),
  );
  await check('Garage: an unknown user', () =>
    isRefused({ ...environment, MINIO_USER: 'no' }, /does not know MINIO_USER .*No such key/),
  );
}

async function interruptedImport(): Promise<string[]> {
  const { environment, objects, stop } = await startS3Server('refused');
  const folder = mkdtempSync(join(tmpdir(), 'gossip-import-'));
  const file = join(folder, 'club.tar.gz');
  const claims = () => [...objects.keys()].filter((key) => key.includes('.gossip-claim-'));
  try {
    await gossip(['run', 'examples/karate.yaml', '--repetitions', '300', '--results', folder], {});
    await gossip(['results', 'export', folder, '--output', file], {});
    const args = ['bin/gossip.js', 'results', 'import', file, '--results', 's3://bucket'];
    const child = execFile(process.execPath, args, { env: { ...CLEAN, ...environment } });
    const ended = once(child, 'exit');
    while (child.exitCode === null && claims().length < 2) await sleep(1);
    child.kill('SIGINT');
    const [code] = await ended;
    return code === 130 ? claims() : [`exit code ${code}`];
  } finally {
    await stop();
    rmSync(folder, { recursive: true });
  }
}

/** Runs a simulation in a new bucket twice. A manifest has the time of its first start, so a second one would differ. */
async function runsAndRepeats(variables: Variables): Promise<string[]> {
  const results = `s3://servers-${++buckets}`;
  const manifests: string[] = [];
  for (const _ of ['first', 'again']) {
    const { code, said } = await gossip(['run', ...SIMULATION, '--results', results], variables);
    if (code !== 0) return [said];
    const storage = await openStorage(results, variables);
    const [folder] = await Array.fromAsync(storage.folders(''));
    manifests.push(new TextDecoder().decode((await storage.get(`${folder}/manifest.json`))!));
    await sleep(1000);
  }
  return manifests[0] === manifests[1] ? [] : manifests;
}

async function isRefused(variables: Variables, expected: RegExp): Promise<string[]> {
  const { code, said } = await gossip(
    ['run', ...SIMULATION, '--results', 's3://refused'],
    variables,
  );
  return code === 2 && expected.test(said) ? [] : [`exit code ${code}: ${said}`];
}

function gossip(args: readonly string[], variables: Variables) {
  return run([process.execPath, 'bin/gossip.js', ...args], variables);
}

async function run([command, ...args]: readonly string[], variables: Variables) {
  const ended = promisify(execFile)(command, args, { env: { ...CLEAN, ...variables } });
  const { code = 0, stdout, stderr } = await ended.catch((error) => error);
  return { code, said: stdout + stderr };
}
