// node e2e/storage/full-disk.ts: checks that a full disk stops `gossip run` with a message, and that finished runs stay
// complete. Needs root, to mount a small disk.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { filesBelow, KARATE, startGossip } from '../../src/apps/cli/command.fixture.ts';
import { exitCode, report } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';

const disk = temporaryFolder();
execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=256k', 'gossip-test', disk]);
try {
  const args = ['run', KARATE, '--seed', '1', '--repetitions', '200'];
  const { code, stderr } = await startGossip(...args, '--results', join(disk, 'results')).ended;
  const files = Object.entries(filesBelow(disk));
  const rows = files.filter(([path]) => path.endsWith('_run.json'));
  for (const [, row] of rows) JSON.parse(row);
  const wrong = code === 2 && stderr.includes('full') ? [] : [`exit code ${code}: ${stderr}`];
  if (files.some(([path]) => path.endsWith('runs.csv'))) wrong.push('runs.csv exists');
  report(`a disk is full after ${rows.length} runs`, wrong);
} finally {
  execFileSync('umount', [disk]);
}
process.exitCode = exitCode();
