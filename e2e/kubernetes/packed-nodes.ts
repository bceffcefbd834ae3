// node e2e/kubernetes/packed-nodes.ts: checks 200 node services in 4 pods on the cluster that KUBECONFIG names, with
// deploy/try. It runs the commands that the Simulation prints, so ports 18101 to 18200 must be free.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { filesBelow, startGossip, timeless } from '../../src/apps/cli/command.fixture.ts';
import { killed, podsOf } from '../../testing/kubernetes/faults.ts';
import {
  kubectl,
  NAMESPACE,
  PATIENCE,
  read,
  remove,
  simulation,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import { check, exitCode } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';

const NAME = 'packed-overdue-betweenness';
const LINE =
  'run --nodes 200 --name packed --algorithm overdue_betweenness --repetitions 40 --seed 1';
const ON_PODS = `--on kubernetes --namespace ${NAMESPACE} --deployment node-services --nodes-per-host 50`;

async function run(more) {
  const results = temporaryFolder();
  const args = `${LINE} ${more}`.split(' ');
  const { code, stdout, stderr } = await startGossip(...args, '--results', results).ended;
  assert.equal(code, 0, stderr);
  return { stderr, answer: [stdout, timeless(filesBelow(results))] };
}

async function checkResults() {
  const running = run(`${ON_PODS} --keep 10min`);
  const runsDone = () =>
    read('get', 'simulations').items.find(({ metadata }) => metadata.name === NAME)?.status?.runs
      ?.done;
  await Promise.race([running, until('a run is stored', PATIENCE, () => runsDone() > 0)]);
  assert.equal(read('get', 'pods', '-l', podsOf(NAME, 'host')).items.length, 4);
  killed(podsOf(NAME, 'host'));
  const { stderr, answer } = await running;
  assert.match(
    kubectl(['-n', NAMESPACE, 'logs', '--tail=-1', '-l', podsOf(NAME, 'runner')]),
    /retrying the run.*200 node services in 4 pods are ready/s,
  );
  assert.match(stderr, /^Ran on 200 node services in 4 pods/m);
  assert.deepEqual(answer, (await run('--on memory')).answer);
  return [];
}

async function checkAccess() {
  const script = `grpcurl() { :; }
    gossip() { :; }
    ${simulation(NAME).status.kept.commands}
    curl -fs --retry 30 --retry-delay 1 --retry-connrefused --insecure --cert "$keys"/cert.pem --key "$keys"/key.pem https://127.0.0.1:18200/metrics | grep ^gossip_value
    rm -r "$keys"
    kill $(jobs -p)`;
  const shell = spawn('bash', ['-c', script], { stdio: ['ignore', 'pipe', 'inherit'] });
  const [printed] = await Promise.all([text(shell.stdout), once(shell, 'exit')]);
  assert.match(printed, /^gossip_value\{node="99"\} \d+$/m);
  return [];
}

async function checkStored() {
  await remove(NAME);
  const { stderr } = await run(ON_PODS);
  assert.match(stderr, /all runs were already stored, so none of them ran on the node services/);
  assert.doesNotMatch(stderr, /Ran on/);
  return [];
}

try {
  await check(
    '200 node services in 4 pods store the files of memory, although a pod is deleted',
    checkResults,
  );
  await check('the printed commands reach the last node of the second pod', checkAccess);
  await check('a Simulation whose runs are all stored says that nothing ran', checkStored);
} finally {
  await remove(NAME);
}
process.exitCode = exitCode();
