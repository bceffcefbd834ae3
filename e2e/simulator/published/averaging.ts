/**
 * Compares averaging on networks of ours with the published rates of Sirocchi and Bogliolo (DAIS 2023):
 * `node e2e/simulator/published/averaging.ts FILE [NETWORKS] [RUNS]`. The edges were not published, only the parameters, so it
 * compares paired differences. Exits with 1 if they differ.
 */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import { mean, standardDeviation } from '../../../src/base/statistics/index.ts';
import { type Network, type Rates, slope } from './average-network.ts';

/** A row of the file. */
interface Published extends Network {
  readonly modularity: number;
  readonly avg_conv_rate_random: number;
  readonly avg_conv_rate_community: number;
}

/** Maximum distance of the means, in standard errors. */
const MAX_ERRORS = 3;
/** Number of networks from which the share of faster networks and the slope are judged. */
const MANY = 100;

const [file, networks = '100', runs = '100'] = process.argv.slice(2);
const [names, ...lines] = readFileSync(file, 'utf8')
  .trim()
  .split(/\r?\n/)
  .map((line) => line.split(','));
const all = lines.map(
  (cells) => Object.fromEntries(names.map((name, i) => [name, Number(cells[i])])) as never,
) as Published[];
const step = Math.max(1, Math.floor(all.length / Number(networks)));
const rows = all.filter((_, index) => index % step === 0).slice(0, Number(networks));

const rates: Rates[] = [];
let next = 0;
await Promise.all(
  Array.from({ length: Math.min(availableParallelism(), rows.length) }, async () => {
    const worker = new Worker(new URL('./averaging.worker.ts', import.meta.url));
    while (next < rows.length) {
      const index = next++;
      worker.postMessage({ network: rows[index], runs: Number(runs) });
      [rates[index]] = await once(worker, 'message');
    }
    await worker.terminate();
  }),
);

let isSame = true;
for (const selection of ['random', 'community'] as const) {
  const ours = rates.map((rate) => rate[selection]);
  const theirs = rows.map((row) => row[`avg_conv_rate_${selection}`]);
  const differences = ours.map((rate, i) => rate - theirs[i]);
  const errors = mean(differences) / (standardDeviation(differences) / Math.sqrt(rows.length));
  console.log(
    `${selection}: mean rate ${mean(ours).toFixed(4)}, published ${mean(theirs).toFixed(4)}; they differ by ${errors.toFixed(1)} standard errors (at most ${MAX_ERRORS})`,
  );
  if (!(Math.abs(errors) <= MAX_ERRORS)) isSame = false;
}
const gains = rates.map(({ random, community }) => community - random);
const faster = gains.filter((gain) => gain > 0).length;
const rise = slope(
  rows.map(({ modularity }) => modularity),
  gains,
);
console.log(
  `community-based selection is faster on ${faster} of ${rows.length} networks; its gain changes by ${rise.toFixed(3)} per unit of modularity`,
);
if (rows.length >= MANY) {
  const share = faster / rows.length;
  if (share < 0.6 || share > 0.8 || rise <= 0) isSame = false;
}
process.exitCode = isSame ? 0 : 1;
