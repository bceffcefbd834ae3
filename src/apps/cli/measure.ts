import { availableParallelism } from 'node:os';
import { Command, Option } from 'commander';
import { inputError } from '../../base/errors/index.ts';
import { announceBetweenness } from '../../simulation/index.ts';
import { readResources } from '../../simulation/plan/index.ts';
import { formatExamples } from './flags/examples.ts';
import { createChoiceOption, integerFlag, listFlag } from './flags/flags.ts';
import { MEASURES_FLAG } from './flags/measure-names.ts';
import type { MeasureFlags } from './measure/flags.ts';
import { writeMeasures } from './measure/graphs.ts';
import { writeNodes } from './measure/nodes.ts';
import { writePublished } from './measure/published.ts';
import { notice } from './terminal/print.ts';
import { OUTPUT_FLAG } from './terminal/write-texts.ts';

/** Creates `gossip measure PATH…`, which prints measures of graphs under the names of the published graphProperties. */
export function measureCommand(): Command {
  return new Command('measure')
    .description('measure graphs: distances, centralities, communities, connectivity and more')
    .argument('<path...>', 'files and folders with graphs')
    .option('--only <a,b,…>', 'compute only these measures', listFlag)
    .option(...MEASURES_FLAG)
    .addOption(
      new Option(
        '--nodes',
        'measure each node instead, with one row per node as CSV or in a .parquet file',
      ).conflicts('measures'),
    )
    .addOption(
      new Option(
        '--published',
        'write Graph resources with the measures in graphProperties',
      ).conflicts(['nodes', 'format']),
    )
    .addOption(
      createChoiceOption(
        '--format <format>',
        'output format',
        ['table', 'json', 'csv'],
        'table in a terminal, or else json',
      ),
    )
    .option(...OUTPUT_FLAG)
    .option(
      '--seed <n>',
      'random seed for communities and samples',
      integerFlag(0, Number.MAX_SAFE_INTEGER),
      0,
    )
    .option('--exact', 'compute exact values for graphs of any size')
    .option('--sample <k>', 'estimate distances and betweenness from k nodes', integerFlag(2, 1e9))
    .option('--jobs <n>', 'number of worker threads', integerFlag(1, 1024), availableParallelism())
    .addHelpText(
      'after',
      formatExamples(
        'gossip measure graph.txt --only density,diameter',
        'gossip measure graph.txt --nodes --output nodes.csv',
      ),
    )
    .action(async (paths: string[], flags: MeasureFlags) => {
      const { graphs, warnings } = await readResources(paths);
      for (const warning of warnings) notice(warning);
      if (graphs.length === 0) throw inputError(`there is no graph in ${paths.join(', ')}`);
      if (needsExactBetweenness(flags)) {
        const { jobs } = flags;
        for (const graph of graphs) announceBetweenness(graph, { jobs, exact: true, notice });
      }
      const write = flags.nodes ? writeNodes : flags.published ? writePublished : writeMeasures;
      await write(graphs, flags);
    });
}

/** Returns whether exact betweenness must be computed, which can take long. */
function needsExactBetweenness({ exact, sample, only }: MeasureFlags): boolean {
  const isWanted = only?.some((name) => /^(stdevB|b)etweenness/.test(name)) ?? true;
  return exact === true && sample === undefined && isWanted;
}
