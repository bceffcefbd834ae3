// node e2e/storage/full-disk.ts: checks that a full disk stops `gossip run` with a message, that finished runs stay
// complete, that the message's advice continues them, and that other commands leave nothing behind. Needs root, to
// mount a small disk.
import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  commandLine,
  filesBelow,
  KARATE,
  startGossip,
} from '../../src/apps/cli/command.fixture.ts';
import { exitCode, report } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';

const ADVICE =
  /(\d+) of 200 runs are finished .*To continue, run the same command with (--resume), or with (--seed \d+)\./;

for (const way of ['--resume', '--seed']) {
  const disk = temporaryFolder();
  const results = join(disk, 'results');
  // Without --seed, each command draws a new one.
  const run = (...more: string[]) =>
    startGossip('run', KARATE, '--repetitions', '200', '--results', results, ...more).ended;
  execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=256k', 'gossip-test', disk]);
  try {
    const { code, stderr } = await run();
    const files = Object.entries(filesBelow(disk));
    const rows = files.filter(([path]) => path.endsWith('_run.json'));
    for (const [, row] of rows) JSON.parse(row);
    const [, finished, ...ways] = ADVICE.exec(stderr) ?? [];
    const isExplained = code === 1 && stderr.includes('full') && Number(finished) === rows.length;
    const wrong = isExplained ? [] : [`exit code ${code}: ${stderr}`];
    if (files.some(([path]) => path.endsWith('runs.csv'))) wrong.push('runs.csv exists');
    report(`a disk is full after ${rows.length} runs`, wrong);

    execFileSync('mount', ['-o', 'remount,size=64m', disk]);
    const again = await run(...(ways.find((flags) => flags.startsWith(way))?.split(' ') ?? []));
    const isContinued =
      again.code === 0 &&
      again.stderr.includes(`skipped ${finished} of 200 runs`) &&
      readdirSync(results).length === 1;
    report(`with more space, ${way} continues them`, isContinued ? [] : [again.stderr]);
  } finally {
    execFileSync('umount', [disk]);
  }
}

const stored = temporaryFolder();
const timed = ['run', '--nodes', '50', '--protocol', 'flood', '--seed', '1', '--only', '1'];
await startGossip('run', KARATE, '--repetitions', '100', '--seed', '1', '--results', stored).ended;

/** Checks that a command fails with one message on a disk with this much room, and leaves the disk as it was. */
function checkFull(name: string, freeKibibytes: number, toArgs: (disk: string) => string[]): void {
  const disk = temporaryFolder();
  execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${freeKibibytes + 4}k`, 'gossip-test', disk]);
  try {
    writeFileSync(join(disk, 'earlier'), 'mine');
    const { status, stderr } = spawnSync(...commandLine(...toArgs(disk)), {
      encoding: 'utf8',
      env: { ...process.env, TMPDIR: disk },
      timeout: 300_000,
    });
    const isExplained =
      status === 1 && /ENOSPC.*free/.test(stderr) && !/SIGKILL|^ +at /m.test(stderr);
    const wrong = isExplained ? [] : [`exit code ${status}: ${stderr}`];
    const names = readdirSync(disk).join();
    if (names !== 'earlier' || filesBelow(disk).earlier !== 'mine') wrong.push(`it left ${names}`);
    report(`${name} on a full disk`, wrong);
  } finally {
    execFileSync('umount', [disk]);
  }
}

checkFull('an archive', 8, (disk) => ['results', 'export', stored, '--output', `${disk}/a.tgz`]);
checkFull('figures', 8, (disk) => ['compare', stored, '--figures', `${disk}/paper/figures`]);
checkFull('variables', 16, (disk) => [
  'configure',
  KARATE,
  '--format',
  'env',
  '--output',
  `${disk}/nodes`,
]);
checkFull('a replaced file', 8, (disk) => [...timed, '--trace', `${disk}/earlier`, '--force']);
checkFull('the token of a cluster', 0, () => ['cluster', KARATE, '--nodes-per-host', '34']);
process.exitCode = exitCode();
