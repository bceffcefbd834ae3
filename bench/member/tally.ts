import type { EmbeddedNode } from '../../src/node/options.ts';
import type { Status } from './cluster.ts';

/** Keeps the `Status` of a group of Gossip's members. */
export interface Tally {
  /** The option of that name. */
  onEntry(key: string): void;
  follow(node: EmbeddedNode): Promise<void>;
  describe(prefix: string): Status;
}

export function createTally(size: number, now: () => number): Tally {
  const arrivals = new Map<string, { members: number; last: number }>();
  const views: Set<string>[] = [];
  const started = now();
  let changed = started;
  return {
    onEntry(key) {
      arrivals.set(key, { members: (arrivals.get(key)?.members ?? 0) + 1, last: now() });
    },
    async follow(node) {
      const present = new Set<string>();
      views.push(present);
      for await (const { name, status } of node.watchMembers()) {
        const before = present.size;
        if (status === 'alive' || status === 'suspect') present.add(name);
        else present.delete(name);
        if (present.size !== before) changed = now();
      }
    },
    describe(prefix) {
      const sizes = views.map((view) => view.size);
      const known = Math.min(...sizes);
      const most = Math.max(...sizes);
      const status = { started, known, most, changed, keys: 0, last: 0 };
      for (const [key, { members, last }] of arrivals) {
        if (members < size || !key.startsWith(prefix)) continue;
        status.keys++;
        status.last = Math.max(status.last, last);
      }
      return status;
    },
  };
}
