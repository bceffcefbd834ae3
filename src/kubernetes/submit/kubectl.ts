import { shellWord } from '../../base/text/index.ts';
import { listAccessCommands } from '../../runner/access.ts';
import type { KubeClient } from '../api/index.ts';
import { createObjectNames, JOB_INDEX, JOB_NAME, nodeServicePorts } from '../operator/names.ts';

/**
 * Returns the kubectl command that deletes the given objects. If the user chose a kubeconfig context, the command
 * includes `--context`. Without that flag, the command could delete objects in a different cluster.
 */
export function deleteCommand(
  { context }: Pick<KubeClient, 'context'>,
  namespace: string,
  kind: 'simulation' | 'graph',
  ...names: string[]
): string {
  const chosen = context === undefined ? [] : ['--context', context];
  return ['kubectl', 'delete', kind, ...names, '-n', namespace, ...chosen].map(shellWord).join(' ');
}

/** The local port that leads to the first node. */
const FIRST_FORWARDED_PORT = 18101;
/** Each node may need a process of kubectl. */
const MAX_FORWARDED_NODES = 100;

/** Returns the commands, for a POSIX shell, that reach the kept node services of a Simulation's last graph. */
export function listPodAccessCommands(
  simulation: { readonly name: string; readonly namespace: string; readonly uid: string },
  graphs: readonly { readonly nodes: number }[],
  {
    isEncrypted,
    context,
    nodesPerHost = 1,
    serveArguments,
  }: {
    readonly isEncrypted: boolean;
    readonly context?: string;
    readonly nodesPerHost?: number;
    readonly serveArguments?: readonly string[];
  },
): string[] {
  const { hosts, secret } = createObjectNames(simulation, graphs.length - 1);
  const { nodes } = graphs.at(-1)!;
  const count = Math.min(nodes, MAX_FORWARDED_NODES);
  const perPod = Math.min(nodesPerHost, count);
  const { port } = nodeServicePorts(nodesPerHost);
  const forwards =
    perPod === 1
      ? `$((${FIRST_FORWARDED_PORT} + i)):${port}`
      : `$(for j in $(seq 0 ${perPod - 1}); do echo $((${FIRST_FORWARDED_PORT} + ${perPod} * i + j)):$((${port} + j)); done)`;
  const chosen = context === undefined ? [] : ['--context', context];
  const kubectl = ['kubectl', '-n', simulation.namespace, ...chosen].map(shellWord).join(' ');
  const first = `127.0.0.1:${FIRST_FORWARDED_PORT}`;
  const listAddresses = `seq -f 127.0.0.1:%g ${FIRST_FORWARDED_PORT} ${FIRST_FORWARDED_PORT + count - 1} | paste -sd, -`;
  const readSecret = (key: string): string =>
    `${kubectl} get secret ${secret} -o go-template='{{index .data "${key}" | base64decode}}'`;
  const saveKeys = [
    `# The web UI uses the certificate of the runner, so your browser will warn. Delete the keys afterward: rm -r "$keys"`,
    'keys=$(mktemp -d)',
    ...['cert', 'key', 'ca'].map(
      (part) => `${readSecret(`runner-${part}.pem`)} >"$keys"/${part}.pem`,
    ),
  ];
  return [
    ...(count < nodes ? [`# These commands reach the first ${count} of the ${nodes} nodes.`] : []),
    '# The port-forwards run in the background. To end all jobs of this shell: kill $(jobs -p)',
    `for i in $(seq 0 ${Math.ceil(count / perPod) - 1}); do`,
    `  pod=$(${kubectl} get pod -o name --field-selector status.phase=Running -l ${JOB_NAME}=${hosts},${JOB_INDEX}=$i)`,
    `  ${kubectl} port-forward $pod ${forwards} >/dev/null &`,
    'done',
    `curl -fs --retry 30 --retry-delay 1 --retry-connrefused -o /dev/null ${isEncrypted ? '--insecure https' : 'http'}://${first}/healthz`,
    ...(isEncrypted ? saveKeys : []),
    ...listAccessCommands(first, listAddresses, readSecret('token'), {
      keys: isEncrypted ? '"$keys"' : undefined,
      serveArguments,
    }),
  ];
}
