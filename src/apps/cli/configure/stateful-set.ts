/** The file of `gossip configure --period --format kubernetes`, which needs no operator. */
import { inputError } from '../../../base/errors/index.ts';
import { formatCount, quoted, shellWord, visibleLine } from '../../../base/text/index.ts';
import { HOST_PORT } from '../../../kubernetes/operator/names.ts';
import {
  type Files,
  isClusterName,
  listServiceNames,
  MAX_NAME_LENGTH,
  namePeerService,
  nameSecret,
  nameTlsSecret,
  TLS_FILES,
} from '../../../kubernetes/standalone/cluster.ts';
import { buildClusterObjects } from '../../../kubernetes/standalone/objects.ts';
import { locateFiles } from '../../../kubernetes/standalone/stateful-set.ts';
import {
  MAX_CONFIG_MAP_BYTES,
  readCodeFiles,
  rejectUnsentImports,
} from '../../../kubernetes/submit/code-files.ts';
import { MAX_MEMBERS } from '../../../member/membership/membership.ts';
import type { Variables } from '../../../node/variables.ts';
import { createPortVariables, createStrategyVariables } from '../../../runner/node-variables.ts';
import { toFlag } from '../../../simulator/model/notation/to-flags.ts';
import type { SettingName } from '../../../simulator/model/settings.ts';
import type { PlannedSimulation, SimulationPlan } from '../../../simulator/plan/index.ts';
import { type CodeFlags, codeFolders } from '../flags/code-folders.ts';
import { writeWithFiles } from '../output/write-texts.ts';
import { notice } from '../terminal/print.ts';
import {
  type CertificateFlags,
  createCertificateFiles,
  describeAuthority,
  locateAuthority,
  locateCertificate,
  locateCertificates,
} from './certificates.ts';
import { IMAGE } from './compose.ts';
import { formatNodeFile, listLabels, toNamedAddress } from './nodes.ts';
import { withPeriod } from './own-clocks.ts';
import { formatForKubectl } from './resources.ts';
import { createSiteVariables } from './sites.ts';
import { formatCreateSecret } from './tokens.ts';

interface StatefulSetFlags extends CodeFlags, CertificateFlags {
  readonly name?: string;
  readonly namespace?: string;
  readonly image?: string;
  readonly output?: string;
}

/** The default name without a graph. It lacks the number of nodes, so that another number changes the same cluster. */
const DEFAULT_NAME = 'gossip';
const STRATEGIES = locateFiles('strategies');
const POD_FILE = `${locateFiles('variables')}/$(HOSTNAME).env`;
/** Without --tls-ca, clients need no certificate of their own. */
const TLS_ARGS = [
  `--tls-cert=${locateFiles('tls')}/${TLS_FILES.cert}`,
  `--tls-key=${locateFiles('tls')}/${TLS_FILES.key}`,
];

/** The settings that need a graph, or variables that differ between the pods. */
const GRAPH_SETTINGS: readonly SettingName[] = [
  'seed',
  'start',
  'sources',
  'randomInitialization',
  'connect',
  'orderNodes',
  'communities',
  'measureDecimals',
];

/**
 * Writes or prints the objects of nodes with a period, and their certificate. Says how to create their Secrets.
 *
 * @throws GossipError `input` if Kubernetes cannot take them, or if nodes that join cannot follow the simulation
 */
export async function writeStatefulSet(
  planned: PlannedSimulation,
  period: string,
  flags: StatefulSetFlags,
): Promise<void> {
  const { plan } = planned;
  const [{ source }] = plan.graphs;
  const joins = isJoining(plan);
  const { name = joins ? DEFAULT_NAME : source.name, image = IMAGE, output } = flags;
  const { namespace, tls = true } = flags;
  if (!isClusterName(name))
    throw inputError(
      `Kubernetes cannot name the objects ${quoted(name)}: give a --name of at most ${MAX_NAME_LENGTH} lowercase letters, digits and "-", which begins with a letter and does not end with "-"`,
    );
  const objects = buildClusterObjects({
    name,
    namespace,
    tls,
    image,
    args: ['node', ...(joins ? [] : ['--variables', POD_FILE]), ...(tls ? TLS_ARGS : [])],
    replicas: source.graph.nodeCount,
    variables: joins ? createJoinVariables(planned, name, period) : {},
    files: {
      ...(!joins && { variables: await createPodFiles(planned, name, period) }),
      ...(plan.algorithm.sha256 !== null && { strategies: readStrategies(plan, flags) }),
    },
  });
  const folder = tls ? locateCertificates(output, name) : undefined;
  const servers = { node: listServiceNames(name, namespace) };
  const certificates = folder ? await createCertificateFiles(folder, servers, flags) : [];
  const kubectl = namespace ? `kubectl --namespace ${namespace}` : 'kubectl';
  const createSecret = formatCreateSecret(nameSecret(name), kubectl);
  const header = `# Node services with a period of ${period}, which clients reach at ${tls ? 'https' : 'http'}://${name}:${HOST_PORT}. Written by gossip configure.
# The cluster must be able to pull ${image}. To name another image, write this file again with --image.
# Create the Secret with their tokens once, in the namespace in which you apply this file:
#   ${createSecret}
${folder ? `# Store their certificate there too, and again after each renewal:\n#   ${visibleLine(formatStoreCertificate(folder, name, kubectl))}\n` : ''}`;
  await writeWithFiles(output, header + formatForKubectl(objects), certificates, folder);
  notice(`the pods need a Secret with their tokens; to create it once: ${createSecret}`);
  if (folder === undefined) return;
  notice(
    `they also need one with their certificate; to create or renew it: ${formatStoreCertificate(folder, name, kubectl)}`,
  );
  notice(`clients trust them with ${locateAuthority(folder).cert}. ${describeAuthority(folder)}`);
}

/** Whether the pods of a plan join each other, and follow no graph. */
export function isJoining({ spec }: SimulationPlan): boolean {
  return spec.nodes !== undefined && spec.nodeTable === undefined;
}

/** Returns the command that creates or updates the Secret with the certificate. Running pods follow it. */
function formatStoreCertificate(folder: string, name: string, kubectl: string): string {
  const { cert, key } = locateCertificate(folder, 'node');
  const files = [
    [TLS_FILES.cert, cert],
    [TLS_FILES.key, key],
    [TLS_FILES.ca, locateAuthority(folder).cert],
  ].map(([file, path]) => shellWord(`--from-file=${file}=${path}`));
  // A plain apply would copy the key into an annotation.
  return `${kubectl} create secret generic ${nameTlsSecret(name)} --type=kubernetes.io/tls ${files.join(' ')} --dry-run=client --output=yaml | ${kubectl} apply --server-side -f -`;
}

function createJoinVariables(planned: PlannedSimulation, name: string, period: string): Variables {
  validateJoin(planned);
  const JOIN = namePeerService(name);
  const strategy = createStrategyVariables(planned.plan, STRATEGIES);
  const ports = createPortVariables(toNamedAddress(JOIN));
  // A new pod that cannot reach the others must not found an empty cluster, and then get clients.
  return withPeriod({ JOIN, FOUNDER: `${name}-0`, ...strategy, ...ports }, period);
}

/** Throws GossipError `input` if so many pods cannot join one cluster. */
export function validateMemberCount(nodes: number): void {
  if (nodes > MAX_MEMBERS)
    throw inputError(
      `--nodes is ${nodes}, but at most ${formatCount(MAX_MEMBERS, 'pod')} can join one cluster: use fewer, or make several clusters with --name`,
    );
}

function validateJoin({ simulation: { spec }, plan: { algorithm } }: PlannedSimulation): void {
  validateMemberCount(spec.nodes!);
  if (algorithm.strategy.measures.length > 0)
    throw inputError(
      `--algorithm ${algorithm.name} needs measures of a graph, which the pods of --nodes do not have: use default, overdue or untold, or give a graph instead`,
    );
  const given = GRAPH_SETTINGS.find((setting) => spec[setting] !== undefined);
  if (given === undefined) return;
  throw inputError(
    `${toFlag(given)} does not apply to the pods of --nodes, which have no graph and share their variables: remove it, or give a graph instead`,
  );
}

/** A node has the name of its pod and not its label, because the pod's volume opens only under the same name. */
async function createPodFiles(
  planned: PlannedSimulation,
  name: string,
  period: string,
): Promise<Files> {
  const labels = listLabels(planned.plan.graphs[0].source.graph);
  const pods = labels.map((_, node) => `${name}-${node}`);
  const addresses = pods.map((pod) => toNamedAddress(`${pod}.${namePeerService(name)}`));
  const sites = await createSiteVariables(planned, pods, addresses, STRATEGIES);
  const texts = sites.map((site, node) => formatNodeFile(labels[node], withPeriod(site, period)));
  const bytes = Buffer.byteLength(texts.join(''));
  if (bytes > MAX_CONFIG_MAP_BYTES)
    throw inputError(
      `the variables of the pods have ${formatCount(bytes, 'byte')}, but a ConfigMap holds at most ${formatCount(MAX_CONFIG_MAP_BYTES, 'byte')}: use a graph with fewer edges, or a shorter --name`,
    );
  return Object.fromEntries(pods.map((pod, node) => [`${pod}.env`, texts[node]]));
}

function readStrategies({ algorithm }: SimulationPlan, flags: CodeFlags): Files {
  rejectUnsentImports('strategies', algorithm);
  return readCodeFiles('strategies', codeFolders(flags).strategies).data;
}
