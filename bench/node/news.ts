// node bench/node/news.ts [WORD…] [--period TIME]: compares the times of `gossip cluster --news` with their predictions, and
// exits with 1 if one is off. Only the cases with all WORDs run, as in `node bench/node/news.ts karate down untold`. The
// default periods need an idle machine.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { NewsAnswer, NewsRow } from '../../src/apps/cli/cluster/answer.ts';
import { MAX_MISSED_SHARE } from '../../src/apps/cli/cluster/print.ts';
import { commandLine, KARATE } from '../../src/apps/cli/command.fixture.ts';

const MAX_DEVIATION = 0.12;
const ALGORITHMS = ['default', 'untold', 'untold_betweenness'];
const CONDITIONS = { healthy: '0', down: '0.1' };
/** Over four times the mean degree of both graphs, after which strategies have settled. */
const SHARED_FLAGS = '--running-for 25 --seed 1 --format json';

const folder = mkdtempSync(join(tmpdir(), 'gossip-news-'));
const generated = join(folder, '150.yaml');
/** Five pieces of news make a start. The periods are short, but far longer than an exchange takes on two cores. */
const GRAPHS = {
  karate: { path: KARATE, period: '40ms', flags: '--news 60 --nodes-per-host 1' },
  150: { path: generated, period: '50ms', flags: '--news 50 --nodes-per-host 150' },
};

function gossip(...args: string[]): string {
  return execFileSync(...commandLine(...args), { encoding: 'utf8', stdio: 'pipe' });
}

/** Prints a case, and returns whether it is within the limits. */
function report(name: string, row: NewsRow): boolean {
  const { periods, interval, missedShare, pieces } = row;
  const predicted = row.predicted ?? Infinity;
  const deviation = periods / predicted - 1;
  const isGood = Math.abs(deviation) <= MAX_DEVIATION && missedShare <= MAX_MISSED_SHARE;
  const measured = `${periods.toFixed(2)} ±${(interval!.high - periods).toFixed(2)}`;
  console.log(
    `${name.padEnd(34)}${measured} / ${predicted.toFixed(2)} periods, ${(100 * deviation).toFixed(1)} % off, ${pieces.length} starts, ${(100 * missedShare).toFixed(1)} % of turns missed${isGood ? '' : '  FAILED'}`,
  );
  return isGood;
}

const { values, positionals: words } = parseArgs({
  allowPositionals: true,
  options: { period: { type: 'string' } },
});
const results: boolean[] = [];
try {
  const family = ['barabasi-albert', '--node-count', '150', '--new-edges', '3', '--seed', '1'];
  writeFileSync(generated, gossip('generate', ...family));
  for (const [graph, { path, period, flags }] of Object.entries(GRAPHS)) {
    for (const [condition, down] of Object.entries(CONDITIONS)) {
      const algorithms = ALGORITHMS.filter((algorithm) =>
        words.every((word) => [graph, condition, algorithm].includes(word)),
      );
      if (algorithms.length === 0) continue;
      const line = `--algorithm ${algorithms.join()} --down ${down} --period ${values.period ?? period} ${flags} ${SHARED_FLAGS}`;
      const answer: NewsAnswer = JSON.parse(gossip('cluster', path, ...line.split(' ')));
      for (const row of answer.algorithms)
        results.push(report(`${graph} ${condition} ${row.algorithm}`, row));
    }
  }
} finally {
  rmSync(folder, { recursive: true });
}
if (results.length === 0) {
  const known = [...Object.keys(GRAPHS), ...Object.keys(CONDITIONS), ...ALGORITHMS];
  console.error(`no case has all these words: choose among ${known.join(', ')}`);
}
process.exitCode = results.length > 0 && results.every(Boolean) ? 0 : 1;
