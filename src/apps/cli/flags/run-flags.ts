import type { Command } from 'commander';
import type { Reading } from '../../../graph/formats/index.ts';
import type { HistoryKind } from '../../../simulator/manifests/index.ts';
import { toFlag } from '../../../simulator/model/notation/to-flags.ts';
import { FORCE_FLAG } from '../output/protection.ts';
import { TOPICS } from '../program/help/topics.ts';
import { DEFINING_FLAGS } from '../program/running-command.ts';
import type { CheckFlags } from './check-flags.ts';
import { PROTOCOLS_FLAG, STRATEGIES_FLAG } from './code-folders.ts';
import { createChoiceOption, integerFlag, listFlag, RESULTS_FLAG } from './flags.ts';
import { createJobsOption } from './jobs-flag.ts';
import { programOptions } from './program-paths.ts';
import { readingOptions } from './reading-flags.ts';
import { SETTING_FLAGS, type SettingFlags, settingOptions } from './setting-flags.ts';

/** The flags of `gossip run` and `gossip runner` for simulations and results, as commander parses them. */
export interface RunFlags extends SettingFlags, Reading, CheckFlags {
  readonly name?: string;
  readonly values?: string;
  readonly strategies?: string;
  readonly protocols?: string;
  readonly programs?: readonly string[];
  readonly exact?: boolean;
  readonly sample?: number;
  readonly jobs: number;
  readonly from?: string;
  readonly results?: string;
  readonly resume?: boolean;
  readonly history?: HistoryKind;
  /** Only `gossip run` has `trace`, `traceAll`, `log`, `only`, `overlay` and the flags of `CheckFlags`. */
  readonly trace?: string;
  readonly traceAll?: boolean;
  readonly log?: string;
  readonly only?: string;
  readonly overlay?: string;
  readonly format: 'table' | 'json' | 'csv';
  readonly explain?: boolean;
  readonly baseline?: string;
  readonly withMeasures?: readonly string[];
  readonly saveLatency?: string;
}

/**
 * The --explain flag, shared by all commands that print an answer. It only affects the table format, because the
 * formats for papers always include the definitions.
 */
export const EXPLAIN_FLAG = [
  '--explain',
  'with --format table, also print additional findings, all settings, the definitions of the columns and the methods',
] as const;

/**
 * Adds the options of RunFlags, which define a simulation, how it is prepared, and how its results are stored and
 * printed.
 */
export function runOptions(
  command: Command,
  formats: readonly string[] = ['table', 'json', 'csv'],
): Command {
  simulationOptions(command).option(
    '--from <manifest>',
    'repeat the simulation recorded in this manifest.json; a live simulation is resumed in its existing results folder; if --results names another location, the live simulation is measured again from the start',
  );
  programOptions(preparingOptions(command));
  return settingOptions(command, 'output')
    .option(...RESULTS_FLAG)
    .option(
      '--resume',
      'continue an interrupted simulation, using its original seed; with --live, continue the most recent live runs that were started with the same command',
    )
    .addOption(
      createChoiceOption(
        '--history <kind>',
        'how much detail to store for each run',
        ['rounds', 'changes', 'summaries', 'none'],
        'rounds, or none above 10000 nodes',
      ),
    )
    .addOption(createChoiceOption('--format <format>', 'output format', formats).default('table'))
    .option(...EXPLAIN_FLAG)
    .option(
      '--baseline <a>',
      'algorithm that speed-ups are relative to (default: the algorithm named "default" if it is included, or else the first algorithm)',
    )
    .option('--with-measures <a,b,…>', 'also print these measures of the graphs', listFlag)
    .option(
      '--save-latency <file>',
      'write a CSV file with the latencies that live runs measured between hosts; you can pass this file to --latency',
    )
    .option(...FORCE_FLAG);
}

/** Adds the options that define a simulation. `only` and `help` are those of `settingOptions`. */
export function simulationOptions(
  command: Command,
  only?: readonly string[],
  help?: Readonly<Record<string, string>>,
): Command {
  readingOptions(settingOptions(command, 'graphs', only, help));
  for (const topic of ['algorithms', 'messages', 'values'] as const)
    settingOptions(command, topic, only, help);
  command.option(
    '--values <which>',
    'start values: a table file with the value of each node, or the name of a node attribute; implies --start values',
  );
  for (const topic of ['faults', 'network', 'workload', 'runs'] as const)
    settingOptions(command, topic, only, help);
  return command.option(
    '--name <name>',
    'name of the simulation (default: derived from the first path)',
  );
}

/** Adds the options for custom code, betweenness and threads. */
export function preparingOptions(command: Command, sampleDefault?: string): Command {
  const shown = sampleDefault ? ` (default: ${sampleDefault})` : '';
  return command
    .optionsGroup(TOPICS.code)
    .option(...STRATEGIES_FLAG)
    .option(...PROTOCOLS_FLAG)
    .option('--exact', 'compute exact betweenness, even if it takes over 10 minutes')
    .option('--sample <k>', `estimate betweenness from k nodes${shown}`, integerFlag(1, 2 ** 32))
    .addOption(createJobsOption());
}

/**
 * Returns the names of the flags that the user set and that define a simulation. They are spelled as on the command
 * line, such as "--max-rounds".
 */
export function simulationFlags(flags: RunFlags): string[] {
  const names = [...SETTING_FLAGS, ...DEFINING_FLAGS] as (keyof RunFlags)[];
  return names.filter((name) => flags[name] !== undefined).map(toFlag);
}
