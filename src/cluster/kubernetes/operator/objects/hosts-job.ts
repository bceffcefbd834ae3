import type { Job } from '../../api/index.ts';
import { customCodeParts } from './custom-code.ts';
import { credentialFiles, encryptionFlags, isEncrypted } from './encryption.ts';
import { hostsAtOnce } from './hosts-at-once.ts';
import { jobOf, NOT_ITS_FAILURE } from './job.ts';
import { type Making, namesFor, podsOf, startDeadlineOf } from './making.ts';
import { podTemplate, resourcesOf } from './pod.ts';

/** The port for calls from the runner, and the port for exchanges between hosts. */
export const HOST_PORT = 50051;
export const PEER_PORT = 50052;

/** The folder with a host's certificate. */
const CREDENTIALS = '/etc/gossip';

/** How often a host may fail, not counting disruptions, before the Job fails. */
const RETRIES = 4;
/** Seconds between two startup probes. A host answers soon after its start. */
const STARTUP_PERIOD = 1;

/**
 * Returns the Job of the hosts, whose pod k is host k. It has a startup probe but no liveness probe: a busy host must not be
 * killed, and the runner notices a host that does not answer.
 */
export function hostsJob(making: Making): Job {
  const names = namesFor(making);
  const hosts = podsOf(making.deployment, making.graphs[making.graph].nodes);
  const encrypted = isEncrypted(making);
  const code = customCodeParts(making.deployment);
  const credentials = { secretName: names.secret, items: credentialFiles(making, 'host') };
  return jobOf(making, names.hosts, {
    completionMode: 'Indexed',
    completions: hosts,
    parallelism: hostsAtOnce(hosts, 0),
    backoffLimitPerIndex: RETRIES,
    // A run needs all hosts.
    maxFailedIndexes: 0,
    podFailurePolicy: { rules: [...NOT_ITS_FAILURE] },
    template: podTemplate(
      making,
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
          ...encryptionFlags(making, CREDENTIALS),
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
        resources: resourcesOf(making.resources, making.deployment.pod?.resources),
        startupProbe: {
          // The kubelet's gRPC probes do not support TLS.
          ...(encrypted
            ? { httpGet: { path: '/healthz', port: HOST_PORT, scheme: 'HTTPS' } }
            : { grpc: { port: HOST_PORT } }),
          timeoutSeconds: 5,
          periodSeconds: STARTUP_PERIOD,
          // Probes continue until the start deadline, when the operator removes all pods.
          failureThreshold: startDeadlineOf(making.deployment),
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
