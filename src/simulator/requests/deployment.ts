import * as z from 'zod';
import { inputError, type Message, msg, setting } from '../../base/errors/index.ts';
import { amountIn } from '../../base/schema/amount.ts';
import { createMapSchema, orOne, type Rule, withRules } from '../../base/schema/index.ts';
import { isTimed, type SimulationSpec } from '../model/settings.ts';
import { MAX_LIVE_HOSTS } from '../model/time/settings.ts';

const MAX_NAME_LENGTH = 253;
/** The maximum length of a label or annotation key: a prefix, a slash and a name. */
const MAX_KEY_LENGTH = 317;
const MAX_LABEL_LENGTH = 63;
const MAX_TEXT_LENGTH = 1000;
const MAX_ENTRIES = 100;
const MAX_RESOURCES = 20;
const name = z.string().min(1).max(MAX_NAME_LENGTH);
const text = z.string().max(MAX_TEXT_LENGTH);

const label = z
  .string()
  .max(MAX_LABEL_LENGTH)
  .regex(/^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$/, {
    error: 'a label must consist of letters and digits, with "-", "_" and "." between them',
  });
const error = 'a quantity must be a whole number, or text such as "500m" or "64Mi"';
const quantity = z
  .union(
    [
      z.int().min(0, error),
      z
        .string()
        .max(MAX_LABEL_LENGTH)
        .regex(/^([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][-+]?[0-9]+)?$/, error),
    ],
    error,
  )
  .transform(String);
const quantities = createMapSchema(MAX_KEY_LENGTH, quantity, MAX_RESOURCES);

/** The labels that the operator and the Job controller use to find their pods. */
const RESERVED_KEYS = [
  'app.kubernetes.io/name',
  'app.kubernetes.io/managed-by',
  'app.kubernetes.io/component',
  'controller-uid',
  'job-name',
];
/**
 * Users cannot set label or annotation keys that begin with these prefixes. The last prefix is blocked because it could
 * be used to disable a container's AppArmor profile.
 */
const RESERVED_PREFIXES = [
  'gossip.io/',
  'batch.kubernetes.io/',
  'container.apparmor.security.beta.kubernetes.io/',
];
const isReserved = (key: string) =>
  RESERVED_KEYS.includes(key) || RESERVED_PREFIXES.some((prefix) => key.startsWith(prefix));
const isReservedCel = [
  `key in ${JSON.stringify(RESERVED_KEYS)}`,
  ...RESERVED_PREFIXES.map((prefix) => `key.startsWith(${JSON.stringify(prefix)})`),
].join(' || ');

const noReservedKeys: Rule<Record<string, string>> = {
  message: `these keys are reserved for the operator and cannot be set: ${RESERVED_KEYS.join(', ')}, and keys that begin with ${RESERVED_PREFIXES.join(', ')}`,
  holds: (map) => !Object.keys(map).some(isReserved),
  cel: `!self.exists(key, ${isReservedCel})`,
};

/** The pod settings that users can set. None of them can weaken a pod's security context. */
const pod = z.strictObject({
  labels: withRules(createMapSchema(MAX_KEY_LENGTH, label, MAX_ENTRIES), [noReservedKeys])
    .optional()
    .describe('labels to add to the pods'),
  annotations: withRules(createMapSchema(MAX_KEY_LENGTH, text, MAX_ENTRIES), [noReservedKeys])
    .optional()
    .describe('annotations to add to the pods'),
  nodeSelector: createMapSchema(MAX_KEY_LENGTH, label, MAX_ENTRIES)
    .optional()
    .describe('labels that a machine must have to run the pods'),
  tolerations: orOne(
    z
      .array(
        z.strictObject({
          key: z
            .string()
            .max(MAX_KEY_LENGTH)
            .optional()
            .describe("the taint's key (default: any key)"),
          operator: z
            .enum(['Exists', 'Equal'])
            .optional()
            .describe(
              '"Equal" only tolerates a taint with the same value; "Exists" tolerates any value (default: Equal)',
            ),
          value: label.optional().describe("the taint's value"),
          effect: z
            .enum(['NoSchedule', 'PreferNoSchedule', 'NoExecute'])
            .optional()
            .describe("the taint's effect (default: any effect)"),
          tolerationSeconds: z
            .int()
            .min(0)
            .optional()
            .describe(
              'with the effect NoExecute, how many seconds pods keep running after the taint is added (default: forever)',
            ),
        }),
      )
      .max(MAX_ENTRIES),
  )
    .optional()
    .describe('taints that the pods tolerate'),
  priorityClassName: name.optional().describe('PriorityClass of the pods'),
  imagePullSecrets: orOne(
    z.array(z.strictObject({ name: name.describe('name of the Secret') })).max(MAX_ENTRIES),
  )
    .optional()
    .describe('Secrets with the credentials of the image registry'),
  resources: z
    .strictObject({
      requests: quantities
        .optional()
        .describe('resources that a machine reserves for the container, such as cpu: 500m'),
      limits: quantities.optional().describe('maximum resources that the container may use'),
    })
    .optional()
    .describe(
      'resource requests and limits of each pod of a host or node service, or of each worker pod if "deployment" is "memory"',
    ),
});

/** The folder of the pods' image that holds WebAssembly modules, which are too large for a ConfigMap. */
export const MODULE_FOLDER = '/programs';

/** The values of the field `deployment`. */
export const DEPLOYMENTS = ['hosts', 'memory', 'node-services'] as const;

/** The range of `keep`, in microseconds. */
const KEEP_RANGE = { least: 1e6, most: 24 * 3.6e9 };

/** The fields of a Simulation's spec that say where it runs. Results do not depend on them. */
export const deploymentSpec = z.strictObject({
  deployment: z
    .enum(DEPLOYMENTS)
    .optional()
    .describe(
      'how to use the cluster: with "hosts", the nodes run in pods that communicate over the network; with "memory", each worker pod simulates whole runs in memory; with "node-services", each node serves gossip.Gossip, in a pod or, outside a cluster, in a process (default: in a cluster, node-services if they are known to run the Simulation and tls is not set to true, otherwise hosts; see status.deployment)',
    ),
  keep: amountIn('duration', KEEP_RANGE)
    .optional()
    .describe(
      'with deployment: node-services, how long the nodes stay up after the last run, such as 10min; from 1s to 24h (default: they stop at once)',
    ),
  nodesPerHost: z
    .int()
    .min(1)
    .max(10_000_000)
    .optional()
    .describe(
      `with deployment: hosts or node-services, number of nodes per pod (default: 1; for live runs, the smallest number that fits all nodes into at most ${MAX_LIVE_HOSTS} pods)`,
    ),
  parallelism: z
    .int()
    .min(1)
    .max(1000)
    .optional()
    .describe('with deployment: memory, number of workers that share the runs (default: 1)'),
  // The YAML 1.1 parser of kubectl, like other YAML 1.1 parsers, reads `off` as false. Our parser reads it as a string.
  tls: z
    .preprocess((value) => (value === 'off' ? false : value === 'on' ? true : value), z.boolean())
    .optional()
    .describe(
      'encrypt the traffic between the pods, except the exchanges of node services; without "deployment", setting it to true selects hosts (default: true)',
    ),
  suspend: z
    .boolean()
    .optional()
    .describe(
      'set to true to suspend the simulation, which removes its pods but keeps the finished runs; set to false to resume (default: false)',
    ),
  startDeadlineSeconds: z
    .int()
    .min(1)
    .max(86_400)
    .optional()
    .describe(
      'how many seconds the pods may take to start; if they take longer, all pods are removed (default: 600, or 120 if no machine has room for the pods)',
    ),
  ttlSecondsAfterFinished: z
    .int()
    .min(0)
    .max(31_536_000)
    .optional()
    .describe(
      "delete the Simulation's Jobs and their logs this many seconds after the Simulation ends (default: never)",
    ),
  strategies: name
    .optional()
    .describe('name of a ConfigMap with custom strategies, one file per strategy'),
  protocols: name
    .optional()
    .describe('name of a ConfigMap with custom protocols, one file per protocol'),
  moduleSha256: z
    .string()
    .length(64)
    .regex(/^[0-9a-f]*$/, { error: 'it must be 64 lowercase hex digits, as printed by sha256sum' })
    .optional()
    .describe(
      `SHA-256 of the WebAssembly module that "protocol" names; the pods load ${MODULE_FOLDER}/<protocol>.wasm from their image, and run it only if it has this hash`,
    ),
  pod: pod.optional().describe('additional settings of the pods'),
});

/** The settings that control how a cluster runs a Simulation. */
export type DeploymentSpec = z.infer<typeof deploymentSpec>;

/** Whether each node runs as a node service. */
export function hasNodeServices({ deployment }: Pick<DeploymentSpec, 'deployment'>): boolean {
  return deployment === 'node-services';
}

/** Returns what messages call a pod that holds nodes. */
export function podNoun({
  deployment = 'hosts',
  nodesPerHost = 1,
}: Pick<DeploymentSpec, 'deployment' | 'nodesPerHost'>): string {
  const nodeService = nodesPerHost === 1 ? 'node service' : 'node service pod';
  return { hosts: 'host', memory: 'worker', 'node-services': nodeService }[deployment];
}

/** Returns why the nodes of a run cannot be split among hosts, as a phrase after the simulation's name, or null if they can. */
export function explainUnsplittable(spec: SimulationSpec): Message | null {
  if (isTimed(spec)) return spec.live ? null : 'is a timed simulation';
  return spec.runningFor === undefined ? null : msg`has ${setting('runningFor')}`;
}

/**
 * Returns the deployment settings that a command submits to the cluster for a planned spec. Live runs require host
 * pods, and runs that hosts cannot share require worker pods. If the user did not choose a deployment, the required kind
 * is selected.
 *
 * @throws GossipError `input` if a live simulation is configured to use workers
 */
export function deploymentFor(spec: SimulationSpec, requested: DeploymentSpec): DeploymentSpec {
  if (spec.live) {
    if (requested.deployment !== 'memory' && requested.parallelism === undefined) return requested;
    throw inputError(
      msg`live runs execute on hosts, one run at a time, and cannot use workers: remove ${setting('deployment')} and ${setting('parallelism')}; to control the number of pods, set ${setting('nodesPerHost')}`,
    );
  }
  const isUnspecified =
    (requested.deployment ?? requested.nodesPerHost ?? requested.tls) === undefined;
  const needsWorkers = explainUnsplittable(spec) !== null;
  return isUnspecified && needsWorkers ? { ...requested, deployment: 'memory' } : requested;
}

/**
 * Returns the number of nodes per host pod, which is the same for all graphs of a simulation. `maxNodes` is the size
 * of the largest graph.
 */
export function resolveNodesPerHost(
  { live, nodesPerHost }: Pick<SimulationSpec, 'live'> & DeploymentSpec,
  maxNodes: number,
): number {
  return nodesPerHost ?? (live ? Math.ceil(maxNodes / MAX_LIVE_HOSTS) : 1);
}

/** Rules for deployment fields that cannot be combined freely. */
export const deploymentRules: readonly Rule<
  Pick<SimulationSpec, 'live' | 'protocol'> & DeploymentSpec
>[] = [
  {
    field: 'moduleSha256',
    message: 'it is valid only with "protocol" and without "protocols"',
    holds: ({ moduleSha256, protocol, protocols }) =>
      moduleSha256 === undefined || (protocol !== undefined && protocols === undefined),
    cel: '!has(self.moduleSha256) || (has(self.protocol) && !has(self.protocols))',
  },
  {
    field: 'live',
    message:
      'live runs execute on hosts, not on workers or node services: remove the fields "deployment" and "parallelism", or remove the field "live"',
    holds: ({ live, deployment = 'hosts' }) => !live || deployment === 'hosts',
    cel: "!has(self.live) || !self.live || !has(self.deployment) || self.deployment == 'hosts'",
  },
  {
    field: 'nodesPerHost',
    message: 'it is valid only with "deployment: hosts" or "deployment: node-services"',
    holds: ({ nodesPerHost, deployment }) => nodesPerHost === undefined || deployment !== 'memory',
    cel: "!has(self.nodesPerHost) || !has(self.deployment) || self.deployment != 'memory'",
  },
  {
    field: 'tls',
    message: 'it is valid only with "deployment: hosts" or "deployment: node-services"',
    holds: ({ tls, deployment }) => tls === undefined || deployment !== 'memory',
    cel: "!has(self.tls) || !has(self.deployment) || self.deployment != 'memory'",
  },
  {
    field: 'keep',
    message: 'it is valid only with "deployment: node-services"',
    holds: ({ keep, deployment }) => keep === undefined || deployment === 'node-services',
    cel: "!has(self.keep) || (has(self.deployment) && self.deployment == 'node-services')",
  },
  {
    field: 'parallelism',
    message:
      'it is valid only with "deployment: memory"; for hosts and node services, set nodesPerHost instead',
    holds: ({ parallelism, deployment }) => parallelism === undefined || deployment === 'memory',
    cel: "!has(self.parallelism) || (has(self.deployment) && self.deployment == 'memory')",
  },
];
