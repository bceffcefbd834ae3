// node e2e/readme.ts [FILE…]: runs every `sh` block of Markdown files, by default of the README and the manual. If a `text`
// block follows, compares it with the output. With --update, writes the output into the files instead.
// If <!--quoted--> follows, each number of the next paragraph must be in the commands or their output.
// Pages run side by side, each in its own folder, so no two pages may use the same port.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, globSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import pMap from 'p-map';
import { linkCommand } from '../testing/linked-command.ts';
import { temporaryFolder } from '../testing/temporary-folder.ts';

const BLOCKS =
  /(```sh\n([\s\S]*?)```)(?:(\n+```text\n)([\s\S]*?)```|\n<!--quoted-->\n\n([\s\S]*?\n)(?=\n|$))?/g;
const NUMBER = /\d+(\.\d+)?/g;
/** The steps that are done before the first page runs. */
const INSTALLS = /^npm (ci && npm test|ci|link)( && |$)/gm;
/** A block that fails must not leave the servers running that it started in the background. */
const STOP_SERVERS = `trap '[ $? = 0 ] || jobs -p | xargs -r kill' EXIT`;
/** The parts of the checkout that commands need and never change. */
const LINKED = ['bin', 'docs', 'node_modules', 'package.json', 'src'];

const update = process.argv.includes('--update');
const named = process.argv.slice(2).filter((argument) => argument !== '--update');
const manual = globSync('docs/**/*.md');
const files =
  named.length > 0
    ? named
    : ['README.md', ...manual].filter((file) => readFileSync(file, 'utf8').includes('```sh\n'));
const env = linkCommand();
await pMap(files, checkPage, { concurrency: availableParallelism() });

async function checkPage(file: string): Promise<void> {
  const folder = temporaryFolder();
  cpSync('examples', join(folder, 'examples'), { recursive: true });
  for (const name of LINKED) symlinkSync(resolve(name), join(folder, name));

  const page = readFileSync(file, 'utf8');
  const outputs: string[] = [];
  for (const [, , commands, , expected, quoting] of page.matchAll(BLOCKS)) {
    const output = await run(folder, file, commands, expected);
    if (quoting !== undefined) checkQuoted(file, commands, output, quoting);
    outputs.push(output);
  }
  if (!update) return;
  const updated = page.replace(BLOCKS, (block, shown: string, _, fence?: string) => {
    const output = outputs.shift();
    return fence === undefined ? block : `${shown}${fence}${output}\`\`\``;
  });
  writeFileSync(file, updated);
}

async function run(
  cwd: string,
  file: string,
  commands: string,
  expected?: string,
): Promise<string> {
  const script = `${STOP_SERVERS}\n${commands.replace(INSTALLS, '')}`;
  const shell = spawn('bash', ['-euo', 'pipefail', '-c', script], {
    cwd,
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const [[code], stdout, stderr] = await Promise.all([
    once(shell, 'exit'),
    readText(shell.stdout),
    readText(shell.stderr),
  ]);
  if (code !== 0) fail(file, commands, `exit code ${code}\n${stdout}${stderr}`);
  else if (expected !== undefined && !update && stdout !== expected) {
    fail(file, commands, `it printed\n${stdout}but the file has\n${expected}`);
  }
  return stdout;
}

function checkQuoted(file: string, commands: string, output: string, paragraph: string): void {
  const prose = paragraph.replace(/`[^`]*`|\]\([^)]*\)/g, '');
  const printed = new Set((commands + output).match(NUMBER));
  const wrong = (prose.match(NUMBER) ?? []).filter((number) => !printed.has(number));
  if (wrong.length > 0)
    fail(
      file,
      commands,
      `the next paragraph quotes ${wrong.join(', ')}, but it printed\n${output}`,
    );
}

function fail(file: string, commands: string, what: string): void {
  process.exitCode = 1;
  console.error(`${file}: ${commands.trim()}\n${what}\n`);
}
