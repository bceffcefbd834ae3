// node e2e/kubernetes/earlier-simulations.ts: tests Simulations that existed before the operator of deploy/try, with
// finalizers of another operator, on the cluster that KUBECONFIG names. They must not be run without permission, and
// the commands of docs/operate/kubernetes/install.md must allow to run and delete them.
import { setTimeout as sleep } from 'node:timers/promises';
import { documented } from '../../testing/kubernetes/documented.ts';
import {
  apply,
  ended,
  kubectl,
  NAMESPACE,
  notComplete,
  PATIENCE,
  simulation,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import { check, exitCode } from '../../testing/report.ts';

const KARATE = 'examples/karate.yaml';
const FINALIZER = 'example.org/of-an-operator-that-is-gone';
/** Creation times are whole seconds. */
const SECOND = 1100;

/** Simulations of another operator, with its finalizer. */
function before(name: string): object {
  return {
    apiVersion: 'gossip.io/v1',
    kind: 'Simulation',
    metadata: { name, finalizers: [FINALIZER] },
    spec: { graphSelector: { matchLabels: { name: 'karate' } }, nodesPerHost: 17 },
  };
}

kubectl(['-n', NAMESPACE, 'delete', 'deployment', 'gossip-operator', '--cascade=foreground']);
apply(KARATE, before('kept'), before('played'));
await sleep(SECOND);
kubectl(['apply', '-k', 'deploy/try']);
kubectl(['-n', NAMESPACE, 'rollout', 'status', 'deployment/gossip-operator']);

await check('earlier Simulations are not run, and their status has the reason', async () => {
  const isReported = (name: string) => {
    const { conditions = [] } = simulation(name).status ?? {};
    return conditions.some(
      ({ type, status, reason }) =>
        type === 'Accepted' && status === 'False' && reason === 'FoundBeforeInstallation',
    );
  };
  await until('both are found', PATIENCE, () => isReported('kept') && isReported('played'));
  return [];
});
await check('the annotation allows one to be run', async () => {
  kubectl(['-n', NAMESPACE, 'annotate', 'simulation', 'played', 'gossip.io/play=true']);
  let last = simulation('played');
  await until('it begins', PATIENCE, () => {
    last = simulation('played');
    return last.status?.state !== 'Refused';
  });
  return notComplete(await ended('played', PATIENCE));
});
await check(
  'the documented commands remove the finalizers, and the deletion completes',
  async () => {
    kubectl(['-n', NAMESPACE, 'delete', 'simulation', 'kept', '--wait=false']);
    documented('docs/operate/kubernetes/install.md', 'Finalizers that are left');
    const wrong = kubectl(['get', 'simulations', '-A', '-o', 'jsonpath={..finalizers}']);
    await until('the deletion ends', PATIENCE, () => {
      const args = [
        '-n',
        NAMESPACE,
        'get',
        'simulation',
        'kept',
        '--ignore-not-found',
        '-o',
        'name',
      ];
      return kubectl(args) === '';
    });
    kubectl(['-n', NAMESPACE, 'delete', 'simulation', 'played', `--timeout=${PATIENCE}s`]);
    return wrong === '' ? [] : [`finalizers: ${wrong}`];
  },
);
process.exitCode = exitCode();
