/** The Compose file of `gossip configure`. It holds the graph and any custom code, so it needs only Gossip's image. */
import { basename, dirname, posix, resolve } from 'node:path';
import { readSources } from '../../../base/plugins/sources.ts';
import { visibleLine } from '../../../base/text/index.ts';
import { formatYaml } from '../../../base/text/yaml.ts';
import { HOST_PORT } from '../../../kubernetes/operator/names.ts';
import { createNodeVariables } from '../../../runner/node-variables.ts';
import { formatAddress } from '../../../server/address.ts';
import { NODE_SERVICE } from '../../../simulator/estimate/costs.ts';
import { bytesText, countText } from '../../../simulator/estimate/format.ts';
import type { MeasuredPlanGraph } from '../../../simulator/run/executors/executor.ts';
import { PORTABLE_VARIABLES } from '../../../storage/minio-settings.ts';
import type { LoadedStrategy } from '../../../strategies/index.ts';
import { notice } from '../terminal/print.ts';
import { listLabels, toNamedAddress } from './nodes.ts';
import { formatOffer, withPeriod } from './own-clocks.ts';
import { formatSetTokens, NODE_TOKENS } from './tokens.ts';

/** The port of the web UI in its container, and by default on the machine. */
export const WEB_PORT = 8080;
/** The image that the manual has users build. */
export const IMAGE = 'localhost/gossip:dev';
const IMAGE_VARIABLE = `\${GOSSIP_IMAGE:-${IMAGE}}`;
const HOW_TO_BUILD = `# First build the image in a clone of Gossip, or set GOSSIP_IMAGE to one that you have built:
#   docker build --tag ${IMAGE} .
# Then, with this file as compose.yaml in the current folder, or with its path in COMPOSE_FILE:`;
const SIMULATION = '/simulation.yaml';
const STRATEGIES = '/code/strategies';
/** The working directory of the image. A new volume there belongs to the image's user. */
const HOME = '/home/node';
/** The project of the checkout's compose.yaml, whose volume is also called `results`. */
const EXAMPLE_PROJECT = 'gossip';
/** The containers of this many nodes need about 4 GB. */
const MAX_ORDINARY_NODES = 50;

/** What a user can choose about the file. */
export interface ComposeOptions {
  /** Default: none, so that Compose takes the name of the file's folder. */
  readonly projectName?: string;
  /** The published port of the web UI. The first node gets the next. Default: their ports in the containers. */
  readonly firstPort?: number;
  /** An S3 address. Default: a volume. */
  readonly results?: string;
}

/**
 * Returns the text of a Compose file with a runner.
 *
 * @param resources the file from which the runner plans the simulation
 */
export async function formatCompose(
  origin: MeasuredPlanGraph,
  resources: string,
  { projectName, firstPort, results }: ComposeOptions,
): Promise<string> {
  const { nodes, mounts, configs, flags, createWeb, url } = await createParts(origin, firstPort);
  const runFlags = [...flags, ...(results ? [`--results=${escapeDollars(results)}`] : [])];
  // Compose takes a variable without a value from its own environment, so the file holds no secret.
  const storage = results ? { environment: PORTABLE_VARIABLES } : { volumes: [`results:${HOME}`] };
  const runner = {
    image: IMAGE_VARIABLE,
    command: ['runner', SIMULATION, '--deployment=node-services', ...runFlags],
    configs: [{ source: 'simulation', target: SIMULATION }, ...mounts],
    ...storage,
    depends_on: Object.fromEntries(
      Object.keys(nodes).map((host) => [host, { condition: 'service_healthy' }]),
    ),
  };
  const file = {
    name: projectName,
    services: { runner, web: createWeb(['--allow-step', ...runFlags], storage), ...nodes },
    volumes: results ? undefined : { results: {} },
    configs: { simulation: { content: escapeDollars(resources) }, ...configs },
  };
  return formatHeader(url, results !== undefined) + formatYaml(file);
}

/**
 * Returns the text of a Compose file whose nodes take their own turns. No service depends on another, or restarts.
 *
 * @param tokens the path of the file beside it that has the tokens. Default: they come from the shell
 */
export async function formatComposeWithPeriod(
  origin: MeasuredPlanGraph,
  period: string,
  { projectName, firstPort }: ComposeOptions,
  tokens?: string,
): Promise<string> {
  const { nodes, configs, flags, createWeb, url, nodeAddress } = await createParts(
    origin,
    firstPort,
    period,
  );
  const variables = Object.values(nodes).map(({ environment }) => environment);
  const name = tokens && basename(tokens);
  const { forNode, forWeb } = passTokens(name);
  const services = Object.entries(nodes).map(([host, node]) => [
    host,
    {
      ...node,
      ...forNode,
      environment: { ...node.environment, ...forNode.environment },
      // A node's file has its name, so in a shared volume it finds it even if a change of the graph moves it to another service.
      volumes: [`entries:${HOME}`],
    },
  ]);
  const web = createWeb([...flags, '--insecure'], forWeb);
  const file = {
    name: projectName,
    services: { web, ...Object.fromEntries(services) },
    volumes: { entries: {} },
    configs,
  };
  return `# A node service for each node of a graph, with a period of ${period}, and the web UI. Written by gossip configure.
#
${HOW_TO_BUILD}
#   ${visibleLine(formatSetTokens(name))}
#   docker compose up --detach --wait             starts the nodes; watch them at ${url}/#/hosts
#   docker compose kill node-1                    crashes a node, and the others go on
#   docker compose start node-1                   brings it back
#   docker compose down                           removes the containers; with --volumes, also the entries
# To give node-0 news, which is a value below the minimum of all nodes, and to look at another node:
#   ${formatOffer(nodeAddress, variables)}
#   docker compose run --rm --env GOSSIP_TOKEN web inspect node-1:${HOST_PORT} --insecure
#
# The first command sets the nodes' tokens${name ? ', from the file beside this one' : ''}.
${formatYaml(file)}`;
}

/** Returns the fields with which services get the tokens of a file or of the shell. The web UI asks visitors for none. */
function passTokens(
  file?: string,
): Record<'forNode' | 'forWeb', { env_file?: string; environment?: object }> {
  if (file !== undefined) {
    const forNode = { env_file: escapeDollars(`./${file}`) };
    const environment = {
      GOSSIP_TOKEN: '',
      READ_TOKEN: '',
      PEER_TOKEN: '',
      ACCEPTED_PEER_TOKEN: '',
    };
    return { forNode, forWeb: { ...forNode, environment } };
  }
  const fromShell = (name: string): string => `\${${name}:?see the first lines of this file}`;
  return {
    forNode: {
      environment: {
        ...Object.fromEntries(NODE_TOKENS.map((name) => [name, fromShell(name)])),
        // Without a value, Compose passes on that of the shell, if there is one.
        READ_TOKEN: null,
      },
    },
    forWeb: { environment: { GOSSIP_HOSTS_TOKEN: fromShell('GOSSIP_TOKEN') } },
  };
}

/** Creates what both kinds of files have. `flags` tell a runner or the web UI about the nodes. */
async function createParts(origin: MeasuredPlanGraph, firstPort?: number, period?: string) {
  const labels = listLabels(origin.graph.source.graph);
  const addresses = labels.map((_, node) => toNamedAddress(`node-${node}`));
  const code = await readCode(origin.plan.algorithm);
  const hasCode = code.length > 0;
  const mounts = code.map(({ target }, index) => ({ source: `strategy-${index}`, target }));
  const files = code.map(({ text }, index) => [
    mounts[index].source,
    { content: escapeDollars(text) },
  ]);
  const gossip = { image: IMAGE_VARIABLE, ...(hasCode && { configs: mounts }) };
  const nodeAddress = `127.0.0.1:${firstPort ? firstPort + 1 : HOST_PORT}`;
  const nodes = createNodeVariables(origin, addresses, STRATEGIES).map((variables, node) => {
    const { host, port } = addresses[node];
    const service = {
      ...gossip,
      command: ['node'],
      labels: { 'io.gossip.label': escapeDollars(labels[node]) },
      environment: period ? withPeriod(variables, period) : variables,
      healthcheck: createHealthCheck(port, addresses.length),
      ...(node === 0 && { ports: [`${nodeAddress}:${port}`] }),
    };
    return [host, service] as const;
  });
  const webPort = firstPort ?? WEB_PORT;
  const url = `http://localhost:${webPort}`;
  return {
    nodes: Object.fromEntries(nodes),
    nodeAddress,
    url,
    mounts,
    configs: hasCode ? Object.fromEntries(files) : undefined,
    flags: [
      `--hosts=${addresses.map(formatAddress)}`,
      ...(hasCode ? [`--strategies=${STRATEGIES}`] : []),
    ],
    createWeb: (flags: readonly string[], fields: object) => ({
      ...gossip,
      command: ['serve', '--host=0.0.0.0', '--server-name=web', `--public-url=${url}`, ...flags],
      ...fields,
      ports: [`127.0.0.1:${webPort}:${WEB_PORT}`],
    }),
  };
}

/** Warns if a container for each node needs much of a typical machine's memory. */
export function warnOfSize(nodeCount: number): void {
  if (nodeCount <= MAX_ORDINARY_NODES) return;
  notice(
    `the ${countText(nodeCount)} containers of the nodes need about ${bytesText(nodeCount * NODE_SERVICE.podBytes)} of memory: to pack many nodes into each process, use gossip run with --deployment node-services and --nodes-per-host, or --format kubernetes with --nodes-per-host`,
  );
}

/**
 * Warns if a file belongs to the project of the checkout's compose.yaml, wherever that checkout is.
 *
 * @param output the file; if it is printed, it is assumed to be saved in the current folder
 */
export function warnOfSharedProject(output = 'compose.yaml', projectName?: string): void {
  // Compose drops the characters of a folder's name that a project's name cannot have.
  const folder = basename(dirname(resolve(output)))
    .toLowerCase()
    .replace(/[^a-z0-9_-]/g, '')
    .replace(/^[_-]+/, '');
  if ((projectName ?? folder) !== EXAMPLE_PROJECT) return;
  const where = projectName === undefined ? 'in this folder, ' : '';
  notice(
    `${where}the file shares the Compose project "${EXAMPLE_PROJECT}" with Gossip's own compose.yaml, so each replaces the other's containers, and "down --volumes" can delete the other's results: give it another name with --project-name`,
  );
}

function formatHeader(url: string, usesS3: boolean): string {
  const inVolume = `#   docker compose cp web:${HOME}/results .    copies the results out of their volume
#   docker compose down                           removes the containers; with --volumes, also the results`;
  const inS3 = `#   docker compose down                           removes the containers
# The runner and the web UI take the MINIO_* or AWS_* variables of your shell or .env. The endpoint must be reachable
# from a container, in which localhost is the container itself.`;
  return `# A node service for each node of a graph, their runner, and the web UI. Written by gossip configure.
#
${HOW_TO_BUILD}
#   docker compose up                             runs the simulation; the web UI is at ${url}
${usesS3 ? inS3 : inVolume}
#
# Neither the nodes nor the web UI, which can step them, require a token. Keep the ports on 127.0.0.1.
`;
}

/** Compose expands variables in every value. The variables of a node never contain a dollar sign. */
function escapeDollars(text: string): string {
  return text.replaceAll('$', () => '$$');
}

/** Returns the files of a custom strategy, each with its path in a container. */
async function readCode({
  file,
  sha256,
}: LoadedStrategy): Promise<{ target: string; text: string }[]> {
  if (sha256 === null) return [];
  const { entry, imports } = await readSources(file);
  return [[basename(file), entry] as const, ...imports].map(([path, { bytes }]) => ({
    target: escapeDollars(posix.resolve(STRATEGIES, path)),
    text: Buffer.from(bytes).toString(),
  }));
}

/**
 * Each check starts Node, so checks are rare: at most about one per second in the whole file. Docker checks a starting
 * container every 5 s regardless, and podman checks it once, so that check waits for the node. `start_interval` would
 * make Compose refuse podman 4.
 */
function createHealthCheck(port: number, nodeCount: number): object {
  // The image has no shell or curl. The script has no spaces, at which podman 4 would split it.
  const call = `http.get('http://127.0.0.1:${port}/healthz',r=>process.exit(+(r.statusCode!==200)))`;
  return {
    test: ['CMD', 'node', '-e', `(f=()=>${call}.on('error',()=>setTimeout(f,500)))()`],
    interval: `${Math.max(60, nodeCount)}s`,
    timeout: '2m',
    start_period: '10m',
  };
}
