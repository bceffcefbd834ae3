/** A cluster with fake nodes from ../shared/kube. Their pods are ready immediately and run nothing. */
import { execFileSync, type StdioOptions } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../../src/server/free-port.fixture.ts';

const KUBE = '../shared/kube';
/** The output of scripts is not part of the figures. */
const QUIET: StdioOptions = ['ignore', 'ignore', 'inherit'];

/** The value of a Simulation's `spec.pod` that places its pods on fake nodes. */
export const ON_FAKE_NODES = {
  nodeSelector: { type: 'fake' },
  tolerations: [{ key: 'kwok.x-k8s.io/node', operator: 'Exists' }],
};

/**
 * Starts a separate cluster with this number of fake nodes for 500 pods each, installs deploy/try on its real node, and
 * configures kubectl for it. It stops with this process.
 */
export async function openFakeCluster(nodes: number): Promise<void> {
  const { env } = process;
  execFileSync(`${KUBE}/build`, ['--kwok'], { stdio: QUIET });
  const cache =
    env.MINIKLUSTER_CACHE ?? join(env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'minikluster');
  const folder = mkdtempSync(join(tmpdir(), 'gossip-fake-'));
  env.PATH = `${join(cache, 'bin')}:${env.PATH}`;
  env.MINIKLUSTER_STATE = join(folder, 'state');
  env.MINIKLUSTER_PORT = String(await freePort());
  env.MINIKLUSTER_FAKE_NODES = String(nodes);
  process.once('exit', () => {
    execFileSync(`${KUBE}/down`, ['--purge'], { stdio: QUIET });
    rmSync(folder, { recursive: true, force: true });
  });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.once(signal, () => process.exit(1));
  const said = execFileSync(`${KUBE}/up`, {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  env.KUBECONFIG = said.trim();
  // The fake nodes have no disks by default, but pods request them.
  const disk = { 'ephemeral-storage': '1Ti' };
  const status = JSON.stringify({ status: { capacity: disk, allocatable: disk } });
  for (let node = 1; node <= nodes; node++) {
    const args = ['patch', 'node', `fake-${node}`, '--subresource=status', '--patch', status];
    execFileSync('kubectl', args, { stdio: QUIET });
  }
  execFileSync('testing/kubernetes/images', { stdio: QUIET });
  execFileSync('kubectl', ['apply', '-k', 'deploy/try'], { stdio: QUIET });
  const rollout = ['-n', 'gossip', 'rollout', 'status', 'deployment', '--timeout=600s'];
  execFileSync('kubectl', rollout, { stdio: QUIET });
}
