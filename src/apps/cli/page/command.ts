import { create } from '@bufbuild/protobuf';
import { Code, ConnectError } from '@connectrpc/connect';
import type { Command } from 'commander';
import type { ResultsLocation } from '../../../analysis/results/index.ts';
import { inputError } from '../../../base/errors/index.ts';
import { GetServerResponseSchema } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { VERSION } from '../../../base/runtime/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import { readPageParts } from '../../web-ui/server/index.ts';
import { type CodeFlags, PROTOCOLS_FLAG, STRATEGIES_FLAG } from '../flags/code-folders.ts';
import { DEFAULT_RESULTS } from '../flags/flags.ts';
import { openCustomCode } from '../flags/named-code.ts';
import { MARKS } from '../output/kinds.ts';
import { FORCE_FLAG } from '../output/protection.ts';
import { writeOutputs } from '../output/write-outputs.ts';
import { DocumentedCommand } from '../program/help/documented-command.ts';
import {
  LOCATION_ARGUMENT,
  openLocation,
  runStoppable,
  simulationsNamed,
} from '../results/location.ts';
import { notice } from '../terminal/print.ts';
import { exportedDocument, playgroundDocument } from './document.ts';
import { gatherExportData, openSource } from './gather.ts';

interface ExportFlags extends CodeFlags {
  readonly output: string;
}

/** Maximum size of an exported page, in bytes, so that browsers open it quickly. */
const MAX_PAGE_BYTES = 32 * 2 ** 20;

/** Creates `gossip page`, which writes standalone HTML pages that need no server. */
export function pageCommand(done: (code: number) => void): Command {
  const command = new DocumentedCommand('page').description(
    'write standalone HTML files that need no server',
  );
  command
    .command('export')
    .description('write an HTML file that shows and replays stored simulations without a server')
    .argument('[where]', LOCATION_ARGUMENT, DEFAULT_RESULTS)
    .argument('[simulation...]', 'names or folders of simulations (default: all)')
    .requiredOption('--output <file>', 'HTML file to write, such as lecture.html')
    .option(...FORCE_FLAG)
    .option(...STRATEGIES_FLAG)
    .option(...PROTOCOLS_FLAG)
    .examples('gossip page export results --output lecture.html')
    .action((where: string, names: string[], flags: ExportFlags) =>
      runStoppable(done, async (signal) => {
        const location = await openLocation(where, signal);
        await exportPage(location, names, flags, signal).catch(throwInputError);
        return 0;
      }),
    );
  command
    .command('playground')
    .description(
      'write an HTML file that teaches gossip protocols and runs small simulations in the browser',
    )
    .requiredOption('--output <file>', 'HTML file to write, such as playground.html')
    .option(...FORCE_FLAG)
    .examples('gossip page playground --output playground.html')
    .action(({ output }: Pick<ExportFlags, 'output'>) =>
      runStoppable(done, async () => {
        const document = playgroundDocument(await readPageParts('playground', notice));
        await writePage(output, document);
        console.log(`${output}: ${megabytes(Buffer.byteLength(document))}`);
        return 0;
      }),
    );
  return command;
}

function writePage(path: string, content: string): Promise<void> {
  return writeOutputs([{ flag: '--output', path, mark: MARKS.page, content }]);
}

async function exportPage(
  location: ResultsLocation,
  names: readonly string[],
  { output, ...flags }: ExportFlags,
  signal: AbortSignal,
): Promise<void> {
  const folders = await findFolders(location, names);
  const source = openSource({
    storage: location.storage,
    strategies: openCustomCode(flags),
    signal,
    notice,
  });
  const server = create(GetServerResponseSchema, {
    version: VERSION.gossip,
    storage: 'exported page',
  });
  const exported = await gatherExportData(source, server, folders, signal, notice);
  const document = exportedDocument(exported, await readPageParts('offline', notice));
  const bytes = Buffer.byteLength(document);
  if (bytes > MAX_PAGE_BYTES) {
    throw inputError(
      `the page would be ${megabytes(bytes)}, but the limit is ${megabytes(MAX_PAGE_BYTES)}: select fewer simulations`,
    );
  }
  await writePage(output, document);
  const runs = exported.simulations.reduce((sum, simulation) => sum + simulation.runs.length, 0);
  const count = formatCount(folders.length, 'simulation');
  console.log(`${output}: ${count}, ${formatCount(runs, 'run')}, ${megabytes(bytes)}`);
}

/** Returns the folders of the named simulations (default: all), without duplicates. */
async function findFolders(location: ResultsLocation, names: readonly string[]): Promise<string[]> {
  const folders = new Set<string>();
  for (const name of names.length === 0 ? [undefined] : names) {
    for (const { folder } of await simulationsNamed(location, name)) folders.add(folder);
  }
  return [...folders];
}

/**
 * Rethrows an error from the web UI's service as a GossipError `input`, because such errors are caused by the results
 * that the user chose to export. Internal errors are rethrown unchanged.
 */
function throwInputError(error: unknown): never {
  if (error instanceof ConnectError && error.code !== Code.Internal) {
    throw inputError(error.rawMessage, { cause: error });
  }
  throw error;
}

function megabytes(bytes: number): string {
  return `${(bytes / 1e6).toFixed(1)} MB`;
}
