// node e2e/analysis/statistics/epidemics.ts [FACTOR]: compares SIR, SI and the independent cascade on public networks with
// epidemics.csv. Each row pools runs of the libraries that it names: graph-tool (`iterate_sync`), ndlib, EoN and cynetdiff.
// FACTOR multiplies beta, to show which errors the check detects.
import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { type Row, readGraph, simulate } from '../../../src/apps/library/index.ts';
import { mean, standardDeviation } from '../../../src/base/statistics/index.ts';
import { normalQuantile } from '../../../src/base/statistics/normal.ts';
import { csvRecords } from '../../../src/simulator/results/csv-records.ts';
import { publicData } from '../../../testing/public-data.ts';
import { exitCode, report, skip } from '../../../testing/report.ts';

type Reference = Readonly<Record<string, string>>;
/** The columns of a mean and of its standard error, and the same quantity in one of our runs. */
type Quantity = readonly [string, string, (run: Row, nodes: number) => number];

const RUNS = 10_000;
/** The probability that a correct model fails any comparison, with new runs on both sides. */
const FALSE_ALARM = 0.01;
const QUANTITIES: readonly Quantity[] = [
  ['mean_final', 'se_final', (run) => run.final_size!],
  ['mean_peak', 'se_peak', (run) => run.peak!],
  ['mean_duration', 'se_duration', (run) => run.num_rounds],
  ['share_over_10pct', 'se_share', (run, nodes) => Number(run.final_size! > nodes / 10)],
];

const factor = Number(process.argv[2] ?? 1);
const references = readReferences();
const comparisons = references.length * QUANTITIES.length;
const limit = normalQuantile(1 - FALSE_ALARM / (2 * comparisons));
console.log(`${comparisons} comparisons; Bonferroni's limit on |z| is ${limit.toFixed(2)}`);

for (const reference of references) {
  const name = `${reference.model} on ${basename(reference.graph)}`;
  if (!existsSync(publicData(reference.graph))) {
    skip(name, 'needs public data: set GOSSIP_DATA, as docs/project/validation.md says');
    continue;
  }
  const runs = await simulateCase(reference);
  const scores = QUANTITIES.map((quantity) => computeZ(runs, reference, quantity));
  const listed = scores.map((z, index) => `${QUANTITIES[index][0]} ${z.toFixed(2)}`).join(', ');
  const wrong = QUANTITIES.filter((_, index) => !(Math.abs(scores[index]) < limit));
  report(
    `${name}: z of ${listed}`,
    wrong.map(([column]) => `${column} is not ${reference[column]}`),
  );
}
process.exitCode = exitCode();

function readReferences(): Reference[] {
  const text = readFileSync(new URL('epidemics.csv', import.meta.url), 'utf8');
  const [names, ...rows] = [...csvRecords(text)] as string[][];
  return rows.map((cells) => Object.fromEntries(names.map((name, index) => [name, cells[index]])));
}

async function simulateCase(reference: Reference): Promise<readonly Row[]> {
  const { model, graph: file, sources, beta, gamma, steps } = reference;
  const graph = await readGraph(readFileSync(publicData(file)), basename(file), {
    direction: 'any',
  });
  const { rows } = await simulate(graph, {
    protocol: model,
    source: sources.split(' '),
    beta: factor * Number(beta),
    ...(model === 'sir' && { gamma: Number(gamma) }),
    ...(steps !== '' && { until: { fixed: Number(steps) } }),
    repetitions: RUNS,
    seed: 1,
  });
  return rows;
}

/** Returns the difference of two means in standard errors. It is infinite if two constants differ. */
function computeZ(
  runs: readonly Row[],
  reference: Reference,
  [name, error, read]: Quantity,
): number {
  const values = runs.map((run) => read(run, Number(reference.nodes)));
  const difference = mean(values) - Number(reference[name]);
  const ourError = standardDeviation(values) / Math.sqrt(values.length);
  return difference === 0 ? 0 : difference / Math.hypot(ourError, Number(reference[error]));
}
