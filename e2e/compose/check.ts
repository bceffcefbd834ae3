/** Checks compose.yaml on real containers. The arguments are the command of Compose; `run` passes them. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse } from 'yaml';
import { launchChromium } from '../../testing/chromium.ts';
import { check, exitCode } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import { auditPage } from '../apps/web-ui/audit-page.ts';
import { resetAndPlay, selectNode, showsMoment } from '../apps/web-ui/nodes-screen.ts';
import { runLink, saidAt } from '../apps/web-ui/run-screen.ts';
import { openTab } from '../apps/web-ui/tab.ts';

const DEADLINE = 300_000;
const [program, ...leading] = process.argv.slice(2);
const file = parse(readFileSync('compose.yaml', 'utf8'));
const env = { ...process.env, ...file['x-storage'], MINIO_ENDPOINT: '127.0.0.1:9000' };

function output(command: string, ...args: string[]): string {
  return execFileSync(command, args, { encoding: 'utf8', stdio: 'pipe', timeout: DEADLINE, env });
}
const compose = (...args: string[]) => output(program, ...leading, ...args);
const gossip = (...args: string[]) => output(process.execPath, 'bin/gossip.js', ...args);

function listContainers() {
  const lines = compose('ps', '--all', '--format', 'json').trim().split('\n');
  return lines.map((line) => JSON.parse(line));
}

function listPorts(): string[] {
  return listContainers()
    .flatMap(({ Publishers }) => Publishers ?? [])
    .filter(({ PublishedPort }) => PublishedPort !== 0)
    .map(({ URL, PublishedPort }) => `${URL}:${PublishedPort}`)
    .sort();
}

const graph = join(temporaryFolder(), 'example');
writeFileSync(graph, file.configs.example.content);
const flags = ['--seed', '1', '--redraw', 'graph'];
const inMemory = gossip('run', graph, ...flags, '--results', temporaryFolder());
const [, mean, interval] = /takes (\S+) \((\S+ to \S+)\) rounds/.exec(inMemory)!;
const ANSWER = `example default: ${mean} rounds until all nodes agree (95 % CI ${interval}; mean of 30 runs from one start; seed 1)`;

/** Starts everything, and checks the runner's answer. The web UI must have started, too. */
async function up(): Promise<string[]> {
  compose('up', '--detach');
  compose('up', '--wait', '--no-recreate', 'web');
  const findRunner = () => listContainers().find(({ Service }) => Service === 'runner');
  for (const end = Date.now() + DEADLINE; findRunner().State !== 'exited'; await sleep(500))
    assert(Date.now() < end, 'the runner does not end');
  const log = compose('logs', '--no-log-prefix', '--tail', '3', 'runner').split('\n');
  return findRunner().ExitCode === 0 && log.includes(ANSWER) ? [] : [`not "${ANSWER}":`, ...log];
}

async function checkResults(): Promise<string[]> {
  const listed = gossip('results', 's3://simulations');
  const ids = [...listed.matchAll(/^example +(\w{8}) .* 30 of /gm)].map((match) => match[1]);
  assert.equal(ids.length, 4, listed);
  const browser = await launchChromium();
  try {
    const tab = await openTab(browser, 'http://localhost:8080/');
    const { page } = tab;
    for (const id of ids) await page.getByRole('row', { name: id }).getByText(mean).waitFor();
    const wrong = await auditPage(tab, 'compose-overview');
    await page.goto(`http://localhost:8080/${runLink(`example-${ids[0]}`, 'example')}`);
    await saidAt(page, 'round 0');
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    await page.locator('.moment b', { hasText: '5 of 5 nodes hold' }).waitFor();
    wrong.push(...(await auditPage(tab, 'compose-run')));
    await page.getByRole('link', { name: 'Nodes', exact: true }).click();
    for (const node of 'abcde') await selectNode(page, node, 'default', 'in run 30');
    await resetAndPlay(page);
    await showsMoment(page, /run 31, round \d+: 5 of 5 nodes hold/);
    return [...wrong, ...(await auditPage(tab, 'compose-hosts')), ...tab.complaints];
  } finally {
    await browser.close();
  }
}

/**
 * The archive is the /data of MinIO's RELEASE.2025-09-07T16-13-09Z (Go version v0.0.0-20250907161309-07c3a429bfed), run as
 * root with the credentials of compose.yaml, after `gossip run example --seed 1 --repetitions 2 --results s3://simulations`.
 */
async function checkOldVolume(): Promise<string[]> {
  compose('down', '--volumes');
  compose('create', 'minio');
  execFileSync(program, [...leading, 'cp', '-', 'minio:/data'], {
    input: readFileSync('e2e/compose/old-volume.tar.gz'),
    stdio: 'pipe',
  });
  compose('up', '--wait', 'minio');
  assert.match(gossip('results', 's3://simulations'), / 3b91a272 .* 2 of 2 /);
  gossip('verify', 's3://simulations');
  gossip('run', graph, '--results', 's3://simulations');
  return [];
}

async function checkOtherImage(): Promise<string[]> {
  const image = 'localhost/another:1';
  // Names the file, because podman.yaml would add a build.
  const args = [...leading, '--file', 'compose.yaml', 'config'];
  const { minio } = parse(output('env', `MINIO_IMAGE=${image}`, program, ...args)).services;
  return minio.image === image && !minio.build && !minio.pull_policy ? [] : [JSON.stringify(minio)];
}

async function checkOtherPorts(): Promise<string[]> {
  Object.assign(env, { GOSSIP_WEB_PORT: 8090, GOSSIP_NODE_PORT: 8091, GOSSIP_MINIO_PORT: 8092 });
  compose('down', '--volumes');
  compose('up', '--wait', 'web', 'a');
  assert.deepEqual(listPorts(), ['127.0.0.1:8090', '127.0.0.1:8091', '127.0.0.1:8092']);
  // The web UI refuses pages of any origin but that of --public-url.
  const reply = await fetch('http://localhost:8090/', {
    headers: { origin: 'http://localhost:8090' },
  });
  assert.match(compose('logs', 'web'), /Gossip is at http:\/\/localhost:8090/);
  return reply.ok ? [] : [await reply.text()];
}

try {
  await check('up prints the answer of a simulation in memory', up);
  await check('up again', up);
  await check('the ports are on 127.0.0.1, and grpcurl calls a node', async () => {
    assert.deepEqual(listPorts(), ['127.0.0.1:50051', '127.0.0.1:8080', '127.0.0.1:9000']);
    const grpcurl = process.env.GRPCURL!;
    const reply = output(grpcurl, '-plaintext', 'localhost:50051', 'gossip.Gossip/History');
    return JSON.parse(reply).valueEntries.length > 1 ? [] : [reply];
  });
  await check('all containers stop without being killed', async () => {
    // This is Docker's default. Without it, podman kills at once.
    compose('stop', '--timeout', '10');
    const containers = listContainers();
    compose('down');
    // 143 is the web UI's code for SIGTERM.
    const failed = containers.filter(({ ExitCode }) => ![0, 143].includes(ExitCode));
    return failed.map(({ Service, ExitCode }) => `${Service} exits with ${ExitCode}`);
  });
  await check('up after down', up);
  // With podman, `up` replaces the running nodes.
  await check('the runner alone gives the same answer on used nodes', async () => {
    const answer = compose('run', '--rm', '--no-deps', 'runner');
    return answer.includes(ANSWER) ? [] : [answer];
  });
  await check(
    'MinIO and the web UI have all four results; a run plays; Nodes lists all five',
    checkResults,
  );
  await check("MinIO reads and writes a volume of the vendor's last image", checkOldVolume);
  await check('MINIO_IMAGE selects an image, which no build overwrites', checkOtherImage);
  await check('variables move the ports, which stay on 127.0.0.1', checkOtherPorts);
} finally {
  compose('down', '--volumes');
}
process.exitCode = exitCode();
