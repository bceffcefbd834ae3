/** The Compose file of `gossip configure`. It holds the graph and any custom code, so it needs only Gossip's image. */
import { basename, posix } from 'node:path';
import { stringify } from 'yaml';
import { readSources } from '../../../base/plugins/sources.ts';
import {
  createNodeVariables,
  type NodeAddress,
} from '../../../cluster/node-runner/node-variables.ts';
import { formatAddress } from '../../../cluster/transport/address.ts';
import { labelOf } from '../../../graph/index.ts';
import type { LoadedStrategy } from '../../../model/strategies/index.ts';
import type { MeasuredPlanGraph } from '../../../simulation/run/executors/executor.ts';

const IMAGE = 'localhost/gossip:dev';
const WEB_PORT = 8080;
const SIMULATION = '/simulation.yaml';
const STRATEGIES = '/code/strategies';
/** The working directory of the image. A new volume there belongs to the image's user. */
const HOME = '/home/node';

const HEADER = `# A node service for each node of a graph, their runner, and the web UI. Written by gossip configure.
#
# First build the image in a clone of Gossip, or set GOSSIP_IMAGE to one that you have built:
#   docker build --tag ${IMAGE} .
# Then, with this file as compose.yaml in the current folder, or with its path in COMPOSE_FILE:
#   docker compose up                             runs the simulation; the web UI is at http://localhost:${WEB_PORT}
#   docker compose cp web:${HOME}/results .    copies the results out of their volume
#   docker compose down                           removes the containers; with --volumes, also the results
#
# Neither the nodes nor the web UI, which can step them, require a token. Keep the ports on 127.0.0.1.
`;

/**
 * Returns the text of the Compose file.
 *
 * @param addresses their host names become the names of the services
 * @param resources the file from which the runner plans the simulation
 */
export async function formatCompose(
  origin: MeasuredPlanGraph,
  addresses: readonly NodeAddress[],
  resources: string,
): Promise<string> {
  const { plan, graph } = origin;
  const code = await readCode(plan.algorithm);
  const mounts = code.map(({ target }, index) => ({ source: `strategy-${index}`, target }));
  const image = `\${GOSSIP_IMAGE:-${IMAGE}}`;
  const gossip = { image, ...(code.length > 0 && { configs: mounts }) };
  const hosts = `--hosts=${addresses.map(formatAddress)}`;
  const flags = [hosts, ...(code.length > 0 ? [`--strategies=${STRATEGIES}`] : [])];
  const volumes = [`results:${HOME}`];
  const nodes = createNodeVariables(origin, addresses, STRATEGIES).map((environment, node) => {
    const { host, port } = addresses[node];
    const service = {
      ...gossip,
      command: ['node'],
      labels: { 'io.gossip.label': escapeDollars(labelOf(graph.source.graph, node)) },
      environment,
      healthcheck: createHealthCheck(port),
      ...(node === 0 && { ports: [`127.0.0.1:${port}:${port}`] }),
    };
    return [host, service];
  });
  const runner = {
    image,
    command: ['runner', SIMULATION, '--deployment=node-services', ...flags],
    configs: [{ source: 'simulation', target: SIMULATION }, ...mounts],
    volumes,
    depends_on: Object.fromEntries(
      addresses.map(({ host }) => [host, { condition: 'service_healthy' }]),
    ),
  };
  const web = {
    ...gossip,
    command: [
      'serve',
      '--host=0.0.0.0',
      `--public-url=http://localhost:${WEB_PORT}`,
      '--allow-step',
      ...flags,
    ],
    volumes,
    ports: [`127.0.0.1:${WEB_PORT}:${WEB_PORT}`],
  };
  const files = [
    ['simulation', resources],
    ...code.map(({ text }, index) => [mounts[index].source, text]),
  ];
  const file = {
    services: { runner, web, ...Object.fromEntries(nodes) },
    volumes: { results: {} },
    configs: Object.fromEntries(
      files.map(([name, text]) => [name, { content: escapeDollars(text) }]),
    ),
  };
  // YAML 1.1 would read a label such as "no" or "1:30" as another type.
  return (
    HEADER + stringify(file, { compat: 'yaml-1.1', lineWidth: 0, aliasDuplicateObjects: false })
  );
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

function createHealthCheck(port: number): object {
  // The image has no shell or curl. The script has no spaces, at which podman 4 would split it.
  const script = `http.get('http://127.0.0.1:${port}/healthz',r=>process.exit(+(r.statusCode!==200)))`;
  return { test: ['CMD', 'node', '-e', script], interval: '10s', start_period: '10m' };
}
