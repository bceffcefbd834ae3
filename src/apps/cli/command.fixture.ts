import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { constants, tmpdir } from 'node:os';
import { dirname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { VERSION } from '../../base/runtime/index.ts';
import type { Graph } from '../../graph/index.ts';
import { main } from './main.ts';

// Tests must not use the user's cache of measures.
process.env.GOSSIP_CACHE = '';

/** For tests: the karate club graph in examples/. */
export const KARATE = fileURLToPath(new URL('../../../examples/karate.yaml', import.meta.url));

type Variables = Readonly<Record<string, string>>;

/** The exit code and output of a command. */
export interface Said {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * For tests: runs a command line in this process, as if its output went to a file. A worker thread takes a second to
 * start, so the runs stay in this thread unless `--jobs` asks for several.
 */
export function gossip(...args: string[]): Promise<Said> {
  return run(args, {}, false);
}

/** For tests: does the same with these environment variables. */
export function gossipWith(variables: Variables, ...args: string[]): Promise<Said> {
  return run(args, variables, false);
}

/** For tests: does the same with the worker threads that a user gets. */
export function gossipWithThreads(...args: string[]): Promise<Said> {
  return run(args, { GOSSIP_THREADS: 'on' }, false);
}

/** For tests: does the same, as if standard output were a terminal. */
export function gossipAtTerminal(...args: string[]): Promise<Said> {
  return run(args, {}, true);
}

/** For tests: lets bash expand a printed `gossip` command, and runs its arguments in this process. */
export function gossipFromShell(line: string): Promise<Said> {
  const script = `gossip() { printf '%s\\0' "$@"; }; ${line}`;
  const words = execFileSync('bash', ['-c', script], { encoding: 'utf8' }).split('\0');
  return gossip(...words.slice(0, -1));
}

/** For tests: splits a printed command into its words, which may be in quotes. */
export function wordsOf(line: string): string[] {
  return line
    .match(/(?:'[^']*'|"[^"]*"|\S)+/g)!
    .map((word) => word.replace(/'([^']*)'|"([^"]*)"/g, '$1$2'));
}

async function run(args: string[], given: Variables, atTerminal: boolean): Promise<Said> {
  const hasJobs = /--jobs[ =](?!1\b)/.test(args.join(' '));
  const variables = { GOSSIP_THREADS: hasJobs ? 'on' : 'off', ...given };
  const before = Object.keys(variables).map((name) => ({ name, value: process.env[name] }));
  Object.assign(process.env, variables);
  try {
    const { result, ...output } = await captureOutput(() => main(args), atTerminal);
    return { code: result, ...output };
  } finally {
    for (const { name, value } of before) {
      if (value === undefined) delete process.env[name];
      else process.env[name] = value;
    }
  }
}

/** For tests: returns the result of `work` and what it prints, by default as if that went to a file. */
export async function captureOutput<Result>(
  work: () => Result | Promise<Result>,
  atTerminal = false,
): Promise<{ result: Result; stdout: string; stderr: string }> {
  const { log, error } = console;
  const write = { stdout: process.stdout.write, stderr: process.stderr.write };
  const { columns, isTTY: stdoutIsTTY } = process.stdout;
  const { isTTY } = process.stderr;
  const said: Record<'stdout' | 'stderr', string[]> = { stdout: [], stderr: [] };
  const keep = (stream: 'stdout' | 'stderr', end: string) => (text: unknown) =>
    said[stream].push(`${text}${end}`) > 0;
  Object.assign(console, { log: keep('stdout', '\n'), error: keep('stderr', '\n') });
  process.stdout.write = keep('stdout', '');
  // The output must not depend on the terminal of the test run, with its width and progress bars.
  Object.assign(process.stdout, { columns: undefined, isTTY: atTerminal });
  Object.assign(process.stderr, { isTTY: false });
  process.stderr.write = keep('stderr', '');
  try {
    const result = await work();
    const stdout = said.stdout.join('');
    const stderr = said.stderr.join('');
    if (/\[object Object]|"parts": ?\[/.test(stdout + stderr))
      throw new Error(`a message was printed without being rendered: ${stdout}${stderr}`);
    return { result, stdout, stderr };
  } finally {
    Object.assign(console, { log, error });
    process.stdout.write = write.stdout;
    Object.assign(process.stdout, { columns, isTTY: stdoutIsTTY });
    Object.assign(process.stderr, { isTTY });
    process.stderr.write = write.stderr;
  }
}

/** For tests: returns the program and arguments that run a command line, on the same runtime as the tests. */
export function commandLine(...args: string[]): [program: string, args: string[]] {
  const program = fileURLToPath(new URL('../../../bin/gossip.js', import.meta.url));
  const runtime = 'Deno' in globalThis ? ['run', '-A'] : [];
  return [process.execPath, [...runtime, program, ...args]];
}

/** For tests: starts a command line in a separate process, on the same runtime as the tests. */
export function startGossip(...args: string[]): { child: ChildProcess; ended: Promise<Said> } {
  const child = spawn(...commandLine(...args));
  const stdout: Buffer[] = [];
  const stderr: Buffer[] = [];
  child.stdout.on('data', (chunk) => stdout.push(chunk));
  child.stderr.on('data', (chunk) => stderr.push(chunk));
  const ended = new Promise<Said>((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (code, signal) =>
      resolve({
        // The convention of shells. On Deno, a second signal can arrive after its listener was removed.
        code: code ?? 128 + constants.signals[signal!],
        stdout: Buffer.concat(stdout).toString(),
        stderr: `${Buffer.concat(stderr)}${signal === null ? '' : `ended by ${signal}\n`}`,
      }),
    );
  });
  return { child, ended };
}

/** For tests: creates a folder with these files (path to text), and removes it after `use`. */
export async function inFolder<T>(
  files: Readonly<Record<string, string>>,
  use: (folder: string) => Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-'));
  try {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), text);
    }
    return await use(folder);
  } finally {
    // On Windows, a file that is still being closed keeps its folder from being removed.
    await rm(folder, { recursive: true, maxRetries: 5 });
  }
}

/**
 * For tests: returns the texts of all files in a folder by path, sorted by path. Empty if the folder does not exist.
 */
export function filesBelow(folder: string): Record<string, string> {
  try {
    const paths = (readdirSync(folder, { recursive: true, withFileTypes: true }) ?? [])
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name).slice(folder.length + 1))
      .map((path) => path.replaceAll(sep, '/'))
      .sort();
    return Object.fromEntries(
      paths.map((path) => [path, readFileSync(join(folder, path), 'utf8')]),
    );
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return {};
    throw error;
  }
}

/** For tests: removes the timestamps from the files of simulations. */
export function timeless(files: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(files).map(([path, text]) => [
      path,
      text.replace(/"timestamp": "[-0-9]+"/, '"timestamp": ""'),
    ]),
  );
}

/** For tests: returns a runs.csv of 0.1.0 as this version writes the same runs. */
export function withCurrentVersion(table: string): string {
  return table.replaceAll(',0.1.0,', `,${VERSION.gossip},`);
}

/** For tests: formats a graph as an edge list. */
export function edgeList({ nodeCount, offsets, neighbors }: Graph): string {
  let text = '';
  for (let node = 0; node < nodeCount; node++) {
    for (const other of neighbors.subarray(offsets[node], offsets[node + 1])) {
      if (other > node) text += `${node} ${other}\n`;
    }
  }
  return text;
}

/** For tests: leaves a simulation as if its graphs, whose files are in `inputs`, were too large to be stored. */
export function unstoreGraphs(simulation: string, inputs: string): void {
  const file = join(simulation, 'manifest.json');
  const manifest = JSON.parse(readFileSync(file, 'utf8'));
  for (const graph of manifest.graphs) {
    rmSync(join(simulation, '_gossip', graph.name, 'graph.json'));
    graph.file = join(inputs, graph.file);
  }
  writeFileSync(file, JSON.stringify(manifest, null, 2));
}

/** For tests: returns a Graph resource. */
export function graphYaml(name: string, lines: readonly string[], ...more: string[]): string {
  return `apiVersion: gossip.io/v1
kind: Graph
metadata:
  name: ${name}
  labels:
    series: tests
spec:
  adjacencyList:
${lines.map((line) => `  - "${line},"\n`).join('')}${more.map((line) => `  ${line}\n`).join('')}`;
}

/** For tests: returns a Simulation resource that selects the series "tests". @param spec lines with further fields */
export function simulationYaml(name: string, ...spec: string[]): string {
  return `apiVersion: gossip.io/v1
kind: Simulation
metadata:
  name: ${name}
spec:
  graphSelector:
    matchLabels:
      series: tests
${spec.map((line) => `  ${line}\n`).join('')}`;
}

/** The settings that a stored runs.csv can leave empty. */
const FILLED = /factor$|^(weighting_param_a|favor|source|measure_decimals|betweenness_sample)$/;

/**
 * Returns exported runs without what exports add to their stored runs.csv: the appended columns, and the cells of settings
 * that are empty there.
 */
export function asStored(exported: string, stored: string): string {
  const [own, other] = [exported, stored].map((text) =>
    text.split('\n').map((line) => line.split(/,(?=(?:[^"]*"[^"]*")*[^"]*$)/)),
  );
  const [header] = other;
  const lines = own.map((cells, line) =>
    cells
      .slice(0, header.length)
      .map((cell, place) =>
        FILLED.test(header[place]) && other[line]?.[place] === '' ? '' : cell,
      ),
  );
  return lines.map((cells) => cells.join(',')).join('\n');
}
