import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { type Command, InvalidArgumentError } from 'commander';
import { inputError } from '../../../base/errors/index.ts';
import { isName } from '../../../base/schema/index.ts';
import { formatCount, shellPath, shellWord, visibleLine } from '../../../base/text/index.ts';
import { HOST_PORT, PEER_PORT } from '../../../cluster/kubernetes/operator/names.ts';
import {
  createNodeVariables,
  formatVariables,
  type NodeAddress,
} from '../../../cluster/node-runner/node-variables.ts';
import type { Variables } from '../../../cluster/node-service/variables.ts';
import { formatAddress } from '../../../cluster/transport/address.ts';
import { labelOf } from '../../../graph/index.ts';
import { createMeasurer } from '../../../simulation/index.ts';
import { requireOneGraph } from '../../../simulation/plan/node-services.ts';
import type { MeasuredPlanGraph } from '../../../simulation/run/executors/executor.ts';
import { STRATEGIES_FLAG } from '../flags/code-folders.ts';
import { createChoiceOption } from '../flags/flags.ts';
import { type RunFlags, simulationOptions } from '../flags/run-flags.ts';
import { settingOptions } from '../flags/setting-flags.ts';
import { DocumentedCommand } from '../help/documented-command.ts';
import { planFromFlags } from '../run/plan-from-flags.ts';
import { notice } from '../terminal/print.ts';
import { writeTexts } from '../terminal/write-texts.ts';
import { formatCompose } from './compose.ts';
import { formatResources } from './resources.ts';

interface ConfigureFlags extends Omit<RunFlags, 'format' | 'jobs'> {
  readonly format: 'compose' | 'env' | 'json';
  readonly output?: string;
  readonly hostNames?: string;
}

/** The ports of the first node on 127.0.0.1. They are as far apart as a graph may have node services. */
const FIRST_PORT = 8101;
const FIRST_PEER_PORT = 9101;
const DEFAULT_FOLDER = 'nodes';
const INDEX = '{index}';

/** Creates the command `gossip configure`, which writes the variables of a graph's node services. */
export function configureCommand(done: (code: number) => void): Command {
  const command = new DocumentedCommand('configure')
    .summary("write a Compose file or the variables for a graph's nodes")
    .description(
      'write a Compose file or the variables for the node services of a graph\n\nAccepts the settings of gossip run that node services support, for one simulation on one graph. It starts nothing.',
    )
    .argument('[path...]', 'a graph, and optionally a Simulation, as for gossip run')
    .examples(
      'gossip configure graph.txt --algorithm community_based --output nodes.yaml',
      'gossip configure graph.txt --seed 1 --format env --output nodes',
    )
    .shortHelp({
      flags: {
        '--algorithm': 'whom nodes pick (default: any neighbor)',
        '--repetitions': 'number of runs (default: 30)',
        '--seed': 'the same seed gives the same runs',
        '--strategies': 'folder with custom strategies',
        '--format': 'compose, env or json',
        '--output': 'file to write; with env, a folder',
        '--host-names': `machines of the nodes: node-${INDEX}`,
      },
    });
  simulationOptions(command).option(...STRATEGIES_FLAG);
  return settingOptions(command, 'output')
    .addOption(
      createChoiceOption(
        '--format <format>',
        'a Compose file, a file of variables for each node, or the variables as data',
        ['compose', 'env', 'json'],
      ).default('compose'),
    )
    .option(
      '--output <path>',
      `write to this file instead of printing; with --format env, a new or empty folder (default: ${DEFAULT_FOLDER})`,
    )
    .option(
      '--host-names <pattern>',
      `with --format env or json, the host name of each node's machine or container, such as node-${INDEX}; all nodes then use the ports ${HOST_PORT} and ${PEER_PORT} (default: 127.0.0.1, with ports from ${FIRST_PORT} and ${FIRST_PEER_PORT})`,
      parseHostNames,
    )
    .action(async (paths: string[], flags: ConfigureFlags) => {
      await configure(paths, flags);
      done(0);
    });
}

async function configure(paths: readonly string[], flags: ConfigureFlags): Promise<void> {
  const { format, output, hostNames } = flags;
  if (format === 'compose' && hostNames !== undefined)
    throw inputError(
      '--host-names requires --format env or json: Compose names its own containers',
    );
  const planned = await planFromFlags(paths, { ...flags, format: 'table', jobs: 1 });
  const graph = requireOneGraph(planned.map(({ plan }) => plan));
  const [{ plan }] = planned;
  plan.warnings.forEach(notice);
  const measurer = createMeasurer({ jobs: 1, exact: true, sample: null, notice });
  const measures = await measurer.measure(graph, plan.algorithm.strategy.measures, plan.seed);
  const origin = { plan, graph, measures };
  const addresses = listAddresses(
    graph.source.graph.nodeCount,
    format === 'compose' ? `node-${INDEX}` : hostNames,
  );
  const resources = formatResources(planned[0]);
  if (format === 'env') return writeFolder(output ?? DEFAULT_FOLDER, origin, addresses, resources);
  if (format === 'compose')
    return writeTexts(output, [await formatCompose(origin, addresses, resources)]);
  const { name, id, seed } = plan;
  const data = { simulation: name, id, seed, nodes: describeNodes(origin, addresses), resources };
  return writeTexts(output, [`${JSON.stringify(data, null, 2)}\n`]);
}

function listAddresses(count: number, hostNames?: string): NodeAddress[] {
  return Array.from({ length: count }, (_, node) =>
    hostNames === undefined
      ? { host: '127.0.0.1', port: FIRST_PORT + node, peerPort: FIRST_PEER_PORT + node }
      : { host: hostNames.replaceAll(INDEX, `${node}`), port: HOST_PORT, peerPort: PEER_PORT },
  );
}

function describeNodes(
  origin: MeasuredPlanGraph,
  addresses: readonly NodeAddress[],
): { label: string; address: string; variables: Variables }[] {
  return createNodeVariables(origin, addresses, resolve(dirname(origin.plan.algorithm.file))).map(
    (variables, node) => ({
      label: labelOf(origin.graph.source.graph, node),
      address: formatAddress(addresses[node]),
      variables,
    }),
  );
}

/** Writes a file for each node and one for the runner, and prints how to use them. */
async function writeFolder(
  folder: string,
  origin: MeasuredPlanGraph,
  addresses: readonly NodeAddress[],
  resources: string,
): Promise<void> {
  const nodes = describeNodes(origin, addresses);
  const texts = nodes.map(
    ({ label, variables }) =>
      `# ${visibleLine(JSON.stringify(label))}\n${formatVariables(variables)}`,
  );
  const simulation = join(folder, 'simulation.yaml');
  try {
    await mkdir(folder, { recursive: true });
    // The files of an earlier graph would start nodes that do not belong to this one.
    if ((await readdir(folder)).length > 0) throw new Error('it is not empty');
    for (const [node, text] of texts.entries())
      await writeFile(join(folder, `node-${node}.env`), text);
    await writeFile(simulation, resources);
  } catch (cause) {
    throw inputError(
      `cannot write to the folder ${folder}: ${(cause as Error).message}; give a new or empty folder with --output`,
      { cause },
    );
  }
  const { STRATEGY_DIR } = nodes[0].variables;
  const strategies = STRATEGY_DIR ? ` --strategies ${shellPath(STRATEGY_DIR)}` : '';
  console.log(`Wrote the variables of ${formatCount(nodes.length, 'node')}. Start each node, and then the runner:
  gossip node --variables ${shellPath(join(folder, 'node-0.env'))}
  gossip runner ${shellPath(simulation)} --deployment node-services${strategies} --hosts ${shellWord(addresses.map(formatAddress).join())}`);
}

function parseHostNames(pattern: string): string {
  if (pattern.includes(INDEX) && isName(pattern.replaceAll(INDEX, '0'))) return pattern;
  throw new InvalidArgumentError(
    `It must be a host name that contains ${INDEX}, such as node-${INDEX}.`,
  );
}
