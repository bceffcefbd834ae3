/** The flags of `gossip cluster`. It has only those settings of a simulation that node services with a period use. */
import { type Command, InvalidArgumentError } from 'commander';
import { RUNNING_FOR } from '../../../analysis/best/running-cluster.ts';
import { inputError } from '../../../base/errors/index.ts';
import { MAX_UNPACKED_NODES } from '../../../simulator/estimate/packing.ts';
import { toFlag } from '../../../simulator/model/notation/to-flags.ts';
import { SETTINGS } from '../../../simulator/model/settings.ts';
import { STRATEGIES_FLAG } from '../flags/code-folders.ts';
import { createChoiceOption, integerFlag, seedFlag } from '../flags/flags.ts';
import { parsePeriodFlag } from '../flags/period-flag.ts';
import { readingOptions } from '../flags/reading-flags.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import { createSettingOption, settingOptions } from '../flags/setting-flags.ts';

/** The flags, as commander parses them. */
export interface ClusterFlags extends Omit<RunFlags, 'format' | 'jobs'> {
  readonly period?: string;
  readonly nodesPerHost?: number;
  readonly news?: number;
  /** A share of the nodes or, from 1 on, their number. */
  readonly down?: number;
  /** In periods. */
  readonly runningFor?: number;
  readonly format?: 'table' | 'json';
}

/** The default periods: one that a person can follow, and one for timing. */
export const PERIODS = { watching: '1s', timing: '200ms' } as const;
/** The limit of --running-for, in periods. */
export const MAX_RUNNING_FOR = 10_000;
/** The limit of --down, as a share of the nodes. */
export const MAX_DOWN = 0.9;
const MAX_NEWS = 1000;

/** The help of the settings whose usual one mentions what this command lacks. */
const OWN_HELP = {
  algorithm:
    'the strategy that chooses a node\'s partner, or with --news, several; "gossip strategies" lists them (default: default)',
  factor: `weight of the neighbors that --favor selects; others have weight 1 (default: ${SETTINGS.factor.assumed})`,
  priorPartnerFactor: `for algorithms with memory, multiplies the weight of a previous partner, from 0 to 1 (default: ${SETTINGS.priorPartnerFactor.assumed})`,
  weightingParamA: `in a mix with a centrality, the share of the community-based weights, from 0 to 1 (default: ${SETTINGS.weightingParamA.assumed})`,
  nodes: 'start this many nodes that all know each other, without a graph file',
  connect:
    'how to handle a disconnected graph: "largest" keeps only the largest connected component; "edges" joins the components with random edges (default: largest)',
};

/** Adds the options of `ClusterFlags`. */
export function clusterOptions(command: Command): Command {
  command
    .option(
      '--period <duration>',
      `time between the turns of a node, from 10ms to 1h (default: ${PERIODS.watching}, or ${PERIODS.timing} with --news)`,
      parsePeriodFlag,
    )
    .option(
      '--nodes-per-host <n>',
      `number of nodes per process (default: 1, or more above ${MAX_UNPACKED_NODES} nodes or if they do not fit)`,
      integerFlag(1, 2 ** 32),
    )
    .option(
      '--seed <n>',
      "seed of the nodes' picks, of the nodes that are down, and of those that get news; the phases of the clocks always differ (default: random)",
      seedFlag,
    )
    .optionsGroup('Timing news:')
    .option(
      '--news <n>',
      `time this many pieces of news for each algorithm, up to ${MAX_NEWS}, and exit`,
      integerFlag(1, MAX_NEWS),
    )
    .option(
      '--down <share>',
      `share of the nodes that are down, from 0 to ${MAX_DOWN}, or their number; they are drawn again for each start of the cluster (default: 0)`,
      downFlag,
    )
    .option(
      '--running-for <periods>',
      `periods from each start to its first piece of news, up to ${MAX_RUNNING_FOR} (default: ${RUNNING_FOR})`,
      integerFlag(1, MAX_RUNNING_FOR),
    )
    .addOption(
      createChoiceOption('--format <format>', 'output format', ['table', 'json'], 'table'),
    );
  const only = ['favor', 'communities', ...Object.keys(OWN_HELP)];
  settingOptions(command, 'algorithms', only, OWN_HELP)
    .option(...STRATEGIES_FLAG)
    .addOption(createSettingOption('parameter', 'another parameter of the strategy'));
  return readingOptions(settingOptions(command, 'graphs', only, OWN_HELP));
}

/** Throws GossipError `input` if a flag needs --news, which is missing. */
export function rejectTimingFlags(flags: ClusterFlags): void {
  const given = (['down', 'runningFor', 'format'] as const).find(
    (name) => flags[name] !== undefined,
  );
  if (given === undefined || flags.news !== undefined) return;
  throw inputError(`${toFlag(given)} applies only to timing news: add --news 20, or remove it`);
}

function downFlag(text: string): number {
  const down = Number(text);
  if (down >= 0 && (down <= MAX_DOWN || Number.isInteger(down))) return down;
  throw new InvalidArgumentError(
    `It must be a share from 0 to ${MAX_DOWN}, such as 0.1, or a number of nodes, such as 1. To stop a node of your choice, remove --news, and use the web UI.`,
  );
}
