/** Follows news or a write among nodes that take their own turns. The nodes note the times, so polling does not blur them. */
import { create } from '@bufbuild/protobuf';
import type { NodeState } from '../../../base/gen/gossip/v1/node_pb.ts';
import {
  type Spread,
  SpreadSchema,
  type WatchedNodes,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { type NodeClient, SHORT_DEADLINE } from '../../../node/client.ts';
import { findMinimum, haveClocks } from '../../../node/state.ts';
import { findComponents } from '../node-components.ts';

type Nodes = Pick<WatchedNodes, 'nodes' | 'addresses' | 'isDown'>;

/** Follows the latest news, whoever has sent it, or else a later write. */
export interface SpreadTracker {
  /** Follows the write of a key that has this stamp. */
  followWrite(key: string, stamp: number): void;
  /** Asks a node about the followed write, unless its entries are unchanged. Resolves to whether that told anything. */
  poll(address: string, state: NodeState, client: NodeClient): Promise<boolean>;
  /** Takes the current states and the number of other members, and returns how far it has come. */
  update(nodes: Nodes, unwatched?: number): Spread | undefined;
}

interface FollowedWrite {
  readonly key: string;
  readonly stamp: number;
  /** By address: when a node got the write, or 0, and the state in which it said so. */
  readonly answers: Map<string, { readonly state: NodeState; readonly arrivedAtMs: number }>;
}

/** Creates a tracker. News is a value below those of the states before, which at first are `first`. */
export function createSpreadTracker(first: readonly NodeState[]): SpreadTracker {
  let before = first;
  let spread: Spread | undefined;
  let write: FollowedWrite | undefined;

  function begin(subject: Spread['subject']): void {
    spread = create(SpreadSchema, { subject, startMs: Infinity });
  }

  function findArrival(address: string, { value, clock, startedAtMs }: NodeState): number {
    if (write === undefined) return value === spread!.subject.value ? clock!.changedAtMs : 0;
    const answer = write.answers.get(address);
    // A restart may lose the write.
    return answer && answer.state.startedAtMs === startedAtMs ? answer.arrivedAtMs : 0;
  }

  return {
    followWrite(key, stamp) {
      write = { key, stamp, answers: new Map() };
      begin({ case: 'key', value: key });
    },
    async poll(address, state, client) {
      const asked = write;
      if (asked === undefined || spread!.isReplaced) return false;
      const last = asked.answers.get(address)?.state;
      if (
        last &&
        last.startedAtMs === state.startedAtMs &&
        last.clock?.writes === state.clock?.writes
      )
        return false;
      // A node that refuses this call is not down.
      const held = await client.inspectEntry({ key: asked.key }, SHORT_DEADLINE).catch(() => null);
      if (held === null || asked !== write) return false;
      const arrivedAtMs = held.stamp === asked.stamp ? held.arrivedAtMs : 0;
      asked.answers.set(address, { state, arrivedAtMs });
      if (held.stamp > asked.stamp) spread = { ...spread!, isReplaced: true };
      return true;
    },
    update(listed, unwatched = 0) {
      const { nodes, addresses } = listed;
      if (!haveClocks(nodes)) return undefined;
      if (hasNews(before, nodes)) {
        write = undefined;
        begin({ case: 'news', value: findMinimum(nodes) });
      }
      before = nodes;
      if (spread === undefined) return undefined;
      const arrivals = nodes.map((state, node) => findArrival(addresses[node], state));
      spread = measure(spread, arrivals, listed, unwatched);
      return spread;
    },
  };
}

/** A start value is no news, even if its node is seen late. */
function hasNews(before: readonly NodeState[], nodes: readonly NodeState[]): boolean {
  const minimum = findMinimum(nodes);
  if (before.length === 0 || minimum >= findMinimum(before)) return false;
  return nodes.every(
    ({ value, clock, startedAtMs }) => value > minimum || clock!.changedAtMs !== startedAtMs,
  );
}

function measure(
  last: Spread,
  arrivals: readonly number[],
  listed: Nodes,
  unwatched: number,
): Spread {
  if (last.isReplaced) return { ...last, arrivedAtMs: [] };
  const arrivedAtMs = arrivals.map((time, node) => (listed.isDown[node] ? 0 : time));
  if (last.isOver) return { ...last, arrivedAtMs };
  const { up, componentOf } = findComponents(listed);
  // The first node may have gone down since, or may have been polled just before it got it.
  const startMs = Math.min(last.startMs, ...arrivals.filter((time) => time > 0));
  const holders = up.filter((node) => arrivals[node] > 0);
  const reached = new Set(holders.map(componentOf));
  const reachable = up.filter((node) => reached.has(componentOf(node)));
  return {
    ...last,
    arrivedAtMs,
    startMs,
    delaysMs: holders.map((node) => arrivals[node] - startMs).sort((a, b) => a - b),
    up: up.length,
    down: arrivals.length - up.length,
    unwatched,
    isOver: holders.length > 0 && holders.length === reachable.length,
  };
}
