/**
 * Measures pictures, a dense running cluster and the library as whole processes, in turn with another checkout:
 * node bench/apps/slow-paths.ts [CHECKOUT].
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { median } from '../../src/base/statistics/index.ts';
import { csvRecords } from '../../src/simulator/results/index.ts';
import { REPORT_USAGE } from '../simulator/protocols.ts';

const PAIRS = 3;
const LIBRARY_RUNS = 5000;
const HEAVY_TAILED = 'holme-kim --new-edges 3 --triangle-probability 0.3 --node-count';
/** Simulates the file in its first argument, and writes the rows to its second. It caches code as the command does. */
const SIMULATE = `
import { readFileSync, writeFileSync } from 'node:fs';
import { enableCompileCache } from 'node:module';
enableCompileCache();
const { simulate } = await import('./src/apps/library/index.ts');
const [graph, output] = process.argv.slice(1);
const { rows } = await simulate(readFileSync(graph, 'utf8'), { seed: 1, start: 'source', repetitions: ${LIBRARY_RUNS} });
writeFileSync(output, JSON.stringify(rows));`;
/** These depend on the name of the file, which the library does not get. */
const NAMES = ['simulation', 'graph', 'graph_hash', 'id'];

type Rows = Record<string, unknown>[];
type Measure = (checkout: string) => { seconds: number; rows: Rows };

const other = process.argv[2] && resolve(process.argv[2]);
const folder = mkdtempSync(join(tmpdir(), 'gossip-bench-'));
try {
  const large = generate('large', `${HEAVY_TAILED} 10000`);
  const dense = generate('dense', 'random-regular --node-count 1000 --degree 500');
  const cases = {
    'pictures, 34 nodes': command(resolve('examples/karate.yaml'), '--visualize'),
    'pictures, 1,000 nodes': command(generate('drawn', `${HEAVY_TAILED} 1000`), '--visualize'),
    'untold, degree 500': command(dense, '--algorithm untold --running-for 400'),
    'simulate, 10,000 nodes': library(large),
  };
  console.log(`Seconds of CPU in all threads, as medians of ${PAIRS} pairs.`);
  for (const [name, measure] of Object.entries(cases))
    compare(name, measure, other || 'itself', () => measure(other || '.'));
  const flags = `--start source --repetitions ${LIBRARY_RUNS} --history none --jobs 1`;
  compare('simulate', library(large), 'gossip run', () => command(large, flags)('.'));
} finally {
  rmSync(folder, { recursive: true });
}

function compare(name: string, ours: Measure, rival: string, theirs: () => ReturnType<Measure>) {
  const pairs = Array.from({ length: PAIRS }, () => [ours('.'), theirs()]);
  const [own, others] = [0, 1].map((side) => median(pairs.map((pair) => pair[side].seconds)));
  const ratio = median(pairs.map(([a, b]) => a.seconds / b.seconds));
  const isSame = pairs.every(([a, b]) => haveSameCells(a.rows, b.rows));
  console.log(
    `${name}: ${own.toFixed(1)}, ${ratio.toFixed(2)} of the ${others.toFixed(1)} of ${rival}; ${isSame ? 'the same' : 'OTHER'} rows`,
  );
}

function haveSameCells(ours: Rows, theirs: Rows): boolean {
  const isSame = (row: Rows[number], index: number): boolean =>
    Object.entries(theirs[index]).every(
      ([column, cell]) => NAMES.includes(column) || `${row[column] ?? ''}` === `${cell ?? ''}`,
    );
  return ours.length === theirs.length && ours.every(isSame);
}

function generate(name: string, flags: string): string {
  const file = join(folder, `${name}.edgelist`);
  run('.', 'bin/gossip.js', 'generate', ...flags.split(' '), '--seed', '1', '--output', file);
  return file;
}

function command(graph: string, flags: string): Measure {
  return (checkout) => {
    const results = mkdtempSync(join(folder, 'results-'));
    const args = [graph, ...flags.split(' '), '--seed', '1', '--results', results];
    const seconds = run(checkout, 'bin/gossip.js', 'run', ...args);
    const table = readFileSync(join(results, readdirSync(results)[0], 'runs.csv'), 'utf8');
    rmSync(results, { recursive: true });
    const [header, ...records] = csvRecords(table);
    const toRow = (cells: string[]) =>
      Object.fromEntries(header!.map((name, at) => [name, cells[at]]));
    return { seconds, rows: records.map((cells) => toRow(cells!)) };
  };
}

function library(graph: string): Measure {
  return (checkout) => {
    const output = join(folder, 'rows.json');
    const seconds = run(checkout, '--input-type=module', '--eval', SIMULATE, graph, output);
    return { seconds, rows: JSON.parse(readFileSync(output, 'utf8')) };
  };
}

/** Runs Node, and returns its seconds of CPU. */
function run(cwd: string, ...args: string[]): number {
  const { status, stderr } = spawnSync(process.execPath, ['--import', REPORT_USAGE, ...args], {
    cwd,
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`node ${args.join(' ')} failed in ${cwd}: ${stderr}`);
  const usage: NodeJS.ResourceUsage = JSON.parse(stderr.trim().split('\n').at(-1)!);
  return (usage.userCPUTime + usage.systemCPUTime) / 1e6;
}
