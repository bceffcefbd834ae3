/**
 * node scripts/studies/published.ts DIR: computes the speed-ups of published runs, and writes them to published.json beside
 * this file. DIR has published/runs.csv (as `npm run published` reads it) and sirocchi/open.csv, from the repository
 * ChristelSirocchi/gossip_modularity (C. Sirocchi, A. Bogliolo: Community-based gossip algorithm for distributed averaging,
 * DAIS 2023).
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readGroups } from '../../e2e/simulator/published/runs.ts';
import { ratioOverGraphs } from '../../src/analysis/compare/data/contrast.ts';
import { mean } from '../../src/base/statistics/index.ts';
import { publicData } from '../../testing/public-data.ts';
import type { Claim } from './claims.ts';

/** The series of published runs that each study executes again. */
const SERIES = {
  'high-modularity': ['high-mod-series-final', 'comm-goss-series'],
  'central-nodes': ['advanced-series'],
  'memory-factors': ['advanced-series-mem'],
  gnutella: ['gnutella-series-0', 'gnutella-series-5', 'gnutella-comm-goss'],
};

const [directory = publicData('.')] = process.argv.slice(2);
const groups = await readGroups(join(directory, 'published/runs.csv'));
const claims = {
  ...Object.fromEntries(Object.entries(SERIES).map(([study, series]) => [study, ofRuns(series)])),
  'community-averaging': ofRates(join(directory, 'sirocchi/open.csv')),
};
const file = join(import.meta.dirname!, 'published.json');
writeFileSync(file, `${JSON.stringify(claims, null, 2)}\n`);

function ofRuns(series: readonly string[]): Claim[] {
  const compared = groups.filter(
    (group) => series.includes(group.series) && group.comparable && group.algorithm !== 'default',
  );
  return compared.map(({ algorithm, rounds, factor, priorPartnerFactor, weightingParamA }) => {
    const graphs = [...rounds.keys()];
    const baseline = groups.find(
      (group) => group.algorithm === 'default' && graphs.every((graph) => group.rounds.has(graph)),
    )!;
    const ratios = graphs.map(
      (graph) => mean(baseline.rounds.get(graph)!) / mean(rounds.get(graph)!),
    );
    const parameters = Object.entries({ factor, priorPartnerFactor, weightingParamA });
    const given = parameters.flatMap(([name, value]) => (value === null ? [] : [[name, value]]));
    return claimOf(algorithm, Object.fromEntries(given), ratios, compared.length);
  });
}

/** Rates of convergence are inverse times. */
function ofRates(file: string): Claim[] {
  const [head, ...lines] = readFileSync(file, 'utf8')
    .trim()
    .split('\n')
    .map((line) => line.split(','));
  const [random, community] = ['avg_conv_rate_random', 'avg_conv_rate_community'].map((name) =>
    head.indexOf(name),
  );
  const ratios = lines.map((cells) => Number(cells[community]) / Number(cells[random]));
  return [claimOf('community_based', {}, ratios, 1)];
}

function claimOf(
  algorithm: string,
  parameters: Claim['parameters'],
  ratios: readonly number[],
  comparisons: number,
): Claim {
  const { ratio, interval } = ratioOverGraphs(ratios, comparisons);
  const rounded = (value: number) => Number(value.toFixed(4));
  const { low, high } = interval!;
  return {
    algorithm,
    parameters,
    ratio: rounded(ratio),
    interval: { low: rounded(low), high: rounded(high) },
  };
}
