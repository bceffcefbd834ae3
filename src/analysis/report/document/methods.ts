import type { ComparedSeries, Comparison } from '../../compare/index.ts';
import { createNames } from '../../compare/texts/names.ts';

/** Describes how the numbers were computed, for the methods section of a paper. Mentions only tests that were used. */
export function methodsOf(comparison: Comparison): string[] {
  const { graphs, series } = comparison;
  const rows = graphs.flatMap((graph) => graph.rows);
  const versions = [...new Set(rows.map(({ version }) => version))];
  const known = versions.filter((version) => version !== null);
  const { conditions, connections, parameters } = createNames(comparison);
  const means = graphs.some((graph) => graph.rows.some(({ interval }) => interval !== null));
  const isPart = known.length < versions.length;
  return [
    [
      known.length === 0
        ? ''
        : `${isPart ? 'Some simulations' : 'Simulations'} were run with Gossip ${known.join(', ')}${isPart ? '; the program of the others is unknown' : ''}.`,
      `The comparison has ${runsText(comparison)}.`,
      ...connections,
      conditions === '' ? '' : `All runs had these conditions: ${conditions}.`,
      parameters === '' ? '' : `Parameters of algorithms that use them: ${parameters}.`,
    ],
    [
      means
        ? "95 % confidence intervals of mean rounds are based on Student's t distribution."
        : '',
      ...comparedText(comparison),
      ...series.slice(0, 1).flatMap(() => overGraphsText(series)),
    ],
  ]
    .map((sentences) => sentences.filter((sentence) => sentence !== '').join(' '))
    .filter((paragraph) => paragraph !== '');
}

/** Returns "30 runs of each of 3 algorithm configurations on one graph (90 runs in total, all of which converged)". */
function runsText({ graphs }: Comparison): string {
  const rows = graphs.flatMap((graph) => graph.rows);
  const all = rows.reduce((sum, { runs }) => sum + runs, 0);
  const each = rangeText(rows.map(({ runs }) => runs));
  const samples = rangeText(graphs.map((graph) => graph.rows.length));
  const sets = new Set(graphs.map(({ conditions }) => JSON.stringify(conditions.fields)));
  const where =
    graphs.length === 1
      ? 'one graph'
      : `${graphs.length} ${sets.size === 1 ? 'graphs' : 'combinations of graph and conditions'}`;
  const endless = rows.reduce((sum, { runs, converged }) => sum + runs - converged, 0);
  const cutOff = rows.reduce((sum, row) => sum + (row.cutOff ?? 0), 0);
  const why =
    cutOff === 0
      ? ''
      : `; in ${cutOff}, nodes were cut off for good, and the rounds were counted until no value could change`;
  const end =
    endless === 0 ? 'all of which converged' : `${endless} of which did not converge${why}`;
  const which =
    samples === '1' ? 'one algorithm configuration' : `each of ${samples} algorithm configurations`;
  return `${each} runs of ${which} on ${where} (${all.toLocaleString('en-US')} runs in total, ${end})`;
}

function rangeText(counts: readonly number[]): string {
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  return least === most ? `${least}` : `${least} to ${most}`;
}

function comparedText({ graphs, baseline }: Comparison): string[] {
  const tested = graphs.flatMap((graph) =>
    graph.rows.flatMap(({ contrast }) => (contrast?.interval ? [contrast] : [])),
  );
  const ranked = graphs.some((graph) => graph.rows.some(({ ranks }) => ranks !== null));
  const paired = tested.filter(({ pairs }) => pairs !== null).length;
  const counts = rangeText(graphs.map(({ comparisons }) => comparisons));
  const compared = `Mean rounds were compared with those of ${baseline}`;
  return [
    paired === 0
      ? ''
      : `${compared} by paired t-tests over runs with common random numbers. The confidence interval of a speed-up contains all ratios that the test does not reject (Fieller 1954).`,
    paired === tested.length
      ? ''
      : `${paired === 0 ? compared : 'Other runs were compared'} by Welch's t-test, since the runs are not known to have common random numbers.`,
    tested.length === 0
      ? ''
      : `P-values and confidence intervals of speed-ups are adjusted for ${counts} comparison${counts === '1' ? '' : 's'} per graph (Bonferroni).`,
    ranked
      ? 'Ranks are 95 % confidence sets based on tests of all pairs of algorithms (Mogstad, Romano, Shaikh and Wilhelm 2024).'
      : '',
  ];
}

function overGraphsText(series: readonly ComparedSeries[]): string[] {
  const rows = series.flatMap((one) => one.rows);
  return [
    'Speed-ups over several graphs are geometric means of the speed-ups on each graph.',
    rows.some(({ interval }) => interval !== null)
      ? "Their p-values and confidence intervals come from Student's t-tests of the logarithms, with the same adjustment, and assume that the graphs are a random sample."
      : '',
    rows.some(({ isHeterogeneous }) => isHeterogeneous !== null)
      ? "Welch's analysis of variance tested whether speed-ups differ between graphs."
      : '',
  ];
}
