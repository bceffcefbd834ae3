/** For tests: clusters of a membership protocol, and their faults. Times are in seconds here. */
import fc from 'fast-check';
import { graphFromEdges } from '../../../graph/index.ts';
import type {
  Duration,
  FaultSettings,
  HostConfiguration,
  Outage,
  Partition,
} from '../../model/index.ts';
import type { Belief, MembershipNode } from '../../model/protocols/timed-protocol.ts';
import { type BroadcastChanges, broadcastOf } from './run.fixture.ts';

type ClusterChanges = Omit<BroadcastChanges, 'faults'> & { faults?: Partial<FaultSettings> };

/** Returns the configuration of a cluster without items, at a latency of 1 ms, for 60 s. */
export function clusterOf(
  protocol: object,
  nodes: number,
  { faults, ...changes }: ClusterChanges = {},
): HostConfiguration {
  return broadcastOf(protocol, {
    graph: graphFromEdges(nodes, new Uint32Array(0), new Uint32Array(0)),
    latency: { kind: 'constant', delay: 1000 },
    start: { kind: 'source', source: 'random' },
    faults: { loss: 0, outages: [], partitions: [], ...faults },
    items: 0,
    itemBytes: 8,
    duration: 60e6,
    ...changes,
  });
}

const fixed = (seconds: number): Duration => ({ kind: 'fixed', rounds: Math.round(seconds * 1e6) });

/** Returns one stop of some nodes. By default, they crash for good. */
export function outage(
  nodes: number[],
  at: number,
  length = Infinity,
  how: Partial<Outage> = {},
): Outage {
  const times = { first: fixed(at), down: fixed(length), up: fixed(Infinity) };
  return { nodes: { kind: 'nodes', nodes }, ...times, forgets: false, ...how };
}

/** Returns a partition between some nodes and the others. */
export function cutOff(nodes: number[], from: number, until: number, isOneWay = false): Partition {
  return {
    nodes: { kind: 'nodes', nodes },
    from: Math.round(from * 1e6),
    until: Math.round(until * 1e6),
    isOneWay,
  };
}

/**
 * Returns random faults that end by a time, apart from crashes for good, and that leave node 0 in the cluster.
 *
 * @param moreOutages further kinds of outages to draw from
 */
export function randomFaults(
  nodes: number,
  end: number,
  ...moreOutages: Partial<Outage>[]
): fc.Arbitrary<Partial<FaultSettings>> {
  const some = fc.uniqueArray(fc.integer({ min: 1, max: nodes - 1 }), { minLength: 1 });
  const time = fc.integer({ min: 0, max: 500 * end }).map((ms) => ms / 1000);
  const length = time.map((seconds) => Math.max(0.001, seconds));
  const how = fc.constantFrom(
    {},
    { forgets: true },
    { isPause: true } as const,
    null,
    ...moreOutages,
  );
  const outages = fc
    .tuple(some, time, length, how)
    .map(([who, at, long, how]) => (how === null ? outage(who, at) : outage(who, at, long, how)));
  const partitions = fc
    .tuple(some, time, length, fc.boolean())
    .map(([who, from, long, isOneWay]) => cutOff(who, from, from + long, isOneWay));
  const selection = some.map((who) => ({ kind: 'nodes', nodes: who }) as const);
  const micros = length.map((seconds) => Math.round(seconds * 1e6));
  const slow = fc
    .tuple(selection, micros, micros, micros)
    .map(([who, delay, from, long]) => ({ nodes: who, delay, from, until: from + long }));
  return fc.record(
    {
      outages: fc.array(outages, { maxLength: 3 }),
      partitions: fc.array(partitions, { maxLength: 2 }),
      slow: fc.tuple(slow),
      join: fc.tuple(
        fc.record({
          nodes: selection,
          at: micros,
          over: micros,
          contact: fc.constantFrom(null, 0),
        }),
      ),
    },
    { requiredKeys: ['outages', 'partitions'] },
  );
}

/** What a node reports: the second, the node, a peer, and a belief or `accuse`. */
type Step = readonly [number, number, number, Belief | 'accuse'];

/** Returns a protocol in which nodes report what a script says. */
export function scripted(script: readonly Step[], views = 'full'): object {
  return {
    membership: { views },
    start(node: MembershipNode) {
      for (const step of script) {
        const delay = 1000 * step[0] - node.now;
        if (step[1] === node.id && delay >= 0) node.setTimer(delay, step);
      }
    },
    receive() {},
    timeout: (node: MembershipNode, [, , peer, what]: Step) =>
      what === 'accuse' ? node.accuse(peer) : node.believe(peer, what),
  };
}
