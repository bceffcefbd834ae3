/** The tables of the study of `overdue`, its variants and `timetable`. */

import { formatValue, PLAIN } from '../../src/analysis/answer/format.ts';
import { ratioOverGraphs } from '../../src/analysis/compare/data/contrast.ts';
import type { ComparedGraph, ComparedRow } from '../../src/analysis/compare/index.ts';
import type { Answered } from './figure.ts';
import { describeCutOffs, family, formatTable, meanRounds, select } from './tables.ts';

const STRATEGIES = ['overdue', 'overdue_reach', 'overdue_betweenness', 'timetable'];
const BASELINE = select('betweenness_community_probabilities_complex_memory', {
  priorPartnerFactor: 0.5,
  weightingParamA: 0.5,
});
const STRONG_MEMORY = select('default_complex_memory', { priorPartnerFactor: 0.001 });
/** The rounds for which the partition of faults.yaml lasts. */
const PARTITION_ROUNDS = 29;

/**
 * Returns the blocks of Markdown that answer the study. Throws if a run reached the limit of rounds.
 *
 * @param simulate runs a study in examples/studies, by its path without the extension
 */
export async function answerOverdue(
  { graphs: plain, series: [{ comparisons }] }: Answered,
  simulate: (name: string) => Promise<Answered>,
): Promise<string[]> {
  const run = async (name: string) => (await simulate(`overdue/${name}`)).graphs;
  const faults = await run('faults');
  const having = (fault: string) =>
    faults.filter(({ conditions }) => conditions.fields.faults.startsWith(fault));
  const tuned = await run('tuned');
  const tunedAlike = tuned.filter((graph) =>
    plain.some((other) => family(other) === family(graph)),
  );

  const speedUps = (
    graphs: readonly ComparedGraph[],
    { baseline = BASELINE, patience = 0.4, skipped = 0 } = {},
  ): string[] =>
    STRATEGIES.map((name) => {
      const rounds = (row: ComparedRow) => meanRounds(row) - skipped;
      const { ratio, interval } = ratioOverGraphs(
        graphs.map((graph) => rounds(baseline(graph)) / rounds(select(name, { patience })(graph))),
        comparisons,
      );
      return formatValue(ratio, PLAIN, interval);
    });
  const loads = STRATEGIES.map((name) => {
    const ratios = plain.map((graph) => select(name)(graph).maxLoad! / BASELINE(graph).maxLoad!);
    return `${formatValue(ratioOverGraphs(ratios, 1).ratio)}, at most ${formatValue(Math.max(...ratios))}`;
  });
  const healed = { skipped: PARTITION_ROUNDS };
  return [
    formatTable(
      'Without faults, over the eight graphs',
      ['', ...STRATEGIES],
      [
        ['speed-up over default', ...speedUps(plain, { baseline: select('default') })],
        ['speed-up over B', ...speedUps(plain)],
        [
          'the same without watts-strogatz',
          ...speedUps(plain.filter((graph) => family(graph) !== 'watts-strogatz')),
        ],
        ['speed-up over tuned', ...speedUps(tunedAlike, { baseline: selectTuned })],
        ["busiest node's load, relative to B", ...loads],
      ],
    ),
    formatTable(
      'Speed-ups over B under other conditions',
      ['condition', ...STRATEGIES],
      [
        ['loss 0.1', ...speedUps(having('loss 0.1'))],
        ['loss 0.4', ...speedUps(having('loss 0.4'))],
        ['loss 0.4, patience 0.7', ...speedUps(having('loss 0.4'), { patience: 0.7 })],
        ['10 % crashed', ...speedUps(having('crash'))],
        ['after a partition', ...speedUps(having('partition'), healed)],
        [
          'after a partition, patience 0.7',
          ...speedUps(having('partition'), { ...healed, patience: 0.7 }),
        ],
        ['shuffled turns', ...speedUps(await run('shuffled'))],
        ['the mean, to within 1 %', ...speedUps(await run('mean'))],
      ],
    ),
    describeCutOffs(having('crash')),
    formatTable(
      'Mean rounds on each graph, without faults',
      ['graph', 'B', 'strong memory', 'tuned', ...STRATEGIES],
      [...tunedAlike, ...tuned.filter((graph) => !tunedAlike.includes(graph))].map((graph) => [
        family(graph),
        ...[BASELINE, STRONG_MEMORY, selectTuned, ...STRATEGIES.map((name) => select(name))].map(
          (selector) => meanRounds(selector(graph)).toFixed(1),
        ),
      ]),
    ),
  ];
}

/** Selects the runs of seed 1 for the setting of an original algorithm that is fastest with seed 2. */
function selectTuned(graph: ComparedGraph): ComparedRow {
  const [best] = graph.rows
    .filter(({ seed, algorithm }) => seed === 2 && !STRATEGIES.includes(algorithm))
    .sort((a, b) => meanRounds(a) - meanRounds(b));
  return select(best.algorithm, best.parameterValues)(graph);
}
