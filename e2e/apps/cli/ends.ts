// node e2e/apps/cli/ends.ts: checks that SIGTERM stops every command while it is busy. On Deno: `deno run -A`.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { Command } from 'commander';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { commandLine, gossip, KARATE } from '../../../src/apps/cli/command.fixture.ts';
import { COMMANDS } from '../../../src/apps/cli/main.ts';
import { kubeConfig } from '../../../src/kubernetes/api/api-server.fixture.ts';
import { within } from '../../../src/server/within.fixture.ts';
import { BUSY, type BusyPlace, MANY_RUNS } from './busy.ts';

/** Number of concurrent commands. */
const AT_ONCE = 4;

const folder = mkdtempSync(join(tmpdir(), 'gossip-ends-'));
test.after(() => rmSync(folder, { recursive: true }));

/**
 * Returns a strategy that never returns from the place of these statements, except while the tests create results with
 * it.
 */
function strategy(before: string, inWeigh: string): string {
  return `import { writeSync } from 'node:fs';
const stick = () => { if (process.env.STUCK) { writeSync(2, 'stuck'); while (true); } };
${before}
export default {
  summary: 'all alike', parameters: {}, measures: [],
  weigh(view, parameters, out) { ${inWeigh} out.fill(1, 0, view.degree); },
};
`;
}

test.before(async () => {
  for (const kind of ['strategies', 'protocols']) {
    mkdirSync(join(folder, kind));
    writeFileSync(join(folder, kind, 'loads.ts'), strategy('stick();', ''));
  }
  writeFileSync(join(folder, 'strategies', 'weighs.ts'), strategy('', 'stick();'));
  mkdirSync(join(folder, 'timed'));
  const spins =
    "{ summary: 'x', publish() { writeSync(2, 'stuck'); while (true); }, receive() {} }";
  writeFileSync(
    join(folder, 'timed', 'spins.ts'),
    `import { writeSync } from 'node:fs'; export default ${spins};`,
  );
  const ring = Array.from({ length: 50_000 }, (_, node) => `${node} ${(node + 1) % 50_000}\n`);
  writeFileSync(join(folder, 'ring.txt'), ring.join(''));
  await gossip(...MANY_RUNS, '--results', join(folder, 'results'));
  const weighed = join(folder, 'weighed');
  const own = ['--strategies', join(folder, 'strategies'), '--algorithm', 'weighs'];
  await gossip('run', KARATE, ...own, '--repetitions', '1', '--results', weighed);
  await gossip('results', 'export', weighed, '--output', `${weighed}.tar.gz`);
});

test('every command has a busy state in this check', async () => {
  const leaves = await Promise.all(
    Object.values(COMMANDS).map(async (load) => leavesOf((await load())(() => {}))),
  );
  assert.equal(Object.keys(BUSY).sort(), leaves.flat().sort());
});

/** Returns the names of a command and its subcommands that do something. */
function leavesOf(command: Command): string[] {
  const below = command.commands.flatMap(leavesOf).map((name) => `${command.name()} ${name}`);
  const isGroup = ['strategies', 'protocols', 'page', 'kv'].includes(command.name());
  return isGroup ? below : [command.name(), ...below];
}

const all = Object.values(BUSY).flat();
test('SIGTERM stops every command', async () => {
  const waiting = all.values();
  await Promise.all(
    Array.from({ length: AT_ONCE }, async () => {
      for (const busy of waiting) await endBusy(busy);
    }),
  );
});

async function endBusy({ when, args, environment }: (typeof all)[number]): Promise<void> {
  const silent = createServer((socket) => socket.on('error', () => {}).resume());
  const called = once(silent, 'connection');
  await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve));
  const server = `127.0.0.1:${(silent.address() as AddressInfo).port}`;
  const line = args({ folder, server } satisfies BusyPlace);
  const child = spawn(...commandLine(...line), {
    cwd: folder,
    env: { ...process.env, ...variablesOf(server), ...environment },
  });
  const ended = once(child, 'exit');
  const said = line.join(' ');
  try {
    const busy =
      when === 'calls' ? called : when === 'prints' ? printing(child) : saying(child, when);
    await within(`${said} is busy`, Promise.race([busy, ended]));
    assert.equal([child.exitCode, child.signalCode], [null, null], `${said} ended by itself`);
    process.kill(child.pid!, 'SIGTERM');
    const [code, signal] = await within(`${said} ends`, ended);
    assert.ok(code === 143 || signal === 'SIGTERM', `${said}: ${code} ${signal}`);
  } finally {
    if (child.exitCode === null && child.signalCode === null) process.kill(child.pid!, 'SIGKILL');
    silent.close();
  }
}

function variablesOf(server: string): Record<string, string> {
  const KUBECONFIG = join(folder, `${server.replace(':', '-')}.json`);
  writeFileSync(KUBECONFIG, kubeConfig(`http://${server}`));
  return {
    STUCK: 'yes',
    STRATEGY_DIR: join(folder, 'strategies'),
    KUBECONFIG,
    MINIO_ENDPOINT: server,
    MINIO_USER: 'user',
    MINIO_PASSWORD: 'password',
  };
}

/** Resolves when the command has printed more than is read. */
async function printing({ stdout }: ChildProcess): Promise<void> {
  await once(stdout!, 'readable');
  // The command continues until the pipe is full.
  await setTimeout(500);
}

function saying({ stdout, stderr }: ChildProcess, expected: RegExp): Promise<void> {
  return new Promise((resolve) => {
    let text = '';
    const add = (piece: Buffer) => {
      text += piece;
      if (expected.test(text)) resolve();
    };
    stdout!.on('data', add);
    stderr!.on('data', add);
  });
}

test.run();
