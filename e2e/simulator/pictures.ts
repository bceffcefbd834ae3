// node e2e/simulator/pictures.ts: checks the pictures of runs with other programs: networkx reads every GEXF file, Pillow
// counts the frames of every GIF, and Deno draws the same pictures from the manifests. Needs deno, and Python with both
// packages.
import { execFileSync } from 'node:child_process';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { python } from '../../testing/python.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';

const folder = temporaryFolder();
const [results, again] = ['results', 'again'].map((name) => join(folder, name));
const run = (program: string, ...args: string[]) =>
  execFileSync(program, args, { stdio: ['ignore', 'inherit', 'inherit'] });
const simulate = (...args: string[]) =>
  run(process.execPath, 'bin/gossip.js', 'run', ...args, '--seed', '1', '--results', results);

// A path takes so many rounds that a GIF omits some of them. The other graphs take few rounds.
const path = join(folder, 'path.edges');
writeFileSync(path, Array.from({ length: 200 }, (_, node) => `${node} ${node + 1}\n`).join(''));
simulate(
  'examples/karate.yaml',
  '--algorithm',
  'default,weighted_factor',
  '--favor',
  'outside',
  '--repetitions',
  '2',
  '--visualize',
);
simulate(path, '--start', 'source', '--source', '200', '--repetitions', '1', '--visualize');
// Names in other scripts need the larger fonts.
const named = join(folder, 'named.csv');
writeFileSync(named, 'source,target\n東京,Москва\nМосква,Łódź\nŁódź,<b>&\n');
simulate(named, '--start', 'random', '--repetitions', '1', '--visualize');
python('e2e/simulator/pictures.py', results);
for (const simulation of readdirSync(results)) {
  const manifest = join(results, simulation, 'manifest.json');
  run('deno', 'run', '-A', 'bin/gossip.js', 'run', '--from', manifest, '--results', again);
}
run('diff', '-r', results, again);
