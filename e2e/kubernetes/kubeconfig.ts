// node e2e/kubernetes/kubeconfig.ts [PART_OF_NAME]: tries each case of kubeconfigs with kubectl and with Gossip, against a mock on
// 127.0.0.1, and prints what the mock saw. Both must send the same, or both refuse, unless the case states a difference.
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import {
  casesFor,
  type KubeconfigCase,
  outcomeOf,
  prepare,
  REFUSED,
} from '../../src/kubernetes/api/cases.fixture.ts';
import { startMockCluster } from '../../src/kubernetes/api/mock-kubernetes.fixture.ts';

const GOSSIP = fileURLToPath(new URL('../../bin/gossip.js', import.meta.url));
const FIXTURE = new URL('../../src/kubernetes/api/mock-kubernetes.fixture.ts', import.meta.url);
/** No command uses pods/exec before a Simulation has completed, so this script calls the function. */
const EXECUTE = `const { useCluster } = await import(${JSON.stringify(FIXTURE)});
await useCluster(process.env, true).catch((error) => { console.error(error.message); process.exitCode = 2; });`;

const COMMANDS = {
  request: { kubectl: ['kubectl', 'version'], gossip: [process.execPath, GOSSIP, 'logs', 'a'] },
  exec: {
    kubectl: ['kubectl', 'exec', 'p', '--', 'true'],
    gossip: [process.execPath, '--input-type=module', '--eval', EXECUTE],
  },
};

const mock = await startMockCluster();

/** Runs a client with no variables but those of the case. */
function run([command, ...args]: string[], one: KubeconfigCase, isExec: boolean) {
  // Without a cluster, kubectl would try localhost:8080.
  const own = { PATH: process.env.PATH, HOME: mock.folder, KUBERNETES_MASTER: mock.plainServer };
  const options = { env: { ...own, ...prepare(mock, one) }, cwd: mock.folder, timeout: 120_000 };
  return new Promise<{ outcome: string; said: string; output: string }>((resolve) => {
    const child = execFile(command, args, options, (error, output, stderr) =>
      resolve({
        outcome: outcomeOf(mock, isExec),
        said: stderr.trim() || `${error ?? ''}`,
        output,
      }),
    );
    child.stdin!.end();
  });
}

const cases = casesFor(mock).filter(({ name }) => name.includes(process.argv[2] ?? ''));
const version = await run(['kubectl', 'version', '--client'], cases[0], false);
console.log(`kubectl: ${version.output.split('\n', 1)[0] || version.said}`);
const counts = { same: 0, differs: 0, FAILED: 0 };
for (const one of cases)
  for (const isExec of one.exec ? [false, true] : [false]) {
    const commands = COMMANDS[isExec ? 'exec' : 'request'];
    const kubectl = await run(commands.kubectl, one, isExec);
    const gossip = await run(commands.gossip, one, isExec);
    const expected = typeof one.expected === 'string' ? one.expected : REFUSED;
    const isExplained =
      typeof one.expected === 'string' ||
      one.expected.test(gossip.said.replace(/^gossip: /, '').replace(/\s+/g, ' '));
    const isRight =
      gossip.outcome === expected &&
      kubectl.outcome === (one.kubectl ?? expected) &&
      isExplained &&
      !/^\s+at /m.test(gossip.said);
    const verdict = !isRight ? 'FAILED' : one.kubectl ? 'differs' : 'same';
    counts[verdict]++;
    const name = `${one.name}${isExec ? ' (pods/exec)' : ''}`;
    const why =
      kubectl.outcome === REFUSED ? ` (…${kubectl.said.replace(/\s+/g, ' ').slice(-70)})` : '';
    const other = verdict === 'same' && !why ? '' : `  |  kubectl: ${kubectl.outcome}${why}`;
    console.log(`${verdict.padEnd(8)}${name.padEnd(62)}${gossip.outcome}${other}`);
    if (!isRight)
      console.log(
        `  expected: ${one.expected}\n  Gossip: ${gossip.said}\n  kubectl: ${kubectl.said}`,
      );
  }
mock.stop();
console.log(
  `${counts.same} are the same, ${counts.differs} differ as stated, ${counts.FAILED} failed`,
);
process.exitCode = counts.FAILED > 0 ? 1 : 0;
