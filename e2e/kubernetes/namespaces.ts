// node e2e/kubernetes/namespaces.ts [HOSTS]: runs HOSTS (1,000) hosts of one node each on machines that are network
// namespaces, with the runner of an assignment and a name server that counts requests. Measures the memory and the
// requests of the runner, with a few hosts and with all. The objects must be the same as in memory. Needs Linux, root,
// and the bundle (node build.ts).
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, openSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { hostNames } from '../../src/kubernetes/runner-pod/dns.ts';
import { runnerResources } from '../../src/simulator/estimate/pods.ts';
import type { Assignment } from '../../src/simulator/manifests/assignment.ts';
import { simulationSpec } from '../../src/simulator/model/settings.ts';
import { openStorage } from '../../src/storage/index.ts';
import {
  circle,
  NAMESPACE,
  objectsInMemory,
  simulationOf,
  withoutPlaces,
} from '../../testing/kubernetes/kubectl.ts';
import { differences, objectsOf } from '../../testing/objects.ts';
import { check, exitCode } from '../../testing/report.ts';
import { startHosts } from './namespaces/hosts.ts';
import {
  enterNamespaces,
  makeMachines,
  OUTSIDE,
  OWN_FOLDER,
  podAddress,
} from './namespaces/machines.ts';
import { type NameServer, serveNames } from './namespaces/name-server.ts';
import { runOn, type Simulated } from './namespaces/runner.ts';

const INSIDE = '--inside';
const args = process.argv.slice(2).filter((argument) => argument !== INSIDE);
const script = fileURLToPath(import.meta.url);
enterNamespaces(process.argv.includes(INSIDE), script, [...args, INSIDE]);

const count = Number(args[0] ?? 1000);
const FEW = Math.min(count, 20);
const MACHINES = 20;
const API_PORT = 6443;
const SEED = 7;
/** A run with 1,000 hosts takes about 16 rounds, so 16,000 exchanges, most of them between processes. */
const REPETITIONS = 2;
/** Names of the Job and its Service. */
const HOSTS = 'circle-0123456789-g0';
const DOMAIN = 'cluster.local';
const RESOLV_CONF = `search ${NAMESPACE}.svc.${DOMAIN} svc.${DOMAIN} ${DOMAIN}
nameserver ${OUTSIDE}
options ndots:5
`;
const MEBIBYTE = 2 ** 20;

const token = randomBytes(32).toString('base64url');
const folder = mkdtempSync(join(OWN_FOLDER, 'gossip-'));
const log = join(folder, 'log');
const logged = openSync(log, 'a');
const places = Array.from({ length: count }, (_, host) => {
  const machine = host % MACHINES;
  return { machine, address: podAddress(machine, Math.floor(host / MACHINES)) };
});
try {
  makeMachines(MACHINES, RESOLV_CONF, folder);
  const names = hostNames({ job: HOSTS, service: HOSTS, namespace: NAMESPACE }, count, DOMAIN);
  const server = await serveNames(
    OUTSIDE,
    new Map(names.map((name, host) => [name, places[host].address])),
  );
  await serveGraphs();
  const [host] = await startHosts({ places, graph: shape(count), token, log: logged });
  const few = await simulate(FEW, server, host);
  const all = count > FEW ? await simulate(count, server, host) : null;
  if (few && all) {
    const own = (all.most.own - few.most.own) / (count - FEW);
    console.log(`      each additional host: ${(own / 1024).toFixed(1)} KiB in the runner`);
  }
} finally {
  if (exitCode() !== 0) console.log(readFileSync(log, 'utf8').split('\n').slice(-40).join('\n'));
}
// This process is process 1 of its namespaces, so all others stop with it.
process.exit(exitCode());

async function simulate(
  hosts: number,
  server: NameServer,
  host: number,
): Promise<Simulated | null> {
  let simulated: Simulated | null = null;
  const name = nameOf(hosts);
  await check(`${hosts} hosts in network namespaces: the same objects as in memory`, async () => {
    const before = new Map(server.questions);
    const memory = runnerResources(shape(hosts), hosts).limits.memory;
    const more = { api: `${OUTSIDE}:${API_PORT}`, token, memory, folder, log: logged, host };
    simulated = await runOn({ assignment: assignmentOf(hosts), ...more });
    const storage = await openStorage(resultsOf(hosts), {});
    const results = await objectsOf(storage);
    tell(hosts, simulated, before, server, await shortestRun(results.keys(), storage));
    const resource = simulationOf(name, { name }, { repetitions: REPETITIONS });
    return differences(
      withoutPlaces(results),
      await objectsInMemory([circle(name, hosts), resource], SEED),
    );
  });
  return simulated;
}

function assignmentOf(hosts: number): Assignment {
  const name = nameOf(hosts);
  const spec = { graphSelector: { matchLabels: { name } }, repetitions: REPETITIONS, seed: SEED };
  return {
    simulation: { name, namespace: NAMESPACE, uid: '0123456789' },
    spec: simulationSpec.required({ seed: true }).parse(spec),
    timestamp: '2026-01-02-03-04-05',
    graphs: [{ name, sha256: null }],
    results: resultsOf(hosts),
    play: {
      on: 'hosts',
      graph: 0,
      hosts,
      nodesPerHost: 1,
      startDeadlineSeconds: 600,
      job: HOSTS,
      service: HOSTS,
    },
    strategies: false,
  };
}

/** Starts an API server with the Graphs of all sizes. */
async function serveGraphs(): Promise<void> {
  const server = createServer(({ url = '' }, response) => {
    const [, hosts] = /\/graphs\/circle-(\d+)$/.exec(url) ?? [];
    response.setHeader('Content-Type', 'application/json');
    response.end(JSON.stringify(circle(nameOf(Number(hosts)), Number(hosts))));
  });
  server.listen(API_PORT, OUTSIDE);
  await once(server, 'listening');
}

function tell(
  hosts: number,
  { ready, firstRun, end, most, host }: Simulated,
  before: ReadonlyMap<string, number>,
  { questions }: NameServer,
  shortest: number,
): void {
  const say = (text: string) => console.log(`      ${text}`);
  // Concurrent runs may finish together, at the same time as the runner. Then there is no time between them.
  const firstEnd = Number.isNaN(firstRun) ? end : firstRun;
  if (!Number.isNaN(ready)) say(`all hosts found after ${ready.toFixed(1)} s`);
  say(`the first round begins after about ${(firstEnd - shortest).toFixed(1)} s`);
  say(`all runs are done after ${end.toFixed(1)} s`);
  say(
    `the runner: at most ${mebibytes(most.memory)} (${mebibytes(most.own)} its own), ${most.sockets} sockets (${(most.sockets / hosts).toFixed(2)} a host), ${most.descriptors} descriptors`,
  );
  say(
    `a host: ${mebibytes(host.memory)} (${mebibytes(host.own)} its own), ${host.sockets} sockets`,
  );
  const asked = [...questions].map(([kind, times]) => [kind, times - (before.get(kind) ?? 0)]);
  const all = asked.reduce((sum, [, times]) => sum + Number(times), 0);
  const named = asked.map(([kind, times]) => `${times} ${kind}`).join(', ');
  say(`requests to the name server: ${named}: ${(all / hosts).toFixed(3)} per host`);
}

/** Returns the duration of the shortest run, in seconds. */
async function shortestRun(
  keys: Iterable<string>,
  storage: Awaited<ReturnType<typeof openStorage>>,
): Promise<number> {
  const [key] = keys;
  const bytes = await storage.get(`${key.split('/', 1)[0]}/timings.csv`);
  const [header, ...lines] = Buffer.from(bytes ?? [])
    .toString()
    .trim()
    .split('\n');
  const column = header.split(',').indexOf('wall_seconds');
  return Math.min(...lines.map((line) => Number(line.split(',')[column])));
}

function nameOf(hosts: number): string {
  return `circle-${hosts}`;
}

function resultsOf(hosts: number): string {
  return join(folder, `results-${hosts}`);
}

/** Number of neighbors in the ring. */
function shape(nodes: number) {
  return { nodes, edges: 3 * nodes };
}

function mebibytes(bytes: number): string {
  return `${(bytes / MEBIBYTE).toFixed(0)} MiB`;
}
