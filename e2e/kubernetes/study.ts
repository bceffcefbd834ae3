// node e2e/kubernetes/study.ts: runs `gossip study --on kubernetes` on the cluster that KUBECONFIG names, with
// deploy/try. The output must be the same as in memory, and the graph must be generated in the cluster.
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { kubectl, NAMESPACE, read } from '../../testing/kubernetes/kubectl.ts';
import { check, exitCode } from '../../testing/report.ts';

const folder = mkdtempSync(join(tmpdir(), 'gossip-study-on-'));
const file = join(folder, 'orders.yaml');
const STUDY = `graphs:
  - generate: {family: holme-kim, nodeCount: 60, newEdges: 2, triangleProbability: 0.5}
algorithm: [default, default_memory]
schedule: [ascending, shuffled]
until: {ratioCI: 20 %, atLeast: 20, atMost: 60}
`;

try {
  writeFileSync(file, STUDY);
  await check('a study has the same output in a cluster and in memory', sameAsInMemory);
} finally {
  rmSync(folder, { recursive: true });
}
process.exitCode = exitCode();

async function sameAsInMemory(): Promise<string[]> {
  const on = ['--on', 'kubernetes', '--namespace', NAMESPACE, '--deployment', 'memory'];
  const there = await study('there', ...on);
  const again = await study('again', ...on);
  const here = await study('here');
  const wrong: string[] = [];
  if (there !== here) wrong.push('the output in memory differs', there, here);
  if (again !== there) wrong.push('repeating the command gives different output', again);
  type Graphs = { items: { metadata: { name: string }; spec: { generate?: object } }[] };
  const { items } = read<Graphs>('get', 'graphs');
  const graph = items.find(({ metadata }) => metadata.name.startsWith('holme-n60'));
  if (graph?.spec.generate === undefined) wrong.push('its graph was sent edge by edge');
  const names = ['ascending', 'shuffled'].flatMap((schedule) =>
    ['default', 'default-memory'].map((algorithm) => `orders-${schedule}-${algorithm}`),
  );
  kubectl(['-n', NAMESPACE, 'delete', 'simulation', ...names]);
  if (graph !== undefined) kubectl(['-n', NAMESPACE, 'delete', 'graph', graph.metadata.name]);
  return wrong;
}

/** Returns the output of the study. */
async function study(results: string, ...args: string[]): Promise<string> {
  const command = ['bin/gossip.js', 'study', file, '--results', join(folder, results), ...args];
  return (await promisify(execFile)(process.execPath, command)).stdout;
}
