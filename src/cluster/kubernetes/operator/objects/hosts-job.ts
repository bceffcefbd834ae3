import type { Job } from '../../api/index.ts';
import { HOST_PORT, PEER_PORT } from '../names.ts';
import { type Blueprint, countPods, namesFor, startDeadlineOf } from './blueprint.ts';
import {
  buildJob,
  customCodeParts,
  IGNORE_DISRUPTIONS,
  mergeResources,
  podTemplate,
} from './pod.ts';
import { credentialFiles, encryptionFlags, isEncrypted } from './secret.ts';

/** The folder with a host's certificate. */
const CREDENTIALS = '/etc/gossip';

/** How often a host may fail, not counting disruptions, before the Job fails. */
const RETRIES = 4;
/** Seconds between startup probes. The period is short because a host responds soon after it starts. */
const STARTUP_PERIOD = 1;

/**
 * Returns the Job of the hosts, in which the pod with index k is host k. The pods have a startup probe but no liveness
 * probe, because a busy host must not be killed and the runner already detects unresponsive hosts.
 */
export function hostsJob(blueprint: Blueprint): Job {
  const names = namesFor(blueprint);
  const hosts = countPods(blueprint.deployment, blueprint.graphs[blueprint.graph].nodes);
  const encrypted = isEncrypted(blueprint);
  const code = customCodeParts(blueprint.deployment);
  const credentials = { secretName: names.secret, items: credentialFiles(blueprint, 'host') };
  return buildJob(blueprint, names.hosts, {
    completionMode: 'Indexed',
    completions: hosts,
    parallelism: computeHostParallelism(hosts, 0),
    backoffLimitPerIndex: RETRIES,
    // A run needs all hosts.
    maxFailedIndexes: 0,
    podFailurePolicy: { rules: [...IGNORE_DISRUPTIONS] },
    template: podTemplate(
      blueprint,
      'host',
      {
        args: [
          'node',
          '--host',
          '0.0.0.0',
          '--port',
          `${HOST_PORT}`,
          '--peer-port',
          `${PEER_PORT}`,
          ...encryptionFlags(blueprint, CREDENTIALS),
          ...code.args,
        ],
        env: [
          {
            name: 'GOSSIP_TOKEN',
            valueFrom: { secretKeyRef: { name: names.secret, key: 'token' } },
          },
        ],
        ports: [
          { name: 'grpc', containerPort: HOST_PORT },
          { name: 'peers', containerPort: PEER_PORT },
        ],
        resources: mergeResources(blueprint.resources, blueprint.deployment.pod?.resources),
        startupProbe: {
          // The kubelet's gRPC probes do not support TLS.
          ...(encrypted
            ? { httpGet: { path: '/healthz', port: HOST_PORT, scheme: 'HTTPS' } }
            : { grpc: { port: HOST_PORT } }),
          timeoutSeconds: 5,
          periodSeconds: STARTUP_PERIOD,
          // Probes continue until the start deadline, when the operator removes all pods.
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
 * The size of a wave of hosts that start together: `MIN_WAVE_SIZE`, or the fraction `WAVE_FRACTION` of the ready hosts if that is
 * larger. Waves can grow because many ready hosts imply many machines.
 */
const MIN_WAVE_SIZE = 16;
const WAVE_FRACTION = 1 / 8;

/**
 * Returns how many host pods may exist while `ready` hosts are ready: the ready hosts plus one wave that is starting.
 * This keeps a cluster with insufficient capacity from filling up with pods that cannot start.
 */
export function computeHostParallelism(hosts: number, ready: number): number {
  return Math.min(hosts, ready + Math.max(MIN_WAVE_SIZE, Math.floor(ready * WAVE_FRACTION)));
}
