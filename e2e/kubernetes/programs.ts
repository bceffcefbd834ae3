// node e2e/kubernetes/programs.ts: runs a WASI module on the cluster that KUBECONFIG names, with deploy/try. For this, the
// operator temporarily gets the image that testing/kubernetes/images derives from ours.
import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { floodModule } from '../../src/simulator/programs/programs.fixture.ts';
import {
  apply,
  ended,
  kubectl,
  NAMESPACE,
  notComplete,
  PATIENCE,
  remove,
  withStorage,
} from '../../testing/kubernetes/kubectl.ts';
import { check, exitCode } from '../../testing/report.ts';

const OPERATOR = 'deployment/gossip-operator';
const folder = mkdtempSync(join(tmpdir(), 'gossip-programs-on-'));
const file = join(folder, 'mine.wasm');
const imagePath = 'jsonpath={.spec.template.spec.containers[0].image}';
const original = kubectl(['-n', NAMESPACE, 'get', OPERATOR, '-o', imagePath]);

try {
  writeFileSync(file, await floodModule());
  setImage('localhost/gossip:programs');
  await check('two workers write the same runs.csv for a module as a local run', sameAsLocal);
  await check('a module with another hash is not run', otherHash);
} finally {
  rmSync(folder, { recursive: true });
  setImage(original);
}
process.exitCode = exitCode();

/** Sets the image of the operator, and thus of the pods that it creates. */
function setImage(image: string): void {
  kubectl(['-n', NAMESPACE, 'set', 'image', OPERATOR, `*=${image}`]);
  kubectl(['-n', NAMESPACE, 'rollout', 'status', OPERATOR, `--timeout=${PATIENCE}s`]);
}

async function sameAsLocal(): Promise<string[]> {
  const cluster = ['--on', 'kubernetes', '--namespace', NAMESPACE, '--parallelism', '2'];
  const [there, here] = await Promise.all([run('there', ...cluster), run('here')]);
  await remove('module-default');
  return there === here ? [] : ['the tables differ', there, here];
}

/** Runs the module, and returns its runs.csv. */
async function run(place: string, ...more: string[]): Promise<string> {
  const results = join(folder, place);
  const flags = '--name module --nodes 12 --peers 4 --latency regions --items 2 --loss 0.1';
  const command = ['bin/gossip.js', 'run', ...flags.split(' '), '--protocol', file, ...more];
  const rest = ['--repetitions', '4', '--seed', '1', '--results', results];
  await promisify(execFile)(process.execPath, [...command, ...rest]);
  return readFileSync(join(results, readdirSync(results)[0], 'runs.csv'), 'utf8');
}

async function otherHash(): Promise<string[]> {
  const name = 'other-module';
  apply({
    apiVersion: 'gossip.io/v1',
    kind: 'Simulation',
    metadata: { name },
    spec: { nodes: 4, protocol: 'mine', moduleSha256: 'a'.repeat(64), deployment: 'memory' },
  });
  const status = notComplete(await ended(name, PATIENCE)).join('\n');
  const expected = /^it is Failed.*spec\.moduleSha256: .*mine\.wasm was not run: its SHA-256 is/s;
  const keys = await withStorage((storage) => Array.fromAsync(storage.list('')));
  await remove(name);
  return [
    ...(expected.test(status) ? [] : [status || 'it is complete']),
    ...keys.filter((key) => key.startsWith(name)).map((key) => `stored: ${key}`),
  ];
}
