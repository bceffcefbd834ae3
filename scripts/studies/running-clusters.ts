/** The tables of the study of strategies in running clusters. */

import { formatValue, PLAIN } from '../../src/analysis/answer/format.ts';
import { ratioOverGraphs } from '../../src/analysis/compare/data/contrast.ts';
import type { ComparedGraph } from '../../src/analysis/compare/index.ts';
import type { Answered } from './figure.ts';
import { describeCutOffs, family, formatTable, meanRounds, select } from './tables.ts';
import { tuneOriginal } from './tuned-original.ts';

/** Returns a speed-up, or another ratio, of a strategy on one graph. */
type Ratio = (graph: ComparedGraph, strategy: string) => number;

const STRATEGIES = [
  'untold',
  'untold_betweenness',
  'overdue',
  'overdue_reach',
  'overdue_betweenness',
];
const MEMORIES = [
  ['plain, 0.001', select('default_memory')],
  ...[0.001, 0.1, 0.5].map(
    (priorPartnerFactor) =>
      [
        `complex, ${priorPartnerFactor}`,
        select('default_complex_memory', { priorPartnerFactor }),
      ] as const,
  ),
] as const;

const rounds: Ratio = (graph, strategy) => meanRounds(select(strategy)(graph));
const overDefault: Ratio = (graph, strategy) => rounds(graph, 'default') / rounds(graph, strategy);
const load: Ratio = (graph, strategy) =>
  select(strategy)(graph).maxLoad! / select('default')(graph).maxLoad!;
const runningFor = ({ rows }: ComparedGraph) => Number(rows[0].settings.running_for);

/** Returns the blocks of Markdown that answer the study, as `answerOverdue` does. */
export async function answerRunningClusters(
  { graphs: all, series: [{ comparisons }] }: Answered,
  simulate: (name: string) => Promise<Answered>,
): Promise<string[]> {
  const run = async (name: string) => (await simulate(`running-clusters/${name}`)).graphs;
  const [healthy, dead, lossy] = ['none', 'crash', 'loss'].map((fault) =>
    all.filter(({ conditions }) => (conditions.fields.faults ?? 'none').startsWith(fault)),
  );
  const tuned = await tuneOriginal('examples/studies/running-clusters.yaml', all);
  const overTuned: Ratio = (graph, strategy) => tuned.get(graph)! / rounds(graph, strategy);

  function listRows(
    label: string,
    graphs: readonly ComparedGraph[],
    ratio: Ratio,
    findWorst = Math.min,
  ): string[][] {
    const columns = STRATEGIES.map((strategy) => {
      const ratios = graphs.map((graph) => ratio(graph, strategy));
      const overall = ratioOverGraphs(ratios, comparisons);
      const sparse = ratios.filter((_, index) => family(graphs[index]) !== 'complete');
      const worst = findWorst(...ratios);
      return [
        formatValue(overall.ratio, PLAIN, overall.interval),
        formatValue(ratioOverGraphs(sparse, 1).ratio),
        `${formatValue(worst)} ${family(graphs[ratios.indexOf(worst)])}`,
      ];
    });
    return [label, '– sparse graphs', '– worst graph'].map((name, row) => [
      name,
      ...columns.map((cells) => cells[row]),
    ]);
  }
  const listConditions = (ratio: Ratio): string[][] => [
    ...listRows('healthy', healthy, ratio),
    ...listRows('a tenth dead', dead, ratio),
    ...listRows('loss 0.1', lossy, ratio),
  ];
  const header = ['', ...STRATEGIES];
  const silence = (await run('silence')).toSorted((a, b) => runningFor(a) - runningFor(b));
  return [
    formatTable('Speed-ups over the tuned original', header, listConditions(overTuned)),
    formatTable('Relative to default', header, [
      ...listConditions(overDefault),
      ...listRows('cold start', await run('cold'), overDefault),
      ...listRows('load, healthy', healthy, load, Math.max),
    ]),
    describeCutOffs(dead),
    formatTable(
      'Speed-ups over default on the complete graph, a tenth dead',
      ['earlier rounds', ...STRATEGIES],
      (await run('dense')).map((graph) => [
        `${runningFor(graph)}`,
        ...STRATEGIES.map((strategy) => formatValue(overDefault(graph, strategy))),
      ]),
    ),
    formatTable(
      'Speed-ups of memory over default, by rounds of silence',
      ['memory, factor', ...silence.map(runningFor).map(String)],
      MEMORIES.map(([label, selector]) => [
        label,
        ...silence.map((graph) =>
          formatValue(rounds(graph, 'default') / meanRounds(selector(graph))),
        ),
      ]),
    ),
  ];
}
