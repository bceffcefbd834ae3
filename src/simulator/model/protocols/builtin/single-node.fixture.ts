import { deriveKey, sequence } from '../../../../base/random/index.ts';
import { presetValues } from '../timed-parameters.ts';
import type {
  Belief,
  Item,
  MembershipNode,
  MembershipProtocol,
  TimedProtocol,
  TimedValues,
} from '../timed-protocol.ts';

/** A message that the node sent. */
export interface Sent<Message = unknown> {
  readonly time: number;
  readonly to: number;
  readonly kind: string;
  readonly message: Message;
  readonly bytes: number;
  readonly via: 'stream' | 'urgent' | 'dial' | 'datagram';
}

/** The environment of the node, whose id is 0. */
export interface NodeOptions<Message = unknown> {
  readonly neighbors?: readonly number[];
  /** The peers that the node dialed. Default: all. */
  readonly outbound?: readonly number[];
  readonly contact?: number;
  /** The current address of each node. Default: 0. */
  readonly addresses?: Readonly<Record<number, number>>;
  /** Overrides of the defaults. They do not pass through `settle`. */
  readonly parameters?: TimedValues;
  /** Default: 200. */
  readonly itemBytes?: number;
  /** What `random` returns during `start`, which fixes the phase of periodic timers. Default: 0.5. */
  readonly phase?: number;
  /** The number of messages on the stream to each peer. Default: 0. */
  readonly backlog?: Readonly<Record<number, number>>;
  /** Returns a peer's reply, if any. It arrives without latency while the clock advances. */
  readonly reply?: (sent: Sent<Message>) => Message | undefined;
}

/** Starts node 0 at time 0, with a fixed seed. */
export function startNode<State, Message, Timer, Values>(
  protocol: Omit<MembershipProtocol<State, Message, Timer, Values>, 'membership'>,
  options: NodeOptions<NoInfer<Message>> = {},
) {
  const { neighbors = [], phase = 0.5 } = options;
  const random = sequence(deriveKey([1]));
  const items = new Set<Item>();
  const beliefs = new Map<number, Belief>(neighbors.map((peer) => [peer, 'alive']));
  const events: { readonly micros: number; run(): void }[] = [];
  const outbox: Sent<Message>[] = [];
  let micros = 0;
  let state: State;

  function schedule(delay: number, run: () => void): void {
    events.push({ micros: micros + Math.round(delay * 1000), run });
    events.sort((a, b) => a.micros - b.micros);
  }

  const sendVia = (via: Sent['via']) => (to: number, message: Message, bytes: number) => {
    const kind = (message as { kind?: string }).kind ?? protocol.kinds![0];
    const sent = { time: node.now, to, kind, message, bytes, via };
    outbox.push(sent);
    const reply = options.reply?.(sent);
    if (reply !== undefined) schedule(0, () => protocol.receive(node, to, reply));
  };

  const defaults = presetValues(protocol as unknown as TimedProtocol);
  const node: MembershipNode<State, Message, Timer, Values> = {
    id: 0,
    get now() {
      return micros / 1000;
    },
    get state() {
      return state;
    },
    parameters: { ...defaults, ...options.parameters } as Values,
    itemBytes: options.itemBytes ?? 200,
    nodeCount: 256,
    streamTimeout: 10_000,
    warmUp: 0,
    neighbors: () => [...neighbors],
    hasDialed: (peer) => options.outbound?.includes(peer) ?? true,
    addressOf: (peer) => options.addresses?.[peer] ?? 0,
    contact: () => options.contact,
    backlog: (peer) => options.backlog?.[peer] ?? 0,
    random,
    sample: (entries, count) =>
      Array.from(entries, (entry) => ({ entry, rank: random() }))
        .sort((a, b) => a.rank - b.rank)
        .slice(0, Math.max(0, count))
        .map(({ entry }) => entry),
    send: sendVia('stream'),
    sendUrgent: sendVia('urgent'),
    dial: sendVia('dial'),
    sendDatagram: sendVia('datagram'),
    setTimer: (delay, timer) => schedule(delay, () => protocol.timeout!(node, timer)),
    has: (item) => items.has(item),
    deliver(item) {
      const isNew = !items.has(item);
      items.add(item);
      return isNew;
    },
    merge: (item) => void items.add(item),
    believe: (peer, belief) => beliefs.set(peer, belief),
    beliefOf: (peer) => beliefs.get(peer) ?? 'unknown',
    topology: () => [],
    pick: () => undefined,
    accuse() {},
    count() {},
    log() {},
  };
  state = protocol.start!({ ...node, state: undefined, random: () => phase });

  return {
    /** Whether the node has published or delivered an item. */
    has: node.has,
    /** The belief about a peer that the node last reported. */
    beliefOf: node.beliefOf,
    publish(item: Item) {
      items.add(item);
      protocol.publish!(node, item);
      return outbox.splice(0);
    },
    receive(from: number, message: Message) {
      protocol.receive(node, from, message);
      return outbox.splice(0);
    },
    unreachable(peer: number) {
      protocol.unreachable!(node, peer);
      return outbox.splice(0);
    },
    reachable(peer: number) {
      protocol.reachable!(node, peer);
      return outbox.splice(0);
    },
    leave() {
      protocol.leave!(node);
      return outbox.splice(0);
    },
    /** Advances the clock, and fires the timers that are due up to and including the new time. */
    advance(duration: number) {
      const end = micros + Math.round(duration * 1000);
      while (events.length > 0 && events[0].micros <= end) {
        const event = events.shift()!;
        micros = event.micros;
        event.run();
      }
      micros = end;
      return outbox.splice(0);
    },
  };
}

/** Returns the ids from `first` to `last`, inclusive. */
export const range = (first: number, last: number): number[] =>
  Array.from({ length: last - first + 1 }, (_, index) => first + index);

/** Returns the messages of one kind. */
export const ofKind = <Message>(kind: string, sent: readonly Sent<Message>[]): Sent<Message>[] =>
  sent.filter((entry) => entry.kind === kind);

/** Returns the recipient of each message of one kind, in ascending order. */
export const recipients = (kind: string, sent: readonly Sent[]): number[] =>
  ofKind(kind, sent)
    .map(({ to }) => to)
    .sort((a, b) => a - b);

/** Returns when each message of one kind was sent, rounded to milliseconds. */
export const times = (kind: string, sent: readonly Sent[]): number[] =>
  ofKind(kind, sent).map(({ time }) => Math.round(time));

/** Returns each message with its recipient, in the order in which they were sent. */
export const messages = <Message>(sent: readonly Sent<Message>[]): [number, Message][] =>
  sent.map(({ to, message }) => [to, message]);
