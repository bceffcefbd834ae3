import type { HostConfiguration } from '../../model/configuration.ts';
import type { Message } from '../../model/node/message.ts';
import { computeRunStart } from '../../model/node/progress.ts';
import type { Link, ShardRound } from '../rounds/shards/shard.ts';
import { createShards, type Shards } from '../rounds/shards/shards.ts';

/**
 * Creates `count` hosts that share the nodes. They communicate through a mailbox that delivers messages in random
 * order.
 */
export function createHosts(configuration: HostConfiguration, count: number, draw: () => number) {
  const { nodeCount } = configuration.graph;
  const mailbox: (() => void)[] = [];
  const cut = (index: number) => Math.floor((index * nodeCount) / count);
  const hosts: Shards[] = Array.from({ length: count }, (_, index) => {
    const link: Link = {
      exchange(meeting, request, onReply) {
        const partner = hosts.find((host) => host.shardOf(meeting.partner) !== undefined)!;
        const reply = (other: Message) => void mailbox.push(() => onReply(other));
        mailbox.push(() => partner.shardOf(meeting.partner)!.receive(meeting, request, reply));
      },
      announce(meeting, isAsked, onAnnounced) {
        const isInformed = (host: Shards) => isAsked && host.shardOf(meeting.partner) !== undefined;
        const others = hosts.filter((host, other) => other !== index && !isInformed(host));
        let left = others.length;
        if (left === 0) mailbox.push(onAnnounced);
        for (const other of others) {
          mailbox.push(() => {
            other.receivePick(meeting);
            if (--left === 0) mailbox.push(onAnnounced);
          });
        }
      },
    };
    const ranges = [{ first: cut(index), end: cut(index + 1) }];
    return createShards({ ...configuration, ranges }, link);
  });
  return {
    /** Returns the last exchange that a node initiated. */
    initiated: (node: number) =>
      hosts
        .map((host) => host.shardOf(node))
        .find((shard) => shard !== undefined)!
        .inspect(node).initiated,
    reset(repetition: number): void {
      const { values } = computeRunStart(configuration, repetition);
      for (const host of hosts) host.reset(repetition, values);
    },
    /** The results of each host by round. */
    async runRounds(from: number, to: number): Promise<ShardRound[][]> {
      let simulated: ShardRound[][] | null = null;
      Promise.all(hosts.map((host) => host.runRounds(from, to))).then((rounds) => {
        simulated = rounds.flat();
      });
      while (mailbox.length > 0) mailbox.splice(Math.floor(draw() * mailbox.length), 1)[0]();
      await new Promise((resolve) => setImmediate(resolve));
      if (simulated === null)
        throw new Error('no message is left, and the rounds are not complete');
      const parts: ShardRound[][] = simulated;
      return Array.from({ length: to - from + 1 }, (_, i) => parts.map((rounds) => rounds[i]));
    },
  };
}
