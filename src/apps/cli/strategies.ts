import Table from 'cli-table3';
import { Command } from 'commander';
import { CHECK_LIMIT } from '../../base/plugins/index.ts';
import {
  type DescribedStrategy,
  describeStrategy,
  type ParameterSchema,
} from '../../model/strategies/index.ts';
import { checkStrategyFile, openStrategies } from '../../simulation/plugins/strategies/index.ts';
import { codeFolders, STRATEGIES_FLAG } from './flags/code-folders.ts';
import { formatExamples } from './flags/examples.ts';
import { createChoiceOption } from './flags/flags.ts';

/** Creates `gossip strategies` and `gossip strategies check FILE`. */
export function strategiesCommand(done: (code: number) => void): Command {
  const command = new Command('strategies')
    .description('list all algorithms, or check a custom strategy')
    .addHelpText(
      'after',
      formatExamples('gossip strategies', 'gossip strategies check strategies/low_degree.ts'),
    );
  command
    .command('list', { isDefault: true })
    .description('list all algorithms with their parameters and what each node must know')
    .option(...STRATEGIES_FLAG)
    .addOption(
      createChoiceOption('--format <format>', 'output format', ['table', 'json']).default('table'),
    )
    .action(async (options: { strategies?: string; format: string }) => {
      const rows = await list(codeFolders(options).strategies);
      if (options.format === 'json') console.log(JSON.stringify(rows, null, 2));
      else print(rows);
    });
  command
    .command('check')
    .argument('<file>', 'strategy file (.ts, .js)')
    .description(
      `check that a strategy gives every neighbor a finite, non-negative and reproducible weight (takes up to ${CHECK_LIMIT} s)`,
    )
    .action(async (file: string) => {
      const findings = await checkStrategyFile(file);
      for (const { check, view, message } of findings)
        console.log(`${file}: ${check}: ${message} (${view})`);
      if (findings.length === 0) console.log(`${file}: no problems found`);
      done(findings.length === 0 ? 0 : 1);
    });
  return command;
}

type Row = Omit<DescribedStrategy, 'memory'>;

async function list(directories: readonly string[]): Promise<Row[]> {
  const strategies = openStrategies(directories);
  return Promise.all(
    strategies.names().map(async (name) => {
      const { memory: _, ...row } = await describeStrategy(strategies, name);
      return row;
    }),
  );
}

function print(rows: readonly Row[]): void {
  const table = new Table({
    head: ['algorithm', 'what it does', 'each node must know', 'parameters (default)'],
    style: { head: [], border: [] },
    colWidths: [42, 44, 14, 34],
    wordWrap: true,
  });
  for (const { name, summary, knows, parameters } of rows) {
    table.push([name, summary, knows, Object.entries(parameters).map(describe).join('\n')]);
  }
  console.log(table.toString());
}

function describe([name, schema]: [string, ParameterSchema]): string {
  if (schema.type === 'string') return `${name} ${schema.enum.join('|')} (${schema.default})`;
  const low =
    schema.exclusiveMinimum !== undefined ? `> ${schema.exclusiveMinimum}` : schema.minimum;
  const bounds = schema.maximum === undefined ? low : `${low}..${schema.maximum}`;
  return bounds === undefined
    ? `${name} (${schema.default})`
    : `${name} ${bounds} (${schema.default})`;
}
