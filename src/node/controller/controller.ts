import { quoted } from '../../base/text/index.ts';
import { CallError } from '../../server/call-error.ts';
import type { HttpTransport } from '../../transport/http.ts';
import {
  adviseOnToken,
  isSealedMessage,
  type PeerMessage,
  type PlainMessage,
} from '../../transport/transport.ts';
import type { ClockParts, NodeClock } from '../clock/clock.ts';
import type { SavedState } from '../member/saved/format.ts';
import type { Entries } from '../member/store/entries.ts';
import type { GossipNode, SimulationSettings } from '../node.ts';
import type { OpenedStorage } from '../saved/storage.ts';
import type { NodeSettings } from '../settings.ts';
import { type Counters, createExchanges, type Failure } from './exchanges.ts';

/** Whether the caller has left, or its deadline has passed. */
export type IsAbandoned = () => boolean;

/**
 * Connects a node to its transport, and executes its runner's calls one at a time. Methods throw `CallError`s, which
 * are sent to the runner. A call that is abandoned while it waits is dropped, and one that has begun is finished. A node
 * with a clock refuses `gossip`, `reset` and `configure` with `failed_precondition`.
 */
export interface NodeController {
  readonly node: GossipNode;
  readonly counters: Counters;
  /** As `Exchanges.failures`, in this run. */
  readonly failures: ReadonlyMap<string, Failure>;
  /** When the node started, as a time of `Date.now()`. */
  readonly startedAt: number;
  /** Null unless the node takes its own turns. */
  readonly clock: NodeClock | null;
  /** Aborts as soon as the node begins to stop. */
  readonly stopping: AbortSignal;
  /** See `NodeState.problem`. */
  problem(): string;
  /** Returns the neighbor of the latest turn in this run. Empty unless that exchange was completed. */
  lastPartner(): string;
  /** As `Exchanges.answer`, or with a clock, as `NodeClock.answer`. It also saves the state. */
  answer(message: unknown): PeerMessage | null;
  /** Keeps an int32 if it is smaller, and returns the value afterward. Throws `unavailable` if the node is stopping. */
  offer(value: number): number;
  /** Throws `failed_precondition` if the node has no period, and for a write, `unavailable` if it is stopping. */
  openEntries(access: 'read' | 'write'): Entries;
  /**
   * Performs one exchange with a neighbor that the node picks, and returns its reply. If the neighbor is unreachable,
   * this is logged, nothing changes, and the result is null. Throws `aborted` if the neighbor may have taken part but
   * did not respond, and `unavailable` if the node is stopping.
   */
  gossip(isAbandoned?: IsAbandoned): Promise<PlainMessage | null>;
  /** Starts the next run. Throws `unavailable` if the node is stopping. */
  reset(isAbandoned?: IsAbandoned): Promise<void>;
  /** Begins a simulation. Throws `unavailable` if the node is stopping. */
  configure(settings: SimulationSettings, isAbandoned?: IsAbandoned): Promise<void>;
  readonly hasStorage: boolean;
  /** Whether the latest save has failed, or is overdue. */
  cannotSave(): boolean;
  /** Saves the current state, if the node has a storage. Resolves to false if that fails. */
  save(): Promise<boolean>;
  /**
   * Rejects further calls, stops the clock, and resolves when the current call has finished.
   *
   * @param deadline for a node with a period to hand its entries over, in milliseconds
   */
  stop(deadline: number): Promise<void>;
}

/** Maximum number of queued calls. A working runner never sends this many calls at once. */
const MAX_CALLS = 1000;

/**
 * Creates the controller of a node.
 *
 * The node finishes one exchange before it initiates the next. While it waits for a reply, it still responds to other
 * nodes; otherwise, two nodes that contact each other at the same time would deadlock. Exchanges can therefore overlap,
 * unless the runner drives one node at a time. Overlapping exchanges do not affect the final values, because the
 * minimum of several values does not depend on their order.
 */
export function createNodeController(
  node: GossipNode,
  transport: HttpTransport,
  settings: NodeSettings,
  storage: OpenedStorage | null,
  createClock?: (parts: ClockParts) => NodeClock,
): NodeController {
  const { log, nameOption } = settings;
  const stopping = new AbortController();
  const exchanges = createExchanges(node, transport, settings);
  const clock = createClock?.({ node, exchanges, transport, storage, save }) ?? null;
  // A clock knows which neighbors fail now. It has no run that an earlier failure could spoil.
  let problem = clock === null ? (storage?.restored?.problem ?? '') : '';
  let lastPartner = '';
  let calls = 0;
  let last: Promise<unknown> = Promise.resolve();
  const saver = storage?.connect(readState, node.value, clock?.store);

  function readState(): SavedState {
    return {
      node: node.snapshot(),
      problem: node.failure() || problem,
      entries: clock?.store.snapshot() ?? storage?.entries,
    };
  }

  function save(): Promise<boolean> {
    return saver?.save() ?? Promise.resolve(true);
  }

  function describeSilence(partner: string, reason: string): string {
    return `${node.name} got no answer from ${partner}: ${reason}`;
  }

  function findProblem(): string {
    const failure = clock && [...exchanges.failures].at(-1);
    return node.failure() || (failure ? describeSilence(failure[0], failure[1].reason) : problem);
  }

  function throwIfStopping(): void {
    if (stopping.signal.aborted) throw new CallError('the node is stopping', 'Unavailable');
  }

  function enqueue<T>(call: () => Promise<T> | T, isAbandoned?: IsAbandoned): Promise<T> {
    throwIfStopping();
    if (clock !== null) {
      throw new CallError(
        `${node.name} takes its own turns: give it news with OfferValue, or start it without ${nameOption('period')} to let a runner drive it`,
        'FailedPrecondition',
      );
    }
    if (calls === MAX_CALLS) {
      throw new CallError(`${calls} calls are already waiting`, 'ResourceExhausted');
    }
    calls++;
    const done = last
      .then(() => {
        throwIfStopping();
        if (isAbandoned?.())
          throw new CallError('the call was dropped before it began', 'DeadlineExceeded');
        return call();
      })
      .finally(() => calls--);
    last = done.catch(() => {});
    return done;
  }

  async function exchange(): Promise<PlainMessage | null> {
    const partner = node.pick();
    lastPartner = '';
    const reply = await exchanges.exchangeWith(partner);
    if (reply.kind === 'reply') {
      const { name } = reply.message;
      lastPartner = partner;
      if (name !== partner)
        problem = `${node.name} called ${partner}, but ${quoted(name)} answered: check the address of ${partner} in ${nameOption('neighbors')}`;
      return reply.message;
    }
    const { kind, reason } = reply;
    problem = describeSilence(partner, reason);
    log(kind === 'lost' ? 'an exchange was lost' : 'a neighbor is unreachable', {
      partner,
      reason,
    });
    if (kind === 'lost') {
      throw new CallError(
        `the exchange of ${node.name} with ${partner} was lost, ${reason}: it is unknown whether ${partner} took part, so repeat the run`,
        'Aborted',
      );
    }
    return null;
  }

  async function beginRun(begin: () => void, isAbandoned?: IsAbandoned): Promise<void> {
    await enqueue(() => {
      problem = '';
      lastPartner = '';
      exchanges.failures.clear();
      begin();
    }, isAbandoned);
  }

  return {
    node,
    counters: exchanges.counters,
    failures: exchanges.failures,
    // Its value has not changed yet.
    startedAt: node.changedAt(),
    clock,
    save,
    hasStorage: saver !== undefined,
    cannotSave: () => saver?.isFailing() ?? false,
    stopping: stopping.signal,
    problem: findProblem,
    lastPartner: () => clock?.lastPartner() ?? lastPartner,
    answer(message) {
      const reply = (clock ?? exchanges).answer(message);
      // Transports expect the reply at once. Only a response over HTTP waits for the storage.
      if (reply !== null) void save();
      // The built-in transports log a refusal themselves.
      else if (settings.transport && (clock !== null || isSealedMessage(message)))
        log(`refused a message: ${adviseOnToken(nameOption)}`);
      return reply;
    },
    offer(value) {
      throwIfStopping();
      // As an exchange with a stranger, it shows in the history, so a runner rejects the run that it changed.
      if (value < node.value()) node.meet('', value);
      return node.value();
    },
    openEntries(access) {
      if (access === 'write') throwIfStopping();
      if (clock !== null) return clock.entries;
      throw new CallError(
        `only a node that takes its own turns has entries: start ${node.name} with ${nameOption('period')}`,
        'FailedPrecondition',
      );
    },
    gossip: async (isAbandoned) => enqueue(exchange, isAbandoned),
    reset: (isAbandoned) => beginRun(() => node.reset(), isAbandoned),
    configure: (settings, isAbandoned) => beginRun(() => node.configure(settings), isAbandoned),
    async stop(deadline) {
      stopping.abort();
      await clock?.stop(deadline);
      await last;
    },
  };
}
