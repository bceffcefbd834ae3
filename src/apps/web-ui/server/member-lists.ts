/** Reads the members of watched nodes. */
import type { Member } from '../../../base/gen/gossip/v1/members_pb.ts';
import type { NodeState } from '../../../base/gen/gossip/v1/node_pb.ts';
import { type NodeClient, SHORT_DEADLINE } from '../../../node/client.ts';
import { isReady } from '../../../node/state.ts';

/** A node that answers, with its latest state. */
interface UpNode {
  readonly client: NodeClient;
  readonly state: NodeState;
}

export interface MemberLists {
  /** Asks the nodes whose lists are needed and may have changed. Resolves to whether a list has. */
  poll(up: readonly UpNode[]): Promise<boolean>;
  /** Returns all members by name. While no node answers, they stay as they were. */
  merge(): Member[];
}

interface List {
  readonly revision: string;
  readonly members: readonly Member[];
}

export function createMemberLists(): MemberLists {
  let lists = new Map<string, List>();

  async function read({ client, state }: UpNode): Promise<[string, List][]> {
    const { name, startedAtMs, clock } = state;
    // Among members, a change of tags is a write.
    const writes = clock!.members && clock!.writes;
    const revision = JSON.stringify([startedAtMs, clock!.memberStatuses, writes]);
    const last = lists.get(name);
    if (last?.revision === revision) return [[name, last]];
    // A node that refuses this call is not down.
    const listed = await client.listMembers({}, SHORT_DEADLINE).catch(() => null);
    return listed === null ? [] : [[name, { revision, members: listed.members }]];
  }

  function merge(): Member[] {
    const reports = [...lists].flatMap(([observer, { members }]) =>
      members.map((member) => ({ member, isOwn: member.name === observer })),
    );
    // What a node says of itself counts last for its status, but is the only source of its tags in a graph.
    reports.sort(
      (a, b) => Number(a.isOwn) - Number(b.isOwn) || b.member.sinceMs - a.member.sinceMs,
    );
    const merged = Map.groupBy(reports, ({ member }) => member.name)
      .values()
      .map((all) => {
        const [{ member }] = all;
        const { zone, tags } = all.find(({ isOwn }) => isOwn)?.member ?? member;
        return { ...member, zone, tags };
      });
    return [...merged].sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  }

  return {
    async poll(up) {
      const current = (await Promise.all(chooseObservers(up).map(read))).flat();
      if (current.length === 0) return false;
      const isSame =
        current.length === lists.size && current.every(([name, list]) => lists.get(name) === list);
      lists = new Map(current);
      return !isSame;
    },
    merge,
  };
}

/** A node of a graph lists only its neighbors. A member lists all, so the one that is in touch with the most is enough. */
function chooseObservers(up: readonly UpNode[]): UpNode[] {
  const countMembers = ({ state }: UpNode): number => state.clock!.members ?? 0;
  const ready = up.filter(({ state }) => isReady(state));
  const members = ready.filter(countMembers).sort((a, b) => countMembers(b) - countMembers(a));
  return [...members.slice(0, 1), ...ready.filter((node) => countMembers(node) === 0)];
}
