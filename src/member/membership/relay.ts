/** Passes writes down the tree of the ring. Each branch has one open hand-over, and the writes that add up go together. */
import type { Write } from '../../base/gen/gossip/v1/note_pb.ts';
import { CALL_MS, createPace } from '../pace.ts';
import type { Parts } from '../parts.ts';
import { isEntry, type Slot } from '../store/write.ts';
import { type Backlog, createBacklog } from './backlog.ts';
import { type Branch, DEPTH, type Ring, type RingMember } from './ring.ts';

/** For so long, a delegate that was slow is tried last. */
const AVOID_MS = 10_000;
/** What a wave with entries takes of the pace, however many calls it has: up to 66 writes a second do not wait. */
const WAVE_MS = 15;
/** The most that it takes if answers are slow. */
const MAX_WAVE_MS = 1500;

interface Queue {
  branch: Branch;
  readonly backlog: Backlog;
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

export function createRelay(
  { store, calls, neighbors, traffic, broadcasts, stopping }: Parts,
  ring: Ring,
): Relay {
  const queues = new Map<string, Queue>();
  /** The writes that are in no queue yet, by depth. */
  const pending = new Map<number, Slot[]>();
  const avoidedUntil = new WeakMap<RingMember, number>();
  const schedule = createPace(flush, broadcasts, stopping, charge);

  /**
   * Each member gets one call from a wave. So in a storm, the writers share the rate, as RTP's senders share that of their
   * reports (RFC 3550, 6.2), and they slow down further if the answers do.
   */
  function charge(count: number): number {
    const writers = traffic.countWriters();
    if (writers === 0 || count === 0) return count * CALL_MS;
    if (!traffic.isStorm()) return count * Math.min(CALL_MS, WAVE_MS / neighbors.peers.size);
    const patience = Math.min(calls.patience(ring.members[ring.rank()]), MAX_WAVE_MS);
    return Math.max(Math.min(count, writers) * CALL_MS, patience);
  }

  function enqueue(branch: Branch, slots: readonly Slot[]): void {
    const queue = queues.get(branch.id) ?? { branch, backlog: createBacklog(), isBusy: false };
    queue.branch = branch;
    queues.set(branch.id, queue);
    queue.backlog.add(slots);
  }

  function distribute(): void {
    for (const [depth, slots] of pending)
      for (const branch of ring.divide(depth)) enqueue(branch, slots);
    pending.clear();
  }

  function flush(): number {
    distribute();
    const idle = [...queues.values()].filter(({ isBusy }) => !isBusy);
    for (const queue of idle) void drain(queue);
    return idle.length;
  }

  /** The further pages of a backlog do not wait for the pace. */
  async function drain(queue: Queue): Promise<void> {
    const { backlog } = queue;
    queue.isBusy = true;
    for (let hasMore = true; hasMore; ) {
      const page = backlog.takePage();
      hasMore = !backlog.isEmpty();
      if (page.length === 0 || (await handOver(queue.branch, page))) continue;
      if (queue.branch.depth === DEPTH.cluster) pass(page, DEPTH.cluster);
      else if (hasMore) backlog.clear();
      break;
    }
    queue.isBusy = false;
    if (backlog.isEmpty()) queues.delete(queue.branch.id);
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

  function findSlot({ key, origin, seq }: Write): Slot | undefined {
    const slot = store.slots.get(key);
    return slot?.write.origin === origin && slot.write.seq === seq ? slot : undefined;
  }

  function pass(writes: readonly Write[], depth: number): void {
    if (depth === DEPTH.none) return;
    traffic.add(writes);
    if (depth < DEPTH.member) for (const write of writes) passSlot(findSlot(write), depth);
  }

  function passSlot(slot: Slot | undefined, depth: number): void {
    // Both a slow delegate and its stand-in may bring it.
    if (slot === undefined || (slot.passedDepth || Infinity) <= depth) return;
    slot.passedDepth = depth;
    if (!pending.has(depth)) pending.set(depth, []);
    pending.get(depth)!.push(slot);
    schedule();
  }

  return {
    pass,
    publish(write, sponsor) {
      const slot = findSlot(write);
      if (slot === undefined) return;
      traffic.add([write]);
      const substitute = sponsor && { id: '', depth: DEPTH.cluster, delegates: [sponsor] };
      const root = !isEntry(slot) && !stopping.aborted && (ring.findRoot() ?? substitute);
      if (!root) return passSlot(slot, DEPTH.cluster);
      enqueue(root, [slot]);
      schedule();
    },
    finish(signal) {
      distribute();
      for (const { branch, backlog } of queues.values()) {
        if (!backlog.isEmpty()) void handOver(branch, backlog.takePage(), signal);
      }
    },
  };
}
