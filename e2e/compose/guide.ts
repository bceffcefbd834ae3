/**
 * Runs the guide's two Compose files in order, from a folder called gossip and under their own project names. The
 * arguments are the command of Compose.
 */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse } from 'yaml';
import { check, exitCode, skip } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';

const DEADLINE = 600_000;
const [program, ...leading] = process.argv.slice(2);
const guide = readFileSync('docs/guides/node-service.md', 'utf8');
const [, ...configure] = /^gossip configure .*friends-compose\.yaml$/m.exec(guide)[0].split(' ');
const FRIENDS = ['--file', 'friends-compose.yaml'];
const { name, 'x-storage': storage } = parse(readFileSync('compose.yaml', 'utf8'));

const cwd = join(temporaryFolder(), 'gossip');
const { COMPOSE_PROJECT_NAME, COMPOSE_FILE, ...inherited } = process.env;
const env = { ...inherited, ...storage, GOSSIP_IMAGE: 'localhost/gossip:compose' };

function output(command, args, variables = {}) {
  const options = { cwd, env: { ...env, ...variables }, timeout: DEADLINE };
  return execFileSync(command, args, { ...options, encoding: 'utf8', stdio: 'pipe' });
}
const compose = (...args) => output(program, [...leading, ...args]);
const gossip = (...args) =>
  output(process.execPath, [resolve('bin/gossip.js'), ...args], {
    MINIO_ENDPOINT: '127.0.0.1:9000',
  });

/** Starts a file, and waits until its runner has succeeded. */
async function up(...file) {
  compose(...file, 'up', '--detach');
  const inspect = () => JSON.parse(compose(...file, 'ps', '--all', '--format', 'json', 'runner'));
  for (const end = Date.now() + DEADLINE; inspect().State !== 'exited'; await sleep(500))
    assert(Date.now() < end, 'the runner does not end');
  assert.equal(inspect().ExitCode, 0, compose(...file, 'logs', 'runner'));
}

function readVolumeOfFriends() {
  const copy = join(cwd, 'results');
  rmSync(copy, { recursive: true, force: true });
  compose(...FRIENDS, 'create', 'web');
  compose(...FRIENDS, 'cp', 'web:/home/node/results', '.');
  gossip('verify', copy);
  return readdirSync(copy);
}

function readBucket() {
  compose('up', '--wait', '--no-recreate', 'minio');
  return gossip('results', 's3://simulations');
}

async function checkInOrder() {
  await up();
  const inBucket = readBucket();
  assert.match(inBucket, /^example .* 30 of /m);
  compose('down');

  gossip(...configure);
  await up(...FRIENDS);
  const inVolume = readVolumeOfFriends();
  assert.match(inVolume.join(), /^friends-community-based-\w{8}$/);
  compose(...FRIENDS, 'down', '--volumes');
  assert.equal(readBucket(), inBucket);

  await up(...FRIENDS);
  compose(...FRIENDS, 'down');
  compose('down', '--volumes');
  assert.deepEqual(readVolumeOfFriends(), inVolume);
  compose(...FRIENDS, 'down', '--volumes');
  return [];
}

async function checkS3() {
  compose('up', '--wait', 'minio', 'web');
  gossip(...configure, '--results', 's3://simulations/friends', '--first-port', '8090', '--force');
  // The example's network stands in for one in which a storage server is reachable.
  const network = { networks: { default: { name: `${name}_default`, external: true } } };
  writeFileSync(join(cwd, 'network.yaml'), JSON.stringify(network));
  await up(...FRIENDS, '--file', 'network.yaml');
  assert.match(
    gossip('results', 's3://simulations/friends'),
    /^friends-community-based .* 30 of /m,
  );
  gossip('verify', 's3://simulations/friends');
  const response = await fetch(
    'http://localhost:8090/gossip.v1.SimulationService/ListSimulations',
    {
      method: 'POST',
      headers: { 'content-type': 'application/json', origin: 'http://localhost:8090' },
      body: '{}',
    },
  );
  assert.match(await response.text(), /friends-community-based/);
  assert.match(gossip('inspect', '127.0.0.1:8091'), /^Node ann /);
  return [];
}

mkdirSync(cwd);
for (const path of ['compose.yaml', 'deploy/minio'])
  cpSync(path, join(cwd, path), { recursive: true });
writeFileSync(join(cwd, 'friends.txt'), 'ann bob\nbob cat\ncat ann\ncat dan\n');
const volumes = output(program === 'docker' ? program : 'podman', ['volume', 'ls', '--quiet']);
if (new RegExp(`^(${name}|friends)_results$`, 'm').test(volumes)) {
  skip(
    "the guide's two files",
    `you have results in the project ${name} or friends, which it would delete`,
  );
} else {
  try {
    await check(
      "the guide's two files run in order, and neither touches the other's results",
      checkInOrder,
    );
    await check('a generated file stores into S3, on other ports beside the example', checkS3);
  } finally {
    for (const project of ['friends', name])
      compose('--project-name', project, 'down', '--volumes');
  }
}
process.exitCode = exitCode();
