import type { Command } from 'commander';
import { GossipError, spellError } from '../../../base/errors/index.ts';
import { DocumentedCommand } from '../program/help/documented-command.ts';
import { withInterruption } from '../terminal/interruption.ts';
import { summarizeTimings } from './answer.ts';
import { type ClusterFlags, clusterOptions, PERIODS, rejectTimingFlags } from './flags.ts';
import { spellForCluster } from './messages.ts';
import { planCluster } from './plan.ts';
import { printNews } from './print.ts';

/** Creates `gossip cluster GRAPH`, which runs a graph's nodes on their own clocks, and stores nothing. */
export function clusterCommand(done: (code: number) => void): Command {
  const command = new DocumentedCommand('cluster')
    .summary("run a graph's nodes on their own clocks, or time news")
    .description(
      "run a graph's nodes on their own clocks, or time news\n\nStarts a node service for each node on 127.0.0.1, with random values, and serves the web UI until you press Ctrl-C. With --news, it instead measures how long news takes to reach all nodes, beside the prediction of a simulation. It stores nothing.",
    )
    .argument('[path]', 'a file with one graph (see --input-format)')
    .examples(
      'gossip cluster graph.txt',
      '# Does untold keep its lead on real nodes, with a tenth of them down?',
      'gossip cluster graph.txt --algorithm default,untold --news 20 --down 0.1',
    )
    .shortHelp({
      flags: {
        '--period': `between turns (default: ${PERIODS.watching}; --news: ${PERIODS.timing})`,
        '--nodes-per-host': 'number of nodes per process',
        '--news': 'time this many pieces of news, and exit',
        '--down': 'with --news, share or number of nodes that are down',
        '--format': 'with --news, table or json',
        '--algorithm': 'whom nodes pick (default: any neighbor)',
        '--strategies': 'folder with custom strategies',
      },
    });
  return clusterOptions(command).action(async (path: string | undefined, flags: ClusterFlags) => {
    try {
      done(await runCluster(path === undefined ? [] : [path], flags));
    } catch (error) {
      throw error instanceof GossipError ? spellError(error, spellForCluster) : error;
    }
  });
}

async function runCluster(paths: readonly string[], flags: ClusterFlags): Promise<number> {
  rejectTimingFlags(flags);
  const plans = await planCluster(paths, flags);
  const { news } = flags;
  // The clients and the server load slowly, and gossip --help loads every command.
  if (news === undefined) {
    const { serveCluster } = await import('./serve.ts');
    return withInterruption((signal) => serveCluster(plans[0], flags, signal));
  }
  const { timeNews } = await import('./time-news.ts');
  return withInterruption(async (signal) => {
    printNews(summarizeTimings(await timeNews(plans, { ...flags, news }, signal)), flags.format);
    return 0;
  });
}
