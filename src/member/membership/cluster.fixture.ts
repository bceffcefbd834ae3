/** For tests: members that join the seed n0, in virtual time. */
import type { Network, TestNode, TestOptions } from '../network.fixture.ts';

export interface Watched extends TestNode {
  /** Each change of another member since the cluster has settled, as in `n2 failed`. */
  readonly changes: string[];
}

export async function startMember(network: Network, name: string, options: TestOptions = {}) {
  const node = Object.assign(await network.start(name, { join: ['n0'], ...options }), {
    changes: [],
  });
  void record(node);
  return node as Watched;
}

async function record({ name, changes, watchMembers }: Watched): Promise<void> {
  for await (const member of watchMembers()) {
    if (member.name !== name)
      changes.push(`${member.name} ${member.removed ? 'removed' : member.status}`);
  }
}

export async function startMembers(
  network: Network,
  count: number,
  describe: (index: number) => TestOptions = () => ({}),
): Promise<Watched[]> {
  const nodes = [];
  for (let index = 0; index < count; index++)
    nodes.push(await startMember(network, `n${index}`, describe(index)));
  await network.pass(6000);
  for (const { changes } of nodes) changes.length = 0;
  return nodes;
}

export function statusOf(node: TestNode, member: string): string | undefined {
  return node.listMembers().find(({ name }) => name === member)?.status;
}

/** Returns the milliseconds until a condition holds, in steps of 50, or Infinity after a minute. */
export async function timeUntil(network: Network, holds: () => boolean): Promise<number> {
  const begin = network.now();
  while (!holds()) {
    if (network.now() - begin > 60_000) return Infinity;
    await network.pass(50);
  }
  return network.now() - begin;
}
