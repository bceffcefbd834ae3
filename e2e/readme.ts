// node e2e/readme.ts [FILE…]: runs every `sh` block of Markdown files in a copy of the checkout, by default of the README and
// the manual. If a `text` block follows, compares it with the output. With --update, writes the output into the files instead.
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  globSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

const BLOCKS = /(```sh\n([\s\S]*?)```)(?:(\n+```text\n)([\s\S]*?)```)?/g;
/** What a machine that has a checkout has done already. */
const INSTALLS = /npm (ci|cit)\b/;
/** A block that fails must not leave the servers running that it started in the background. */
const STOP_SERVERS = `trap '[ $? = 0 ] || jobs -p | xargs -r kill' EXIT`;

const update = process.argv.includes('--update');
const named = process.argv.slice(2).filter((argument) => argument !== '--update');
// The studies of the appendix take minutes each. scripts/studies/write.ts runs them.
const manual = globSync('docs/**/*.md').filter((file) => !file.startsWith('docs/appendix/'));
const files =
  named.length > 0
    ? named
    : ['README.md', ...manual].filter((file) => readFileSync(file, 'utf8').includes('```sh\n'));
let failures = 0;
for (const file of files) {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-readme-'));
  try {
    cpSync('.', folder, {
      recursive: true,
      verbatimSymlinks: true,
      // Other checks write to artifacts/ meanwhile.
      filter: (path) => !['.git', 'artifacts', 'node_modules', 'results'].includes(path),
    });
    // These are tens of thousands of files, which no command changes.
    symlinkSync(resolve('node_modules'), join(folder, 'node_modules'));
    const text = readFileSync(file, 'utf8').replace(
      BLOCKS,
      (block, shown: string, commands: string, fence?: string, expected?: string) => {
        const printed = run(folder, file, commands, expected);
        return fence === undefined ? block : `${shown}${fence}${printed}\`\`\``;
      },
    );
    if (update) writeFileSync(file, text);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
process.exitCode = failures === 0 ? 0 : 1;

function run(folder: string, file: string, commands: string, expected?: string): string {
  const lines = commands.split('\n').filter((line) => !INSTALLS.test(line));
  const { status, stdout, stderr } = spawnSync(
    'bash',
    ['-euo', 'pipefail', '-c', [STOP_SERVERS, ...lines].join('\n')],
    {
      cwd: folder,
      encoding: 'utf8',
    },
  );
  if (status !== 0) fail(file, commands, `exit code ${status}\n${stdout}${stderr}`);
  else if (expected !== undefined && !update && stdout !== expected) {
    fail(file, commands, `it printed\n${stdout}but the file has\n${expected}`);
  }
  return stdout;
}

function fail(file: string, commands: string, what: string): void {
  failures++;
  console.error(`${file}: ${commands.trim()}\n${what}\n`);
}
