/** `gossip cluster`, started as a user does. */
import { startGossip } from '../../../src/apps/cli/command.fixture.ts';
import { until } from '../../../testing/until.ts';

/** Starts a cluster, and returns the URL that the command prints. */
export async function startCluster(...args: string[]) {
  const { child, ended } = startGossip('cluster', ...args, '--seed', '1');
  let printed = '';
  child.stderr!.on('data', (text) => (printed += text));
  const pattern = /watch the nodes at (\S+)\n/;
  await until('it prints its URL', () => pattern.test(printed) || child.exitCode !== null);
  if (child.exitCode !== null) throw new Error(`gossip cluster has ended: ${printed}`);
  return {
    url: pattern.exec(printed)![1],
    async stop() {
      child.kill('SIGTERM');
      await ended;
    },
  };
}
