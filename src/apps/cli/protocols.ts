import Table from 'cli-table3';
import { Command } from 'commander';
import { CHECK_LIMIT } from '../../base/plugins/index.ts';
import type { Protocol } from '../../model/protocols/index.ts';
import { checkProtocolFile, openProtocols } from '../../simulation/plugins/protocols/index.ts';
import { type CodeFlags, codeFolders, PROTOCOLS_FLAG } from './flags/code-folders.ts';
import { formatExamples } from './flags/examples.ts';
import { createChoiceOption } from './flags/flags.ts';

/** Creates `gossip protocols` and `gossip protocols check FILE`. */
export function protocolsCommand(done: (code: number) => void): Command {
  const command = new Command('protocols')
    .description('list all protocols, or check a custom one')
    .addHelpText(
      'after',
      formatExamples('gossip protocols', 'gossip protocols check protocols/hear-twice.ts'),
    );
  command
    .command('list', { isDefault: true })
    .description('list all protocols with what they compute and support')
    .option(...PROTOCOLS_FLAG)
    .addOption(
      createChoiceOption('--format <format>', 'output format', ['table', 'json']).default('table'),
    )
    .action(async (options: Pick<CodeFlags, 'protocols'> & { readonly format: string }) => {
      const rows = await list(codeFolders(options).protocols);
      if (options.format === 'json') console.log(JSON.stringify(rows, null, 2));
      else print(rows);
    });
  command
    .command('check')
    .argument('<file>', 'protocol file (.ts, .js)')
    .description(
      `check that nodes agree with a protocol, in each way that it supports (takes up to ${CHECK_LIMIT} s)`,
    )
    .action(async (file: string) => {
      const findings = await checkProtocolFile(file);
      for (const { check, trial, message } of findings) {
        console.log(`${file}: ${check}: ${message} (${trial})`);
      }
      if (findings.length === 0) console.log(`${file}: no problems found`);
      done(findings.length === 0 ? 0 : 1);
    });
  return command;
}

interface Row extends Pick<Protocol, 'summary' | 'speakers' | 'aggregates' | 'supports'> {
  readonly name: string;
  readonly keepsMean: boolean;
}

async function list(directories: readonly string[]): Promise<Row[]> {
  const protocols = openProtocols(directories);
  return Promise.all(
    protocols.names().map(async (name) => {
      const { protocol } = await protocols.load(name);
      const { summary, speakers, aggregates, keepsMean = false, supports } = protocol;
      return { name, summary, speakers, aggregates, keepsMean, supports };
    }),
  );
}

/** What a protocol can support, as on the command line. */
const FEATURES = {
  synchronous: '--schedule synchronous',
  fanOut: '--fan-out',
  interest: '--interest',
} as const;

function print(rows: readonly Row[]): void {
  const table = new Table({
    head: ['protocol', 'what it does', 'computes', 'supports'],
    style: { head: [], border: [] },
    colWidths: [24, 50, 20, 26],
    wordWrap: true,
  });
  for (const { name, summary, aggregates, keepsMean, supports } of rows) {
    const computed = aggregates.map((aggregate) =>
      aggregate === 'mean' && !keepsMean ? 'mean (about)' : aggregate,
    );
    const features = (['synchronous', 'fanOut', 'interest'] as const).filter(
      (feature) => supports[feature],
    );
    table.push([
      name,
      summary,
      computed.join('\n'),
      features.map((feature) => FEATURES[feature]).join('\n'),
    ]);
  }
  console.log(table.toString());
}
