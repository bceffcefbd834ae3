/** Monitors the calls to an exchange protocol while the engine runs it. */
import type { Participant, Protocol } from '../model/protocols/protocol.ts';

/** The rules that the calls of a protocol can break. */
export type CallRule = 'runs' | 'messages complete' | 'numbers finite' | 'input unchanged' | 'news';

interface Watch {
  /**
   * A sentinel value. Arrays that a protocol must overwrite or must not read are filled with it beforehand, so that
   * violations can be detected.
   */
  readonly filler: number;
  /**
   * Whether the nodes in a synchronous round send their messages in reverse order, as can happen with several hosts.
   */
  readonly isReversed: boolean;
  /** Whether the next node should skip sending its message, like a node that has lost interest in a rumor. */
  isSilent(): boolean;
  /**
   * Called after each exchange. `isNews` is whether the protocol's `isNews` returned true for either node, and `change`
   * is the larger of the two nodes' value changes.
   */
  exchanged(isNews: boolean, change: number): void;
  report(rule: CallRule, problem: string): void;
}

/** The arrays that each method must not change. */
const READ_ONLY_ARRAYS = {
  begin: ['keptForNeighbor'],
  say: [],
  hear: ['message', 'said'],
  isNews: ['message', 'kept', 'keptForNeighbor'],
} as const;

/** The key under which a guarded node has its value, and the function that takes a new one. */
const CELL = Symbol('value');

interface Cell {
  value: number;
  onChange(value: number): void;
}

/** The property `value` of all guarded nodes. With accessors of its own, each node would take far longer to create. */
const GUARDED_VALUE = {
  enumerable: true,
  get(this: { [CELL]: Cell }) {
    return this[CELL].value;
  },
  set(this: { [CELL]: Cell }, next: number) {
    this[CELL].value = +next;
    this[CELL].onChange(+next);
  },
};

/**
 * Wraps a protocol for one run, and reports the rules that the protocol breaks. The wrapper declares that both nodes
 * send a message, so that the engine calls the wrapper for both sides of every exchange.
 *
 * The wrapper stores the real messages and node states itself, and gives the engine only their indices. The wrapper can
 * therefore defer the calls to the protocol and make them in reverse order.
 */
export function watchExchanges(protocol: Protocol, watch: Watch): Protocol {
  const { summary, aggregates, supports, speakers, numbers } = protocol;
  const { filler, report } = watch;
  const blankMessage: Float64Array = new Float64Array(numbers.message).fill(filler);
  /** Each message that a node has sent (null if it was silent), and its effect on the receiver. */
  const sentMessages: { message: Float64Array | null; isNews?: boolean; change?: number }[] = [];
  const arrays: Float64Array[] = [];
  /** What the read-only arrays held before the current call. */
  const copies = {
    kept: new Float64Array(numbers.node),
    keptForNeighbor: new Float64Array(numbers.neighbor),
    said: new Float64Array(numbers.message),
    message: new Float64Array(numbers.message),
  };
  /**
   * If `watch.isReversed` is set, the `say` and `isNews` calls of a round are queued here. They are made in reverse
   * order at the round's first `hear`.
   */
  const deferred: Record<'say' | 'isNews', (() => void)[]> = { say: [], isNews: [] };

  function arrayAt(index: Float64Array, length: number): Float64Array {
    index[0] ||= arrays.push(new Float64Array(length));
    return arrays[index[0] - 1];
  }

  /**
   * Returns a function that calls a protocol method for a node. It captures the node's state, because it may run after
   * the engine has reused the `node` object.
   */
  function prepareCall(
    method: keyof typeof READ_ONLY_ARRAYS,
    node: Participant,
    message = blankMessage,
    said = blankMessage,
  ) {
    const cell: Cell = {
      value: node.value,
      onChange(value) {
        if (method === 'hear') node.value = value;
        else report('input unchanged', `${method}() changes node.value; only hear() may change it`);
      },
    };
    const kept = arrayAt(node.kept, numbers.node);
    const keptForNeighbor = arrayAt(node.keptForNeighbor, numbers.neighbor);
    const parts = { kept, keptForNeighbor, said, message };
    const fields = {
      aggregate: node.aggregate,
      kept,
      keptForNeighbor,
      said,
      isInitiator: method === 'begin' || node.isInitiator,
      exchanges: method === 'hear' ? node.exchanges : 0,
      [CELL]: cell,
    };
    const guarded = Object.defineProperty(fields, 'value', GUARDED_VALUE) as typeof fields &
      Participant;
    Object.freeze(guarded);
    return (): unknown => {
      const readOnly = READ_ONLY_ARRAYS[method];
      for (const part of readOnly) copies[part].set(parts[part]);
      const result = protocol[method]?.(guarded, message);
      const changed = readOnly.find((part) => !isSame(copies[part], parts[part]));
      if (changed)
        report(
          'input unchanged',
          `${method}() changes the array ${changed}, which is read-only in that function`,
        );
      return result;
    };
  }

  const reportInfinite = (what: string) =>
    report('numbers finite', `${what}; it must be a finite number`);

  function checkNumber(value: number, index: number): void {
    if (!Number.isFinite(value)) reportInfinite(`say writes ${value} to message[${index}]`);
    if (value !== filler) return;
    const fix = `it must write all ${numbers.message} numbers`;
    report('messages complete', `say does not write message[${index}]; ${fix}`);
  }

  function callOrDefer(method: keyof typeof deferred, call: () => unknown): void {
    if (watch.isReversed) deferred[method].push(call);
    else call();
  }

  return {
    summary,
    aggregates,
    supports,
    speakers: 'both',
    numbers: { message: 1, node: 1, neighbor: 1 },
    begin: (node) => void prepareCall('begin', node)(),
    say(node, index) {
      const speaks = speakers === 'both' || (speakers === 'initiator') === node.isInitiator;
      const message =
        speaks && !watch.isSilent() ? new Float64Array(numbers.message).fill(filler) : null;
      index[0] = sentMessages.push({ message }) - 1;
      if (message === null) return;
      const say = prepareCall('say', node, message);
      callOrDefer('say', () => {
        say();
        message.forEach(checkNumber);
      });
    },
    isNews(node, index) {
      const received = sentMessages[index[0]];
      const isNews = received.message && prepareCall('isNews', node, received.message);
      callOrDefer('isNews', () => (received.isNews = isNews?.() === true));
      // Always return false, so that the engine calls `isNews` for both nodes. If the result for the first node were
      // true, the engine might skip the second node.
      return false;
    },
    hear(node, index) {
      for (const calls of [deferred.say, deferred.isNews]) while (calls.length > 0) calls.pop()!();
      const said = sentMessages[node.said[0]];
      const received = sentMessages[index[0]];
      const before = node.value;
      received.isNews ??=
        received.message !== null && prepareCall('isNews', node, received.message)() === true;
      if (received.message !== null)
        prepareCall('hear', node, received.message, said.message ?? blankMessage)();
      if (!Number.isFinite(node.value)) reportInfinite(`hear sets value to ${node.value}`);
      received.change = Math.abs(node.value - before) || 0;
      if (said.change === undefined) return;
      watch.exchanged(said.isNews || received.isNews, Math.max(said.change, received.change));
    },
  };
}

/** Checks whether two arrays hold the same numbers. */
export function isSame(a: Float64Array, b: Float64Array): boolean {
  for (let index = 0; index < a.length; index++) if (!Object.is(a[index], b[index])) return false;
  return true;
}
