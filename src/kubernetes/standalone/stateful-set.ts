/** The pods and volumes of a cluster whose nodes take their own turns. */
import { createHash } from 'node:crypto';
import type {
  V1Container,
  V1EnvVar,
  V1PodAntiAffinity,
  V1Probe,
  V1StatefulSetSpec,
} from '@kubernetes/client-node';
import { nodeOptions } from '../../simulator/estimate/index.ts';
import type { Json } from '../api/index.ts';
import { HOST_PORT, PEER_PORT } from '../operator/names.ts';
import { RESTRICTED } from '../operator/objects/pod.ts';
import {
  createLabels,
  nameConfigMap,
  namePeerService,
  nameSecret,
  nameTlsSecret,
  type StandaloneCluster,
} from './cluster.ts';

const STATE_FOLDER = '/var/lib/gossip';
const IMAGE_GROUP = 1000;
/** The request fits a node with few entries, and the limit one with a full store. */
const MEMORY = { request: '128Mi', limit: '1Gi' };
/** How long a pod that is deleted goes on serving, so that the Service drops it before it refuses writes. */
const DRAIN_SECONDS = 5;
/** A label of machines. From Kubernetes 1.35 on, a pod gets it from its machine. */
export const ZONE_LABEL = 'topology.kubernetes.io/zone';

/** Returns the folder in which pods find the files of a ConfigMap or a Secret. */
export function locateFiles(kind: string): string {
  return `/etc/gossip-${kind}`;
}

/** Returns the spec of a cluster's StatefulSet. Its pods meet the restricted Pod Security Standard. */
export function buildStatefulSetSpec(cluster: StandaloneCluster): Json<V1StatefulSetSpec> {
  const { name, replicas, files, tls } = cluster;
  const labels = createLabels(name);
  const hash = createHash('sha256').update(JSON.stringify(files)).digest('hex');
  return {
    replicas,
    serviceName: namePeerService(name),
    // In order, each pod would wait for neighbors that start only after it is ready.
    podManagementPolicy: 'Parallel',
    selector: { matchLabels: labels },
    template: {
      // A node reads its files only when it starts, so a change must replace the pods.
      metadata: { labels, annotations: { 'gossip.io/files-sha256': hash } },
      spec: {
        enableServiceLinks: false,
        automountServiceAccountToken: false,
        // A new volume belongs to root, unless the pod names a group.
        securityContext: { ...RESTRICTED.pod, fsGroup: IMAGE_GROUP },
        affinity: { podAntiAffinity: avoidSameZone(labels) },
        containers: [buildContainer(cluster)],
        volumes: [
          ...Object.keys(files).map((kind) => ({
            name: kind,
            configMap: { name: nameConfigMap(name, kind) },
          })),
          ...(tls ? [{ name: 'tls', secret: { secretName: nameTlsSecret(name) } }] : []),
        ],
      },
    },
    volumeClaimTemplates: [
      {
        metadata: { name: 'state' },
        spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
      },
    ],
  };
}

/**
 * It is only a preference, so pods also start without zones, and while a zone is down or full. A topology spread
 * constraint would replace the scheduler's default ones, which spread the pods over machines.
 */
function avoidSameZone(matchLabels: Record<string, string>): Json<V1PodAntiAffinity> {
  const podAffinityTerm = { labelSelector: { matchLabels }, topologyKey: ZONE_LABEL };
  return { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm }] };
}

function buildContainer(cluster: StandaloneCluster): Json<V1Container> {
  const { image, args, files, tls } = cluster;
  const mounted = [...Object.keys(files), ...(tls ? ['tls'] : [])];
  // The kubelet does not verify the certificate.
  const scheme = tls ? 'HTTPS' : 'HTTP';
  return {
    name: 'node',
    image,
    args,
    env: buildEnvironment(cluster),
    ports: [
      { name: 'grpc', containerPort: HOST_PORT },
      { name: 'peers', containerPort: PEER_PORT },
    ],
    readinessProbe: buildProbe(scheme, '/readyz', 2, 3),
    livenessProbe: buildProbe(scheme, '/healthz', 10, 6),
    lifecycle: { preStop: { sleep: { seconds: DRAIN_SECONDS } } },
    resources: {
      requests: { cpu: '50m', memory: MEMORY.request },
      limits: { memory: MEMORY.limit },
    },
    securityContext: RESTRICTED.container,
    terminationMessagePolicy: 'FallbackToLogsOnError',
    volumeMounts: [
      { name: 'state', mountPath: STATE_FOLDER },
      ...mounted.map((kind) => ({ name: kind, mountPath: locateFiles(kind) })),
    ],
  };
}

function buildEnvironment({ name, variables }: StandaloneCluster): Json<V1EnvVar>[] {
  const fromSecret = (key: string, optional?: true): Json<V1EnvVar> => ({
    name: key,
    valueFrom: { secretKeyRef: { name: nameSecret(name), key, optional } },
  });
  return [
    { name: 'HOSTNAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
    // It is empty if the pod lacks the label.
    { name: 'ZONE', valueFrom: { fieldRef: { fieldPath: `metadata.labels['${ZONE_LABEL}']` } } },
    ...Object.entries(variables).map(([key, value]) => ({ name: key, value })),
    { name: 'STATE_FILE', value: `${STATE_FOLDER}/state.json` },
    { name: 'NODE_OPTIONS', value: nodeOptions(MEMORY.limit) },
    fromSecret('GOSSIP_TOKEN'),
    fromSecret('READ_TOKEN', true),
    fromSecret('PEER_TOKEN'),
    fromSecret('ACCEPTED_PEER_TOKEN', true),
  ];
}

function buildProbe(
  scheme: string,
  path: string,
  periodSeconds: number,
  failureThreshold: number,
): Json<V1Probe> {
  return {
    httpGet: { scheme, path, port: 'grpc' },
    periodSeconds,
    failureThreshold,
    timeoutSeconds: 5,
  };
}
