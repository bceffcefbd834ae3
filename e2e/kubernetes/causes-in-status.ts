// node e2e/kubernetes/causes-in-status.ts: checks that the status of a Simulation shows why it cannot be
// run, on the cluster that KUBECONFIG names, with deploy/try. Changes the Secret of the storage, so nothing else may
// run at the same time.
import { spawn } from 'node:child_process';
import {
  apply,
  ended,
  kubectl,
  leftOf,
  NAMESPACE,
  notComplete,
  PATIENCE,
  read,
  remove,
  type Simulation,
  simulation,
  simulationOf,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import { check, exitCode } from '../../testing/report.ts';

const SECRET = 'gossip-storage';
const SPEC = { deployment: 'hosts', nodesPerHost: 10 };

apply('examples/karate.yaml');
const { data } = read<{ data: Record<string, string> }>('get', 'secret', SECRET);

await check('a missing Secret is named, and the Simulation is run after it is created', () =>
  withSecret(null, async () => {
    const wrong = await says('no-secret', 'PodsCannotStart', [`secret "${SECRET}" not found`]);
    setSecret({});
    return [...wrong, ...notComplete(await ended('no-secret', PATIENCE))];
  }),
);
await check(
  'a wrong password fails the Simulation, and the message names the variable and the Secret',
  () =>
    withSecret({ MINIO_PASSWORD: 'wrong' }, async () => {
      const wrong = await says('password', 'StorageRefused', ['MINIO_PASSWORD', SECRET]);
      return [...wrong, ...(await failed('password'))];
    }),
);
await check('a wrong endpoint is reported, fails the Simulation later, and no host is left', () =>
  withSecret({ MINIO_ENDPOINT: 'nowhere:9000' }, async () => {
    const wrong = await says('endpoint', 'StorageUnreachable', ['nowhere:9000', SECRET]);
    wrong.push(...(await failed('endpoint')));
    await until('its hosts are gone', PATIENCE, () => leftOf('endpoint').length <= 2);
    return wrong;
  }),
);
await check('a missing PriorityClass is named, and not reported as missing capacity', async () => {
  const pod = { priorityClassName: 'missing' };
  const spec = { pod, startDeadlineSeconds: 10 };
  const wrong = await says('priority', 'PodsCannotStart', ['PriorityClass'], spec);
  return [...wrong, ...(await failed('priority'))];
});
await check('gossip run reports a namespace without an operator', async () => {
  kubectl(['create', 'namespace', 'unprepared']);
  try {
    return await saidByRun('unprepared', 'no operator has processed the Simulation');
  } finally {
    kubectl(['delete', 'namespace', 'unprepared']);
  }
});
await remove('no-secret', 'password', 'endpoint', 'priority');
process.exitCode = exitCode();

/** Applies a Simulation. If its status never has this reason with these words, returns the status. */
async function says(
  name: string,
  reason: string,
  words: readonly string[],
  more: object = {},
): Promise<string[]> {
  apply(simulationOf(name, { name: 'karate' }, { ...SPEC, ...more }));
  const isSaid = ({ status }: Simulation) => {
    const ready = status?.conditions?.find(({ type }) => type === 'Ready');
    return ready?.reason === reason && words.every((word) => ready.message.includes(word));
  };
  await until(reason, PATIENCE, () => isSaid(simulation(name))).catch(() => {});
  const last = simulation(name);
  return isSaid(last) ? [] : notComplete(last);
}

async function failed(name: string): Promise<string[]> {
  const { status } = await ended(name, PATIENCE);
  return status?.state === 'Failed' ? [] : [`it is ${status?.state}`];
}

/** Returns the output of the command if it does not contain something within the time limit. */
async function saidByRun(namespace: string, words: string): Promise<string[]> {
  const args = ['bin/gossip.js', 'run', 'examples/karate.yaml', '--on', 'kubernetes'];
  const child = spawn(process.execPath, [...args, '--namespace', namespace], {
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let said = '';
  child.stderr.on('data', (text) => {
    said += text;
  });
  try {
    await until(words, PATIENCE, () => said.includes(words)).catch(() => {});
    return said.includes(words) ? [] : [`it says: ${said}`];
  } finally {
    child.kill();
  }
}

/** Runs an action while the Secret of the storage has other values or is missing (null). */
async function withSecret<T>(
  changes: Readonly<Record<string, string>> | null,
  action: () => Promise<T>,
): Promise<T> {
  if (changes === null) kubectl(['-n', NAMESPACE, 'delete', 'secret', SECRET]);
  else setSecret(changes);
  try {
    return await action();
  } finally {
    setSecret({});
  }
}

/** Restores the Secret, except for these values. */
function setSecret(changes: Readonly<Record<string, string>>): void {
  const metadata = { name: SECRET };
  apply({ apiVersion: 'v1', kind: 'Secret', metadata, data, stringData: changes });
}
