/** The Compose file of `gossip configure`. It holds the graph and any custom code, so it needs only Gossip's image. */
import { basename, dirname, posix, resolve } from 'node:path';
import { readSources } from '../../../base/plugins/sources.ts';
import { formatYaml } from '../../../base/text/yaml.ts';
import { createNodeVariables } from '../../../cluster/node-runner/node-variables.ts';
import { formatAddress } from '../../../cluster/transport/address.ts';
import { labelOf } from '../../../graph/index.ts';
import type { LoadedStrategy } from '../../../model/strategies/index.ts';
import { NODE_SERVICE } from '../../../simulation/estimate/costs.ts';
import { bytesText, countText } from '../../../simulation/estimate/format.ts';
import type { MeasuredPlanGraph } from '../../../simulation/run/executors/executor.ts';
import { PORTABLE_VARIABLES } from '../../../simulation/storage/minio-settings.ts';
import { notice } from '../terminal/print.ts';
import { INDEX, listNamedAddresses } from './nodes.ts';

/** The port of the web UI in its container, and by default on the machine. */
export const WEB_PORT = 8080;
const IMAGE = 'localhost/gossip:dev';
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
 * Returns the text of the Compose file.
 *
 * @param resources the file from which the runner plans the simulation
 */
export async function formatCompose(
  origin: MeasuredPlanGraph,
  resources: string,
  { projectName, firstPort, results }: ComposeOptions,
): Promise<string> {
  const { plan, graph } = origin;
  const addresses = listNamedAddresses(graph.source.graph.nodeCount, `node-${INDEX}`);
  const code = await readCode(plan.algorithm);
  const mounts = code.map(({ target }, index) => ({ source: `strategy-${index}`, target }));
  const image = `\${GOSSIP_IMAGE:-${IMAGE}}`;
  const gossip = { image, ...(code.length > 0 && { configs: mounts }) };
  const flags = [
    `--hosts=${addresses.map(formatAddress)}`,
    ...(code.length > 0 ? [`--strategies=${STRATEGIES}`] : []),
    ...(results ? [`--results=${escapeDollars(results)}`] : []),
  ];
  // Compose takes a variable without a value from its own environment, so the file holds no secret.
  const storage = results ? { environment: PORTABLE_VARIABLES } : { volumes: [`results:${HOME}`] };
  const nodes = createNodeVariables(origin, addresses, STRATEGIES).map((environment, node) => {
    const { host, port } = addresses[node];
    const service = {
      ...gossip,
      command: ['node'],
      labels: { 'io.gossip.label': escapeDollars(labelOf(graph.source.graph, node)) },
      environment,
      healthcheck: createHealthCheck(port, addresses.length),
      ...(node === 0 && { ports: [`127.0.0.1:${firstPort ? firstPort + 1 : port}:${port}`] }),
    };
    return [host, service];
  });
  const runner = {
    image,
    command: ['runner', SIMULATION, '--deployment=node-services', ...flags],
    configs: [{ source: 'simulation', target: SIMULATION }, ...mounts],
    ...storage,
    depends_on: Object.fromEntries(
      addresses.map(({ host }) => [host, { condition: 'service_healthy' }]),
    ),
  };
  const webPort = firstPort ?? WEB_PORT;
  const url = `http://localhost:${webPort}`;
  const web = {
    ...gossip,
    command: ['serve', '--host=0.0.0.0', `--public-url=${url}`, '--allow-step', ...flags],
    ...storage,
    ports: [`127.0.0.1:${webPort}:${WEB_PORT}`],
  };
  const files = [
    ['simulation', resources],
    ...code.map(({ text }, index) => [mounts[index].source, text]),
  ];
  const file = {
    name: projectName,
    services: { runner, web, ...Object.fromEntries(nodes) },
    volumes: results ? undefined : { results: {} },
    configs: Object.fromEntries(
      files.map(([name, text]) => [name, { content: escapeDollars(text) }]),
    ),
  };
  return formatHeader(url, results !== undefined) + formatYaml(file);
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
# First build the image in a clone of Gossip, or set GOSSIP_IMAGE to one that you have built:
#   docker build --tag ${IMAGE} .
# Then, with this file as compose.yaml in the current folder, or with its path in COMPOSE_FILE:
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
