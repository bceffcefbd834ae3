/**
 * Checks that the interval which a command prints with default settings holds for other seeds, and prints the table of
 * the README beside it: `node e2e/analysis/statistics/defaults.ts [part of a command]`.
 */

import { fileURLToPath } from 'node:url';
import { gossip, inFolder } from '../../../src/apps/cli/command.fixture.ts';
import { mean } from '../../../src/base/statistics/index.ts';
import { exitCode, report } from '../../../testing/report.ts';

const SEEDS = 60;
/** An interval with a true coverage of 95 % covers for fewer seeds in under 1 % of cases. */
const MIN_COVERING = 52;
/** Commands, and the column of their table. Communities and timetables are left out: they are drawn once for a seed. */
const CASES = [
  ['run karate.yaml', 'rounds'],
  ['run networks/kite.txt --algorithm untold', 'rounds'],
  ['run karate.yaml --start source', 'rounds'],
  ['run karate.yaml --loss 0.2', 'rounds'],
  ['run karate.yaml --start source --churn 0.3:5/5', 'rounds'],
  ['run karate.yaml --aggregate mean', 'rounds'],
  ['run karate.yaml --protocol sir --beta 0.3 --gamma 0.2', 'peak'],
  ['run karate.yaml --latency regions', 'mean'],
  ['run --nodes 50 --peers 4 --latency regions --protocol flood', 'mean'],
  ['run --nodes 30 --peers 4 --latency regions --protocol gossipsub', 'mean'],
  ['run --nodes 12 --protocol swim --crash 1@10s', 'dead for all'],
  ['best networks/kite.txt', 'rounds'],
];
const MILLISECONDS = { ms: 1, s: 1000 };

/** Returns the text in a column of the only row of a printed table, which may be transposed. */
function findCell(output, column) {
  const lines = output.split('\n');
  const rule = lines.findIndex((line) => line.startsWith('─'));
  const [header, , ...rows] = lines.slice(rule - 1).map((line) => line.trim().split(/ {2,}/));
  const index = header.findIndex((label) => label.replace(' (95 % CI)', '') === column);
  return index >= 0 ? rows[0][index] : rows.find(([label]) => label === column)[1];
}

/** Parses "4.00 (3.63 to 4.37)", "3.00 (all alike)" or "187 ±3 ms". */
function parseEstimate(cell) {
  const alike = Number.parseFloat(cell);
  if (cell.endsWith('(all alike)')) return { value: alike, low: alike, high: alike };
  const range = /^([\d.]+) \(([\d.]+) to ([\d.]+)/.exec(cell);
  if (range) return { value: +range[1], low: +range[2], high: +range[3] };
  const [, value, margin, unit] = /^([\d.]+) ±([\d.]+) (ms|s)$/.exec(cell);
  const scale = MILLISECONDS[unit];
  return { value: value * scale, low: (value - margin) * scale, high: (+value + +margin) * scale };
}

/** The terminal shows no interval for the rounds of `best`, so they are read from its JSON. */
function findDefault(output) {
  const { rounds, interval } = JSON.parse(output).finalists.find(
    ({ algorithm }) => algorithm === 'default',
  );
  return { value: rounds, low: interval.low, high: interval.high };
}

async function estimate(command, column, seed) {
  const isBest = command.startsWith('best');
  const words = [
    ...command.split(' '),
    '--seed',
    `${seed}`,
    ...(isBest ? ['--format', 'json'] : []),
  ];
  const said = await inFolder({}, (folder) => gossip(...words, '--results', folder));
  if (said.code !== 0) throw new Error(`gossip ${words.join(' ')}: ${said.stderr}`);
  return isBest ? findDefault(said.stdout) : parseEstimate(findCell(said.stdout, column));
}

process.chdir(fileURLToPath(new URL('../../../examples', import.meta.url)));
for (const [command, column] of CASES.filter(([line]) => line.includes(process.argv[2] ?? ''))) {
  const estimates = [];
  for (let seed = 1; seed <= SEEDS; seed++) estimates.push(await estimate(command, column, seed));
  const truth = mean(estimates.map(({ value }) => value));
  const covering = estimates.filter(({ low, high }) => low <= truth && truth <= high).length;
  report(
    `| \`${command}\` | ${column} | ${covering} of ${SEEDS} |`,
    covering >= MIN_COVERING ? [] : [`fewer than ${MIN_COVERING} intervals cover ${truth}`],
  );
}
process.exitCode = exitCode();
