// node e2e/analysis/tidy.ts: exports the runs of very different simulations, also of earlier releases and of the published
// system, and checks with pandas that groups over all settings keep every run. Needs Python with pandas and pyarrow.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { publishedObjects } from '../../src/analysis/results/storage.fixture.ts';
import { OUTCOMES } from '../../src/simulator/record/outcomes.ts';
import { python } from '../../testing/python.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';

const SIMULATIONS = [
  '--algorithm default,weighted_factor,betweenness_weighted_memory',
  '--algorithm low_degree --strategies examples/strategies --parameter power=0,2',
  '--protocol push --fan-out 2 --loss 0.1',
  '--start source --source 1,2 --interest blind,coin,3',
  '--crash 0.2@3 --schedule asynchronous',
  '--aggregate mean --max-rounds 3',
  '--aggregate mean --loss 0.2 --max-rounds 5',
  '--start source --protocol push',
  '--protocol sir,si,cascade --beta 0.3,0.6 --gamma 0.4',
];

const folder = temporaryFolder();
const results = join(folder, 'results');
const gossip = (...args: string[]) =>
  execFileSync(process.execPath, ['bin/gossip.js', ...args], { stdio: 'pipe' });
const ring = join(folder, 'ring.yaml');
gossip('generate', 'ring', '--node-count', '12', '--output', ring);
for (const flags of SIMULATIONS) {
  const runs = ['--repetitions', '3', '--seed', '1', '--results', results];
  gossip('run', 'examples/karate.yaml', ring, ...flags.split(' '), ...runs);
}
for (const earlier of ['format-1/finished', 'format-1/own-strategy', 'format-2/largest-part']) {
  for (const name of readdirSync(join('testing/data/results', earlier)))
    cpSync(join('testing/data/results', earlier, name), join(results, name), { recursive: true });
}
for (const [key, text] of Object.entries(publishedObjects('sim-wf-1', 2))) {
  mkdirSync(dirname(join(results, key)), { recursive: true });
  writeFileSync(join(results, key), text);
}
for (const format of ['csv', 'parquet'])
  gossip('results', results, '--format', format, '--output', join(folder, `runs.${format}`));
writeFileSync(join(folder, 'compared.csv'), gossip('compare', results, '--format', 'csv'));
python('e2e/analysis/tidy.py', folder, ...OUTCOMES.map(({ name }) => name));
