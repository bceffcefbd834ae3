/**
 * Times whole commands in turn with those of another checkout, or with JavaScript alone:
 * node bench/apps/commands.ts [--start-up] [CHECKOUT].
 *
 * --start-up times only the karate club: from the sources and from the package, which it builds in both checkouts.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { edgeList } from '../../src/apps/cli/command.fixture.ts';
import { median } from '../../src/base/statistics/index.ts';
import { generate } from '../../src/graph/generators/index.ts';
import { publicData } from '../../testing/public-data.ts';

const STUDIES = {
  'without memory': 'default,betweenness_weighted,community_probabilities',
  'with memory':
    'default_memory,betweenness_weighted_complex_memory,community_probabilities_complex_memory',
};
const PUBLISHED = publicData('published');

const { values, positionals } = parseArgs({
  options: { 'start-up': { type: 'boolean' } },
  allowPositionals: true,
});
const other = positionals.at(0);
const folder = mkdtempSync(join(tmpdir(), 'gossip-bench-'));
try {
  if (values['start-up']) timeStartUp();
  else timeStudies();
} finally {
  rmSync(folder, { recursive: true });
}

function timeStartUp(): void {
  for (const cwd of new Set(['.', other ?? '.']))
    execFileSync(process.execPath, ['build.ts'], { cwd });
  for (const [name, program] of [
    ['checkout', 'bin/gossip.js'],
    ['package', 'dist/bin/gossip.js'],
  ]) {
    const karate = () => [program, 'run', 'examples/karate.yaml', '--results', newFolder()];
    // Fills the caches of compiled code.
    for (const cwd of ['.', other ?? '.']) time(cwd, '', karate());
    compare(`karate, ${name}`, 20, karate);
    compare(`karate, ${name}, no histories`, 20, () =>
      run('examples/karate.yaml').with(0, program),
    );
  }
}

function timeStudies(): void {
  const [large, ...graphs] = [1e6, 2000, 3500, 5000].map(writeGraph);
  compare('karate', 20, () => run('examples/karate.yaml'));
  for (const [name, algorithms] of Object.entries(STUDIES)) {
    compare(`990 runs on 2,000 to 5,000 nodes, ${name}`, 3, () =>
      run(...graphs, '--repetitions', '110', '--algorithm', algorithms),
    );
  }
  compare('100 runs on 1,000,000 nodes', 1, () => run(large, '--repetitions', '100'));
  if (existsSync(PUBLISHED)) {
    // Another checkout may have the script in another folder.
    compare('published groups', 3, () => ['--run', 'published', '--', PUBLISHED, '--jobs', '1']);
  } else console.log(`${PUBLISHED} is missing: the published groups are not timed`);
}

function newFolder(): string {
  return mkdtempSync(join(folder, 'results-'));
}

function writeGraph(nodeCount: number): string {
  const parameters = { nodeCount, newEdges: 4, triangleProbability: 0.3 };
  const file = join(folder, `graph-${nodeCount}.edgelist`);
  writeFileSync(
    file,
    edgeList(generate({ family: 'holme-kim', parameters, seed: 1, connect: 'none' }).graph),
  );
  return file;
}

/** Prints the medians of `count` pairs. `argsOf` returns the arguments of Node. */
function compare(name: string, count: number, argsOf: () => readonly string[]): void {
  const pairs = Array.from({ length: count }, () => [
    time('.', '', argsOf()),
    other === undefined ? time('.', 'js', argsOf()) : time(other, '', argsOf()),
  ]);
  const seconds = median(pairs.map(([ours]) => ours)).toFixed(2);
  const ratio = median(pairs.map(([ours, theirs]) => ours / theirs)).toFixed(2);
  console.log(
    `${name}: ${seconds} s, ${ratio} of the time in ${other ?? 'JavaScript'} (median of ${count})`,
  );
}

/** Returns the arguments for `gossip run` with one thread and without histories, into a new folder. */
function run(...args: string[]): string[] {
  const flags = ['--seed', '1', '--jobs', '1', '--history', 'none', '--results', newFolder()];
  return ['bin/gossip.js', 'run', ...args, ...flags];
}

/** Returns the seconds of a command in a checkout, without cached measures. */
function time(cwd: string, kernel: string, args: readonly string[]): number {
  const env = { ...process.env, GOSSIP_KERNEL: kernel, GOSSIP_CACHE: '' };
  const begin = performance.now();
  execFileSync(process.execPath, args, { cwd, env, stdio: 'pipe' });
  return (performance.now() - begin) / 1000;
}
