/** A namespace that enforces the restricted Pod Security Standard, with volumes for nodes and a pod for their client. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { RESTRICTED } from '../../../src/kubernetes/operator/objects/pod.ts';
import { kubectl, PATIENCE } from '../../../testing/kubernetes/kubectl.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';

export const NAMESPACE = 'gossip-standalone';
export const IMAGE = 'localhost/gossip:dev';
const CLIENT = fileURLToPath(new URL('client.ts', import.meta.url));

/** Runs kubectl in the namespace, and returns its output. */
export function inNamespace(...args: string[]): string {
  return kubectl(['-n', NAMESPACE, ...args]);
}

/** Runs an action with the port on 127.0.0.1 that `kubectl port-forward` opens to a cluster's Service. */
export async function withForwardedPort(
  cluster: string,
  action: (port: string) => Promise<void>,
): Promise<void> {
  const args = ['-n', NAMESPACE, 'port-forward', `service/${cluster}`, ':50051'];
  const child = spawn('kubectl', args, { stdio: ['ignore', 'pipe', 'ignore'] });
  try {
    const [line] = await once(child.stdout, 'data', {
      signal: AbortSignal.timeout(PATIENCE * 1000),
    });
    await action(/:(\d+) ->/.exec(`${line}`)[1]);
  } finally {
    child.kill();
  }
}

/** Creates the namespace, and this many volumes unless the cluster creates them on demand. */
export function createNamespace(volumes: number): void {
  kubectl(['create', 'namespace', NAMESPACE]);
  kubectl(['label', 'namespace', NAMESPACE, 'pod-security.kubernetes.io/enforce=restricted']);
  inNamespace('create', 'configmap', 'client', `--from-file=${CLIENT}`);
  if (kubectl(['get', 'storageclasses']).includes('(default)')) return;
  const folder = temporaryFolder();
  for (let index = 0; index < volumes; index++) createVolume(folder, `${NAMESPACE}-${index}`);
}

/** Deletes the namespace and its volumes. */
export function deleteNamespace(): void {
  kubectl(['delete', 'namespace', NAMESPACE]);
  kubectl(['delete', 'persistentvolumes', '-l', `for=${NAMESPACE}`]);
}

/** The folder belongs to root, like a new disk. Unlike a hostPath, a local volume gets the pod's fsGroup. */
function createVolume(folder: string, name: string): void {
  const path = join(folder, name);
  mkdirSync(path);
  const anyMachine = { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'Exists' }] };
  const volume = {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name, labels: { for: NAMESPACE } },
    spec: {
      capacity: { storage: '1Gi' },
      accessModes: ['ReadWriteOnce'],
      local: { path },
      nodeAffinity: { required: { nodeSelectorTerms: [anyMachine] } },
    },
  };
  kubectl(['create', '-f', '-'], JSON.stringify(volume));
}

/** Starts the pod in which the commands of client.ts call a cluster. */
export function startClient(cluster: string): void {
  const container = {
    name: 'client',
    image: IMAGE,
    command: ['node', '-e', 'process.on("SIGTERM", process.exit); setInterval(() => {}, 1e6)'],
    envFrom: [{ secretRef: { name: `${cluster}-tokens` } }],
    securityContext: RESTRICTED.container,
    volumeMounts: [
      { name: 'client', mountPath: '/client' },
      { name: 'tls', mountPath: '/tls' },
    ],
  };
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `client-of-${cluster}` },
    spec: {
      securityContext: RESTRICTED.pod,
      containers: [container],
      volumes: [
        { name: 'client', configMap: { name: 'client' } },
        {
          name: 'tls',
          secret: { secretName: `${cluster}-tls`, items: [{ key: 'ca.crt', path: 'ca.crt' }] },
        },
      ],
    },
  };
  kubectl(['-n', NAMESPACE, 'create', '-f', '-'], JSON.stringify(pod));
  inNamespace(
    'wait',
    `pod/client-of-${cluster}`,
    '--for=condition=Ready',
    `--timeout=${PATIENCE}s`,
  );
}

/** Returns the arguments of kubectl that run a command of client.ts. */
export function toClientArguments(cluster: string, args: string[]): string[] {
  const pod = `client-of-${cluster}`;
  return ['-n', NAMESPACE, 'exec', '-i', pod, '--', 'node', '/client/client.ts', ...args];
}

/** Runs a command of client.ts, and returns what it prints. */
export function runClient(cluster: string, ...args: string[]): unknown {
  return JSON.parse(kubectl(toClientArguments(cluster, args)));
}

/** Starts to write through a cluster's Service. Returns the function that ends that. */
export function startWriter(
  cluster: string,
): () => Promise<{ acknowledged: string[]; failed: number }> {
  const args = toClientArguments(cluster, ['write', cluster]);
  const child = spawn('kubectl', args, { stdio: ['pipe', 'pipe', 'inherit'] });
  const output = text(child.stdout);
  return async () => {
    child.stdin.end();
    return JSON.parse(await output);
  };
}
