import { ANY_ADDRESS } from '../../../server/listening.ts';
import { hasNodeServices } from '../../../simulator/requests/deployment.ts';
import type { Job } from '../../api/index.ts';
import { DEFAULT_DOMAIN } from '../../runner-pod/dns.ts';
import {
  HOST_PORT,
  PEER_PORT,
  PROGRESS_PORT,
  RUNNER_HOSTNAME,
  VARIABLES_PATH,
  VARIABLES_TLS_PORT,
} from '../names.ts';
import { type Blueprint, countPods, listPodPorts, namesFor, startDeadlineOf } from './blueprint.ts';
import {
  buildJob,
  type ContainerParts,
  customCodeParts,
  IGNORE_DISRUPTIONS,
  mergeResources,
  mountPathOf,
  podTemplate,
} from './pod.ts';
import { credentialFiles, encryptionFlags, isEncrypted } from './secret.ts';

/** The folder with a host's certificate. */
const CREDENTIALS = '/etc/gossip';

/** How many times a host may fail before the whole Job fails. Disruptions, such as evictions, do not count. */
const RETRIES = 4;
/** Seconds between startup probes. The period is short because a host responds soon after it starts. */
const STARTUP_PERIOD = 1;

/** What a container runs. */
type Command = Required<Pick<ContainerParts, 'args' | 'env'>>;

const HOST_COMMAND: Command = {
  args: ['host', '--host', ANY_ADDRESS, '--port', `${HOST_PORT}`, '--peer-port', `${PEER_PORT}`],
  env: [],
};

/**
 * All pods of a Job have one template, and the operator computes no measures, so each node gets its variables from the
 * runner. Kubernetes fills in the pod's index.
 */
function nodeServiceCommand(blueprint: Blueprint, domain: string): Command {
  // With a relative name, a search domain could lead the token to another server until the runner's name resolves.
  const service = `${namesFor(blueprint).hosts}.${blueprint.simulation.namespace}.svc.${domain}.`;
  const runner = isEncrypted(blueprint)
    ? `https://${RUNNER_HOSTNAME}.${service}:${VARIABLES_TLS_PORT}`
    : `http://${RUNNER_HOSTNAME}.${service}:${PROGRESS_PORT}`;
  const query = (blueprint.deployment.nodesPerHost ?? 1) === 1 ? 'node' : 'pod';
  return {
    args: ['node', '--variables', `${runner}${VARIABLES_PATH}?${query}=$(JOB_COMPLETION_INDEX)`],
    env: [
      { name: 'REQUIRE_TOKEN', value: 'True' },
      ...(blueprint.deployment.strategies
        ? [{ name: 'STRATEGY_DIR', value: mountPathOf('strategies') }]
        : []),
    ],
  };
}

/**
 * Returns the Indexed Job that runs the hosts or node services. The pod with index k has the kth range of nodes. The
 * pods have a startup probe but no liveness probe, because a busy pod must not be killed and the runner already detects
 * unresponsive ones. The probe calls a pod's first node, which starts last.
 *
 * @param domain the cluster's DNS domain
 */
export function hostsJob(blueprint: Blueprint, domain = DEFAULT_DOMAIN): Job {
  const names = namesFor(blueprint);
  const { nodes } = blueprint.graphs[blueprint.graph];
  const hosts = countPods(blueprint.deployment, nodes);
  const encrypted = isEncrypted(blueprint);
  const code = customCodeParts(blueprint.deployment);
  const credentials = { secretName: names.secret, items: credentialFiles(blueprint, 'host') };
  const { port, peerPort } = listPodPorts(blueprint.deployment, nodes);
  const isNodeService = hasNodeServices(blueprint.deployment);
  const { args, env } = isNodeService ? nodeServiceCommand(blueprint, domain) : HOST_COMMAND;
  return buildJob(blueprint, names.hosts, {
    completionMode: 'Indexed',
    completions: hosts,
    parallelism: computeHostParallelism(hosts, 0),
    backoffLimitPerIndex: RETRIES,
    // A run needs all hosts, so the whole Job fails as soon as one host has used up its retries.
    maxFailedIndexes: 0,
    podFailurePolicy: { rules: [...IGNORE_DISRUPTIONS] },
    template: podTemplate(
      blueprint,
      'host',
      {
        args: [
          ...args,
          ...encryptionFlags(blueprint, CREDENTIALS),
          ...(isNodeService ? [] : code.args),
        ],
        env: [
          ...env,
          {
            name: 'GOSSIP_TOKEN',
            valueFrom: { secretKeyRef: { name: names.secret, key: 'token' } },
          },
        ],
        ports: [
          { name: 'grpc', containerPort: port },
          { name: 'peers', containerPort: peerPort },
        ],
        resources: mergeResources(blueprint.resources, blueprint.deployment.pod?.resources),
        startupProbe: {
          // The kubelet's gRPC probes do not support TLS.
          ...(encrypted
            ? { httpGet: { path: '/healthz', port, scheme: 'HTTPS' } }
            : { grpc: { port } }),
          timeoutSeconds: 5,
          periodSeconds: STARTUP_PERIOD,
          // Keep probing until the start deadline. If the hosts have not started by then, the operator removes all pods
          // anyway.
          failureThreshold: startDeadlineOf(blueprint.deployment),
        },
        volumeMounts: [
          ...(encrypted ? [{ name: 'credentials', mountPath: CREDENTIALS, readOnly: true }] : []),
          ...code.volumeMounts,
        ],
      },
      {
        subdomain: names.hosts,
        volumes: [
          ...(encrypted ? [{ name: 'credentials', secret: credentials }] : []),
          ...code.volumes,
        ],
      },
    ),
  });
}

/**
 * Hosts start in batches, called waves. A wave has `MIN_WAVE_SIZE` hosts, or `WAVE_FRACTION` times the number of ready
 * hosts if that is larger. Later waves can be larger, because a cluster that already runs many hosts must have many
 * machines.
 */
const MIN_WAVE_SIZE = 16;
const WAVE_FRACTION = 1 / 8;

/**
 * Returns the parallelism of the hosts' Job when `ready` hosts are ready. The parallelism covers the ready hosts plus
 * one wave (batch) of starting hosts. If a cluster lacks capacity, this limit keeps it from filling up with pods that
 * cannot start.
 */
export function computeHostParallelism(hosts: number, ready: number): number {
  return Math.min(hosts, ready + Math.max(MIN_WAVE_SIZE, Math.floor(ready * WAVE_FRACTION)));
}
