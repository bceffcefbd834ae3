import { type Command, InvalidArgumentError } from 'commander';
import { GossipError, inputError } from '../../../base/errors/index.ts';
import { isName } from '../../../base/schema/index.ts';
import { HOST_PORT } from '../../../kubernetes/operator/names.ts';
import { PERIOD_RANGE } from '../../../node/clock/period.ts';
import { toFlag } from '../../../simulator/model/notation/to-flags.ts';
import { namesWhere, type SettingName } from '../../../simulator/model/settings.ts';
import {
  describeUnsupported,
  requireOneGraph,
  SUPPORTED_SETTINGS,
  validateRequestedNodes,
  WITH_RUN,
} from '../../../simulator/plan/node-services.ts';
import { isFolder } from '../../../storage/open.ts';
import { parseS3Address } from '../../../storage/s3-address.ts';
import { codeFolders, STRATEGIES_FLAG } from '../flags/code-folders.ts';
import { createChoiceOption, integerFlag } from '../flags/flags.ts';
import { deploymentFlags, parseKeepFlag } from '../flags/on-kubernetes-flags.ts';
import { parsePeriodFlag } from '../flags/period-flag.ts';
import { type RunFlags, simulationOptions } from '../flags/run-flags.ts';
import { createSettingOption, listAttributeNames, settingOptions } from '../flags/setting-flags.ts';
import { parseCertificateNames } from '../flags/tls-flags.ts';
import { FORCE_FLAG } from '../output/protection.ts';
import { writeTexts } from '../output/write-texts.ts';
import { DocumentedCommand } from '../program/help/documented-command.ts';
import { TOPICS } from '../program/help/topics.ts';
import { planFromFlags } from '../run/plan-from-flags.ts';
import { notice } from '../terminal/print.ts';
import type { CertificateFlags } from './certificates.ts';
import {
  formatCompose,
  formatComposeWithPeriod,
  IMAGE,
  WEB_PORT,
  warnOfSharedProject,
  warnOfSize,
} from './compose.ts';
import { writeFolder, writeFolderWithPeriod } from './folder.ts';
import { writeJson, writeJsonWithPeriod } from './json.ts';
import { measureGraph } from './measure.ts';
import {
  describeNodes,
  FIRST_LOCAL_PORT,
  fillPattern,
  INDEX,
  MAX_PORT,
  NAME,
  PEER_PORT_OFFSET,
} from './nodes.ts';
import { checkForOwnClocks, rejectRunnerFlags } from './own-clocks.ts';
import { formatClusterResources, formatResources } from './resources.ts';
import { isJoining, validateMemberCount, writeStatefulSet } from './stateful-set.ts';
import { locateTokens, writeWithTokens } from './tokens.ts';

const FORMATS = ['compose', 'kubernetes', 'env', 'json'] as const;
type Format = (typeof FORMATS)[number];

interface ConfigureFlags extends Omit<RunFlags, 'format' | 'jobs'>, CertificateFlags {
  readonly format: Format;
  readonly period?: string;
  readonly output?: string;
  readonly projectName?: string;
  readonly firstPort?: number;
  readonly hostNames?: string;
  readonly image?: string;
  readonly keep?: string;
  readonly nodesPerHost?: number;
  readonly namespace?: string;
}

/** The flags that only some formats use. The others refuse them. */
const FORMATS_OF_FLAGS: Readonly<Partial<Record<keyof ConfigureFlags, readonly Format[]>>> = {
  projectName: ['compose'],
  results: ['compose', 'env'],
  firstPort: ['compose', 'env', 'json'],
  hostNames: ['env', 'json'],
  image: ['kubernetes'],
  keep: ['kubernetes'],
  nodesPerHost: ['kubernetes'],
  namespace: ['kubernetes'],
};

/**
 * Node services support these settings only at their defaults, which can override those of a Simulation. So the help
 * omits their flags.
 */
const DEFAULT_ONLY: readonly SettingName[] = [
  'protocol',
  'aggregate',
  'fanOut',
  'schedule',
  'faults',
  'jitter',
  'upload',
  'uplink',
  'until',
  'live',
];

const DEFAULT_FOLDER = 'nodes';

/** Creates the command `gossip configure`, which writes the configuration of a graph's node services. */
export function configureCommand(done: (code: number) => void): Command {
  const command = new DocumentedCommand('configure')
    .summary("write a graph's nodes for Compose, Kubernetes or a shell")
    .description(
      'write a Compose file, Kubernetes resources or variables for the node services of a graph\n\nAccepts the settings of gossip run that node services support, for one simulation on one graph. It starts nothing.',
    )
    .argument('[path...]', 'a graph, and optionally a Simulation, as for gossip run')
    .examples(
      'gossip configure graph.txt --project-name nodes --output nodes.yaml',
      'gossip configure graph.txt --format kubernetes --keep 10min',
      'gossip configure graph.txt --seed 1 --format env --output nodes',
      'gossip configure graph.txt --period 1s --output compose.yaml',
      'gossip configure --nodes 5 --period 1s --format kubernetes --output gossip.yaml',
    )
    .shortHelp({
      flags: {
        '--algorithm': 'whom nodes pick (default: any neighbor)',
        '--repetitions': 'number of runs (default: 30)',
        '--seed': 'the same seed gives the same runs',
        '--period': 'nodes take their own turns: no runner',
        '--strategies': 'folder with custom strategies',
        '--format': 'compose, kubernetes, env or json',
        '--output': 'file to write; with env, a folder',
        '--project-name': 'name of the Compose project',
        '--results': 's3://bucket, instead of a volume',
        '--first-port': 'the lowest port to use',
        '--host-names': `machines of the nodes: ${NAME}.lan`,
        '--keep': 'how long pods stay up, such as 10min',
      },
    });
  const only = [...namesWhere(({ role }) => role === 'parameter'), ...SUPPORTED_SETTINGS];
  simulationOptions(command, only)
    .option(
      '--period <duration>',
      `the time between two turns of a node: ${PERIOD_RANGE}. The nodes then need no runner. With --format kubernetes, they are a StatefulSet that --name names, and with --nodes, its pods join each other (default: a runner starts each turn)`,
      parsePeriodFlag,
    )
    .option(...STRATEGIES_FLAG)
    .optionsGroup(TOPICS.algorithms)
    .addOption(createSettingOption('parameter', 'parameter of a custom strategy'));
  for (const name of DEFAULT_ONLY.flatMap(listAttributeNames))
    command.addOption(createSettingOption(name).hideHelp());
  settingOptions(command, 'output');
  return formatOptions(command).action(async (paths: string[], flags: ConfigureFlags) => {
    await configure(paths, flags);
    done(0);
  });
}

function formatOptions(command: Command): Command {
  return command
    .addOption(
      createChoiceOption(
        '--format <format>',
        'a Compose file, resources for kubectl apply, a file of variables for each node, or the variables as data',
        FORMATS,
      ).default('compose'),
    )
    .option(
      '--output <path>',
      `write to this file instead of printing; with --format env, a folder (default: ${DEFAULT_FOLDER})`,
    )
    .option(...FORCE_FLAG)
    .option(
      '--project-name <name>',
      "with --format compose, the project, after which Compose names the containers and the volume (default: the file's folder)",
      parseProjectName,
    )
    .option(
      '--results <where>',
      'with --format compose or env, store the results in s3://bucket[/prefix], with the MINIO_* or AWS_* variables that are set when you start the runner; with env, also a folder (default: a volume with compose, and ./results with env)',
    )
    .option(
      '--first-port <n>',
      `the lowest port to use. With --format compose, the web UI is published on it, and the first node on the next (default: ${WEB_PORT} and ${HOST_PORT}). With env or json, the nodes count up from it, and their peer ports are ${PEER_PORT_OFFSET} higher (default: ${FIRST_LOCAL_PORT})`,
      integerFlag(1, MAX_PORT - 1),
    )
    .option(
      '--host-names <pattern>',
      `with --format env or json, the host name of each node's machine or container, such as node-${INDEX}, or ${NAME}.example.org with its label, which then also names its file; all nodes then use the port ${HOST_PORT}, or --first-port, and the next one (default: 127.0.0.1)`,
      parseHostNames,
    )
    .option(
      '--image <image>',
      `with --format kubernetes and --period, the container image of the pods (default: ${IMAGE})`,
      parseImage,
    )
    .option(
      '--namespace <name>',
      'with --format kubernetes and --period, the namespace of the objects, which their certificate names too (default: that of kubectl, and the certificate names "default")',
      parseNamespace,
    )
    .option(
      '--keep <duration>',
      'with --format kubernetes, leave the pods up for this long after the last run, such as 10min',
      parseKeepFlag,
    )
    .option(
      '--nodes-per-host <n>',
      'with --format kubernetes, the number of nodes per pod (default: 1)',
      integerFlag(1, 2 ** 32),
    )
    .option('--tls', 'with --format kubernetes, use TLS even if the Simulation sets tls: false')
    .option(
      '--no-tls',
      'make no certificates, for a service mesh that encrypts the traffic itself (default: nodes on Kubernetes, and those with --period and --host-names, serve TLS)',
    )
    .option(
      '--server-name <name,…>',
      "with --period, further names for all certificates, such as a load balancer's DNS name or IP address",
      parseCertificateNames,
    );
}

async function configure(paths: readonly string[], flags: ConfigureFlags): Promise<void> {
  const { format, period, output, results, tls } = flags;
  validateFlags(flags);
  // As a setting, the period would ask for a timed simulation. Nodes with a period start only once.
  const settings = { ...flags, period: undefined, ...(period && { redraw: 'graph' }) };
  const all = await planFromFlags(paths, { ...settings, format: 'table', jobs: 1 }).catch(
    (error) => {
      // Advice on how to write a fault would only lead to its refusal.
      const isFault = error instanceof GossipError && error.field?.startsWith('spec.faults');
      throw isFault ? inputError(describeUnsupported('faults', WITH_RUN)) : error;
    },
  );
  const [planned] = all;
  const { plan } = planned;
  // Pods that join have no graph, and a limit of their own.
  const maxNodes = period && format === 'kubernetes' && isJoining(plan) ? Infinity : undefined;
  const graph = requireOneGraph(
    all.map(({ plan }) => plan),
    maxNodes,
  );
  plan.warnings.forEach(notice);
  if (period) checkForOwnClocks(planned);
  if (format === 'kubernetes') {
    if (period) return writeStatefulSet(planned, period, flags);
    const fields = deploymentFlags({ ...flags, deployment: 'node-services' });
    const options = {
      ...codeFolders(flags),
      deployment: { ...fields, ...(tls !== undefined && { tls }) },
    };
    return writeTexts(output, [formatClusterResources(planned, options)]);
  }
  if (format === 'compose') {
    const origin = await measureGraph(plan);
    if (period) {
      const text = await formatComposeWithPeriod(origin, period, flags, locateTokens(output));
      await writeWithTokens(output, text);
    } else {
      await writeTexts(output, [await formatCompose(origin, formatResources(planned), flags)]);
    }
    warnOfSize(graph.source.graph.nodeCount);
    return warnOfSharedProject(output, flags.projectName);
  }
  const nodes = await describeNodes(planned, flags);
  const certificates = flags.hostNames !== undefined && tls !== false ? flags : undefined;
  if (format === 'env') {
    const folder = output ?? DEFAULT_FOLDER;
    if (period) return writeFolderWithPeriod(folder, nodes, period, certificates);
    return writeFolder(folder, nodes, formatResources(planned), results);
  }
  if (period) return writeJsonWithPeriod(output, nodes, plan.seed, certificates);
  return writeJson(output, nodes, planned);
}

function validateFlags(flags: ConfigureFlags): void {
  const { format, period, results, image } = flags;
  if (period) rejectRunnerFlags(flags);
  for (const [flag, formats] of Object.entries(FORMATS_OF_FLAGS)) {
    if (!Object.hasOwn(flags, flag) || formats.includes(format)) continue;
    throw inputError(
      `${toFlag(flag)} does not apply to --format ${format}: remove the flag, or use --format ${formats.join(' or ')}`,
    );
  }
  validateTlsFlags(flags);
  if (flags.namespace !== undefined && !period)
    throw inputError(
      '--namespace does not apply to a Simulation: give it to kubectl apply instead, or add --period',
    );
  if (image !== undefined && !period)
    throw inputError(
      "--image does not apply to a Simulation, whose pods have the operator's image: remove the flag, or add --period",
    );
  if (period && format === 'kubernetes') validateMemberCount(Number(flags.nodes));
  else validateRequestedNodes(flags.nodes, 'simulate it with gossip run --deployment memory');
  // A folder in a container would be lost with it.
  if (results !== undefined && (format === 'compose' || !isFolder(results)))
    parseS3Address(results);
}

function validateTlsFlags({ format, period, hostNames, tls, serverName }: ConfigureFlags): void {
  const isCluster = period !== undefined && (format === 'kubernetes' || hostNames !== undefined);
  if (serverName !== undefined && (!isCluster || tls === false))
    throw inputError(
      '--server-name applies only to the certificates of --period with --host-names or --format kubernetes, and without --no-tls: remove the flag',
    );
  if (tls !== undefined && !isCluster && format !== 'kubernetes')
    throw inputError(
      `${tls ? '--tls' : '--no-tls'} applies only to --format kubernetes, and to --period with --host-names: remove the flag`,
    );
}

function parseNamespace(name: string): string {
  if (/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/.test(name)) return name;
  throw new InvalidArgumentError(
    'It must have at most 63 lowercase letters and digits, with "-" only between them.',
  );
}

function parseProjectName(name: string): string {
  if (/^[a-z0-9][a-z0-9_-]*$/.test(name)) return name;
  throw new InvalidArgumentError(
    'It must have only lowercase letters, digits, "-" and "_", and begin with a letter or digit.',
  );
}

function parseHostNames(pattern: string): string {
  const example = fillPattern(pattern, '0');
  if (example !== pattern && isName(example)) return pattern;
  throw new InvalidArgumentError(
    `It must be a host name that contains ${INDEX} or else ${NAME}, such as node-${INDEX} or ${NAME}.example.org.`,
  );
}

function parseImage(image: string): string {
  if (/^\S+$/.test(image)) return image;
  throw new InvalidArgumentError('It must name an image, such as registry.example.org/gossip:1.0.');
}
