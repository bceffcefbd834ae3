/** Measures whole commands of `gossip best`, without cached measures. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { HERE, writeGraph } from '../simulator/rounds.ts';

/** Prints the processor time of all threads when the process ends. */
const REPORT = `data:text/javascript,process.on('exit', () => console.error(JSON.stringify(process.cpuUsage())))`;

/** Prints a line for each graph, and one for a search with loss. */
export function measureBest(folder: string): void {
  const generated = [10_000, 100_000].map((nodes) =>
    writeGraph(nodes, { name: 'best', flags: '' }, folder),
  );
  const graphs = ['examples/karate.yaml', 'examples/gnutella.yaml', ...generated];
  const lossy = [generated[0], '--loss', '0.1'];
  for (const input of [...graphs.map((graph) => [graph]), lossy]) {
    const results = mkdtempSync(join(folder, 'results-'));
    const args = [
      '--import',
      REPORT,
      'bin/gossip.js',
      'best',
      ...input,
      '--seed',
      '1',
      '--results',
      results,
    ];
    const env = { ...process.env, GOSSIP_CACHE: '' };
    const begin = performance.now();
    const { status, stdout, stderr } = spawnSync(process.execPath, args, {
      cwd: HERE,
      env,
      encoding: 'utf8',
    });
    if (status !== 0) throw new Error(stderr);
    const { user, system } = JSON.parse(stderr.trimEnd().split('\n').at(-1)!);
    const cpu = (user + system) / 1e6;
    const wall = (performance.now() - begin) / 1000;
    console.log(
      `${cpu.toFixed(1)} s of CPU, ${wall.toFixed(1)} s in all. ${stdout.split('\n')[0]}`,
    );
  }
}
