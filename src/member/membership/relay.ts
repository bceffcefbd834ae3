/** Passes writes down the tree of the ring. Each branch has one open hand-over, and the writes that add up go together. */
import type { Write } from '../../base/gen/gossip/v1/note_pb.ts';
import { BROADCAST_BYTES, createPace } from '../pace.ts';
import type { Parts } from '../parts.ts';
import { measureSent, toSent } from '../store/write.ts';
import { findSubject } from './record.ts';
import { type Branch, DEPTH, type Ring, type RingMember } from './ring.ts';

/** For so long, a delegate that was slow is tried last. */
const AVOID_MS = 10_000;

interface Queue {
  branch: Branch;
  readonly writes: Map<string, Write>;
  isBusy: boolean;
}

export interface Relay {
  /** Takes writes to the members of this node's arc of a depth. It leaves out those that have lost here. */
  pass(writes: readonly Write[], depth: number): void;
  /**
   * Takes a write of this node to all members. Records go through the root of a crowded zone, so that those which many
   * members write at the same time travel together.
   *
   * @param sponsor serves as the root of a zone that has none
   */
  publish(write: Write, sponsor?: RingMember): void;
  /** Sends a page of what waits to each branch, without regard to the pace or to open calls. */
  finish(signal: AbortSignal): void;
}

export function createRelay({ store, calls, broadcasts, stopping }: Parts, ring: Ring): Relay {
  const queues = new Map<string, Queue>();
  /** The writes that are in no queue yet, by depth. */
  const pending = new Map<number, Write[]>();
  /** The widest arc for which each write has been passed on. Both a slow delegate and its stand-in may bring it. */
  const passed = new WeakMap<Write, number>();
  const avoidedUntil = new WeakMap<RingMember, number>();
  const schedule = createPace(flush, broadcasts, stopping);

  function enqueue(branch: Branch, writes: readonly Write[]): void {
    const queue = queues.get(branch.id) ?? { branch, writes: new Map(), isBusy: false };
    queue.branch = branch;
    queues.set(branch.id, queue);
    for (const write of writes) queue.writes.set(write.key, write);
    // Keys may come and go faster than a branch takes them.
    if (queue.writes.size <= 2 * store.slots.size) return;
    for (const key of queue.writes.keys()) if (!store.slots.has(key)) queue.writes.delete(key);
  }

  function distribute(): void {
    for (const [depth, writes] of pending)
      for (const branch of ring.divide(depth)) enqueue(branch, writes);
    pending.clear();
  }

  function flush(): number {
    distribute();
    const idle = [...queues.values()].filter(({ isBusy }) => !isBusy);
    for (const queue of idle) void drain(queue);
    return idle.length;
  }

  function takePage({ writes }: Queue): Write[] {
    const page: Write[] = [];
    let bytes = 0;
    for (const [key, write] of writes) {
      const slot = store.slots.get(key);
      // A write that has replaced it travels on its own.
      if (slot?.write === write) {
        bytes += measureSent(slot);
        if (bytes > BROADCAST_BYTES && page.length > 0) break;
        page.push(toSent(slot));
      }
      writes.delete(key);
    }
    return page;
  }

  /** The further pages of a backlog do not wait for the pace. */
  async function drain(queue: Queue): Promise<void> {
    queue.isBusy = true;
    for (let hasMore = true; hasMore; ) {
      const page = takePage(queue);
      hasMore = queue.writes.size > 0;
      if (page.length === 0 || (await handOver(queue.branch, page))) continue;
      if (queue.branch.depth === DEPTH.cluster) pass(page, DEPTH.cluster);
      else if (hasMore) queue.writes.clear();
      break;
    }
    queue.isBusy = false;
    if (queue.writes.size === 0) queues.delete(queue.branch.id);
    else schedule();
  }

  /** Calls one delegate after another, each as soon as the one before has failed or is slow, until one takes over. */
  async function handOver(
    { depth, delegates }: Branch,
    writes: Write[],
    signal?: AbortSignal,
  ): Promise<boolean> {
    const isAvoided = (member: RingMember) =>
      Number((avoidedUntil.get(member) ?? 0) > performance.now());
    const taken = Promise.withResolvers<true>();
    const open: Promise<false>[] = [];

    async function call(member: RingMember): Promise<false> {
      const outcome = await calls.tell(member, { writes, depth }, signal);
      if (outcome.kind !== 'reply' || outcome.message.note.leaving) return false;
      avoidedUntil.delete(member);
      taken.resolve(true);
      return false;
    }

    for (const member of delegates.toSorted((a, b) => isAvoided(a) - isAvoided(b))) {
      const slow = Promise.withResolvers<false>();
      // Each wait is longer, so that an overloaded cluster does not get each write many times.
      const timer = setTimeout(
        () => slow.resolve(false),
        calls.patience(member) * (open.length + 1),
      );
      open.push(call(member));
      const isTaken = await Promise.race([taken.promise, open.at(-1), slow.promise]);
      clearTimeout(timer);
      if (isTaken) return true;
      avoidedUntil.set(member, performance.now() + AVOID_MS);
    }
    return Promise.race([taken.promise, Promise.all(open).then(() => false)]);
  }

  function pass(writes: readonly Write[], depth: number): void {
    if (depth === DEPTH.none || depth >= DEPTH.member) return;
    for (const { key, origin, seq } of writes) {
      const kept = store.slots.get(key)?.write;
      if (kept?.origin !== origin || kept.seq !== seq || (passed.get(kept) ?? Infinity) <= depth)
        continue;
      passed.set(kept, depth);
      if (!pending.has(depth)) pending.set(depth, []);
      pending.get(depth)!.push(kept);
      schedule();
    }
  }

  return {
    pass,
    publish(write, sponsor) {
      const substitute = sponsor && { id: '', depth: DEPTH.cluster, delegates: [sponsor] };
      const root = findSubject(write) && !stopping.aborted && (ring.findRoot() ?? substitute);
      if (!root) return pass([write], DEPTH.cluster);
      enqueue(root, [write]);
      schedule();
    },
    finish(signal) {
      distribute();
      for (const queue of queues.values()) {
        if (queue.writes.size > 0) void handOver(queue.branch, takePage(queue), signal);
      }
    },
  };
}
