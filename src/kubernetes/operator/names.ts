import { createHash } from 'node:crypto';

/** Maximum length of a label value, a Service name, and a pod's hostname (`<job name>-<index>`). */
const MAX_LABEL_LENGTH = 63;
/** Maximum length of the suffix `-<index>` in a pod's hostname, for indexes up to 99999. */
const INDEX_SUFFIX_LENGTH = 6;
const HASH_LENGTH = 8;

/** The labels of all objects that the operator creates for Simulations. */
export const LABELS = {
  name: 'app.kubernetes.io/name',
  managedBy: 'app.kubernetes.io/managed-by',
  component: 'app.kubernetes.io/component',
  simulation: 'gossip.io/simulation',
  graph: 'gossip.io/graph-index',
} as const;

/**
 * The label that names a pod's Job, and the annotation that holds the pod's index in an Indexed Job. Kubernetes sets
 * both.
 */
export const JOB_NAME = 'batch.kubernetes.io/job-name';
export const JOB_INDEX = 'batch.kubernetes.io/job-completion-index';

/** The value of the label LABELS.managedBy. */
export const MANAGER = 'gossip-operator';

/**
 * Setting this annotation to "true" lets the operator run a Simulation that was created before the operator was
 * installed.
 */
export const ALLOW_RUN_ANNOTATION = 'gossip.io/play';

/** The annotation with the names of the files that a Simulation's tables were read from, as JSON. Results show them. */
export const TABLE_FILES_ANNOTATION = 'gossip.io/table-files';

/**
 * The annotation that records when the operator last requested a Job's pods. Changing it makes Kubernetes immediately
 * retry pods that a quota rejected.
 */
export const REQUESTED_ANNOTATION = 'gossip.io/pods-asked-for';

/** The names of the objects for a graph of a Simulation. */
interface ObjectNames {
  /**
   * The name shared by the hosts' Job, their headless Service and the NetworkPolicy. The workers' Job also uses this
   * name.
   */
  readonly hosts: string;
  readonly runner: string;
  /** The Secret with the token, the certificates and the runner's assignment. */
  readonly secret: string;
}

/**
 * Returns the names of the Kubernetes objects for the graph at the given index. The Job names combine the Simulation's
 * name, truncated if necessary, with a hash of its UID. The hash keeps the names from colliding with those of a deleted
 * Simulation that had the same name.
 */
export function createObjectNames(
  { name, uid }: { readonly name: string; readonly uid: string },
  graph: number,
): ObjectNames {
  const hash = createHash('sha256').update(uid).digest('hex').slice(0, HASH_LENGTH);
  const end = `-${hash}-g${graph}`;
  // The name of a Service must begin with a letter and cannot have dots.
  const plain = name.replaceAll('.', '-').replace(/^(?=[0-9])/, 's');
  const room = MAX_LABEL_LENGTH - INDEX_SUFFIX_LENGTH - '-runner'.length - end.length;
  const hosts = `${plain.slice(0, room).replace(/-+$/, '')}${end}`;
  return { hosts, runner: `${hosts}-runner`, secret: `gossip-${uid}-g${graph}` };
}

/** The prefix of labels for Kueue, such as a Job's queue and priority. */
const PREFIX = 'kueue.x-k8s.io/';
const QUEUE = `${PREFIX}queue-name`;

type Labels = Readonly<Record<string, string>>;

/** Returns the subset of an object's labels that belong to Kueue. */
export function kueueLabels(labels: Labels = {}): Labels {
  return Object.fromEntries(Object.entries(labels).filter(([name]) => name.startsWith(PREFIX)));
}

/** Returns the name of the LocalQueue in an object's labels, or null if there is none. */
export function findQueueName(labels: Labels = {}): string | null {
  return labels[QUEUE] || null;
}

/**
 * The ports on which a host listens: `HOST_PORT` for calls from the runner, and `PEER_PORT` for messages from other
 * hosts.
 */
export const HOST_PORT = 50051;
export const PEER_PORT = 50052;

/** The ports of a host, or of the first node service in a pod. Each further node adds 1 to both. */
export interface PodPorts {
  readonly port: number;
  readonly peerPort: number;
}

/**
 * The ranges of a pod with up to 1,000 node services. They are below the ports that Linux gives to connections, one of
 * which could otherwise take a node's port.
 */
const PACKED_PORTS: PodPorts = { port: 20_000, peerPort: 21_000 };

/** Returns the ports of the first node of a pod, which is also its only one by default. */
export function nodeServicePorts(nodesPerHost = 1): PodPorts {
  return nodesPerHost === 1 ? { port: HOST_PORT, peerPort: PEER_PORT } : PACKED_PORTS;
}

/** The host name of the runner of node services, within the domain of their Service. */
export const RUNNER_HOSTNAME = 'runner';
/** The path at which that runner serves the variables of a node, as in `?node=3`, or of all nodes of a pod: `?pod=3`. */
export const VARIABLES_PATH = '/variables';
/** The port of that path with TLS. Without TLS, it is on `PROGRESS_PORT`. */
export const VARIABLES_TLS_PORT = 8443;

/** The port where a runner or worker reports its progress. */
export const PROGRESS_PORT = 8080;

/**
 * Job annotations that hold a Simulation's seed, start time and kind of pods. The operator uses them to restore the
 * Simulation's status if it is lost.
 */
export const SEED_ANNOTATION = 'gossip.io/seed';
export const START_ANNOTATION = 'gossip.io/start-time';
export const REDRAW_ANNOTATION = 'gossip.io/redraw';
export const DEPLOYMENT_ANNOTATION = 'gossip.io/deployment';

/** Converts a Simulation's name to a label value. A name that is too long is truncated and suffixed with a hash. */
export function simulationLabel(name: string): string {
  if (name.length <= MAX_LABEL_LENGTH) return name;
  const hash = createHash('sha256').update(name).digest('hex').slice(0, HASH_LENGTH);
  return `${name.slice(0, MAX_LABEL_LENGTH - HASH_LENGTH - 1).replace(/[.-]+$/, '')}-${hash}`;
}
