// node e2e/hosts/faults.ts [--moments N]: executes on processes with too few open files or too little memory, and with a
// host that hangs from one of N moments on. Exits with 1 if a run gives neither an error message nor the results of
// memory, hangs, or leaves a process. Linux only.
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { commandLine } from '../../src/apps/cli/command.fixture.ts';
import { childrenOf, gone } from '../../src/hosts/executor/processes.fixture.ts';

const { values: flags } = parseArgs({ options: { moments: { type: 'string', default: '24' } } });
/** A hanging host is detected within 10 s. Then its runs are repeated, possibly on a busy machine. */
const LONGEST = 600_000;
/** Interval between two moments, in milliseconds. */
const STEP = 100;
/** Number of nodes in the ring. A rumor needs hundreds of rounds around it. */
const NODES = 400;
/** Limit of open files. A process needs about 75 of them to run on 8 others. */
const LIMITS = ['-n 30', '-n 64', '-n 80', '-v 3000000'];

interface Ended {
  readonly code: number | null;
  /** Its table of runs. */
  readonly rows: string;
  /** Its messages. */
  readonly said: string;
  readonly seconds: number;
}

const folder = mkdtempSync(join(tmpdir(), 'gossip-faults-'));
const ring = join(folder, 'ring.txt');
writeFileSync(
  ring,
  Array.from({ length: NODES }, (_, node) => `${node} ${(node + 1) % NODES}\n`).join(''),
);

/** Runs after a shell command that sets limits, and disturbs the process in the meantime. */
async function simulate(
  limit: string,
  disturb: (pid: number) => Promise<void>,
  ...more: string[]
): Promise<Ended> {
  const begin = performance.now();
  const [program, args] = commandLine(
    'run',
    ring,
    '--seed',
    '1',
    '--repetitions',
    '3',
    '--start',
    'source',
    '--format',
    'csv',
    '--schedule',
    'synchronous',
    '--results',
    mkdtempSync(join(folder, 'results-')),
    ...more,
  );
  const child = spawn('sh', ['-c', `${limit}; exec "$0" "$@"`, program, ...args]);
  let rows = '';
  let said = '';
  child.stdout.on('data', (text) => {
    rows += text;
  });
  child.stderr.on('data', (text) => {
    said += text;
  });
  const timer = setTimeout(() => child.kill('SIGKILL'), LONGEST);
  const hosts = new Set<number>();
  const poll = setInterval(() => {
    for (const pid of childrenOf(child.pid!)) hosts.add(pid);
  }, STEP);
  const ended = new Promise<number | null>((resolve) => child.on('close', resolve));
  await Promise.race([disturb(child.pid!), ended]);
  const code = await ended;
  clearTimeout(timer);
  clearInterval(poll);
  await gone([...hosts]).catch((error) => {
    said += `\nFAIL: processes are ${error.message}`;
  });
  return { code, rows, said, seconds: (performance.now() - begin) / 1000 };
}

function tell(what: string, { code, said, seconds }: Ended, isRight: boolean): void {
  const isBad = !isRight || /^ +at |stack trace|FAIL/m.test(said);
  if (isBad) process.exitCode = 1;
  const last = said.split('\n').findLast((line) => line.startsWith('gossip: ')) ?? '';
  console.log(`${isBad ? 'FAIL' : 'ok  '} ${what}: code ${code}, ${seconds.toFixed(1)} s ${last}`);
  if (isBad) console.log(said);
}

/** Pauses one of two hosts at a given time after both have started. */
async function hang(pid: number, moment: number): Promise<void> {
  let hosts: number[] = [];
  while (hosts.length < 2) {
    await sleep(5);
    hosts = childrenOf(pid);
  }
  await sleep(moment);
  process.kill(hosts[1], 'SIGSTOP');
}

const memory = await simulate('true', async () => {});
for (const limit of LIMITS) {
  const ended = await simulate(
    `ulimit ${limit}`,
    async () => {},
    '--on',
    'processes',
    '--nodes-per-host',
    '50',
  );
  const isSame = ended.code === 0 && ended.rows === memory.rows;
  tell(`ulimit ${limit}`, ended, isSame || ended.code === 1 || ended.code === 2);
}
for (let moment = 0; moment < Number(flags.moments) * STEP; moment += STEP) {
  const ended = await simulate(
    'true',
    (pid) => hang(pid, moment),
    '--on',
    'processes',
    '--nodes-per-host',
    '200',
  );
  const isSame = ended.code === 0 && ended.rows === memory.rows;
  tell(`a host hangs after ${moment} ms`, ended, isSame);
}
rmSync(folder, { recursive: true });
