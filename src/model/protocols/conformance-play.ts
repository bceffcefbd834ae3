import { deriveKey, sequence } from '../../base/random/index.ts';
import type { Aggregate, Participant, Protocol } from './protocol.ts';

/** How some nodes, which all know each other, use a protocol. */
export interface ProtocolCase {
  /** Describes the case. */
  readonly name: string;
  readonly aggregate: Aggregate;
  readonly start: readonly number[];
  /** Whether all nodes of a round speak before any node hears. */
  readonly isSynchronous: boolean;
  /** Number of partners per turn. */
  readonly fanOut: number;
  /** Whether nodes sometimes stay silent, as those that have lost interest do. */
  readonly isQuiet: boolean;
}

/** What differs between two plays of a case, whose outcomes must be the same. */
export interface Variant {
  /** The content of arrays that a protocol must overwrite or ignore. */
  readonly filler: number;
  /** Whether the nodes of a synchronous round speak in reverse order, as it may be on several hosts. */
  readonly isReversed: boolean;
}

/** The outcome of a case. */
interface CaseOutcome {
  readonly values: Float64Array;
  /** Number of exchanges in synchronous rounds that were news. */
  readonly useful: number;
  /** What breaks a rule, and what is expected; the first problem of each rule. */
  readonly problems: ReadonlyMap<CallRule, string>;
}

/** Enough rounds for protocols that need several messages for each change. */
const ROUNDS = 40;
/** Share of the start values by which rounding can change a mean. */
const ROUNDING = 1e-9;
/** How often a node is silent, if nodes sometimes are. */
const SILENCE = 0.25;

/** An exchange. A message is null if the node says nothing. */
interface Exchange {
  readonly initiating: Side;
  readonly answering: Side;
  readonly request: Float64Array | null;
  readonly reply: Float64Array | null;
}

/** Plays a case. The same case always has the same partners. */
export function playCase(
  protocol: Protocol,
  testCase: ProtocolCase,
  { filler, isReversed }: Variant,
): CaseOutcome {
  const { aggregate, start, isSynchronous, fanOut, isQuiet } = testCase;
  const { speakers } = protocol;
  const problems = new Map<CallRule, string>();
  const report: Report = (rule, problem) => {
    if (!problems.has(rule)) problems.set(rule, problem);
  };
  const nodes = createCheckedNodes(protocol, testCase, filler, report);
  const { values } = nodes;
  const random = sequence(deriveKey([1]));
  let useful = 0;
  const noise = aggregate === 'mean' ? ROUNDING * Math.max(...start) : 0;

  function partnersOf(node: number): number[] {
    const partners = new Set<number>();
    while (partners.size < fanOut) {
      partners.add((node + 1 + Math.floor(random() * (start.length - 1))) % start.length);
    }
    return [...partners];
  }

  function say(side: Side): Float64Array | null {
    const speaks = speakers === 'both' || (speakers === 'initiator') === side.isInitiator;
    return speaks && !(isQuiet && random() < SILENCE) ? nodes.say(side) : null;
  }

  function speak(node: number, other: number): Exchange {
    const initiating = { node, other, isInitiator: true };
    const answering = { node: other, other: node, isInitiator: false };
    return { initiating, answering, request: say(initiating), reply: say(answering) };
  }

  function isNews({ initiating, answering, request, reply }: Exchange): boolean {
    const isRequestNews = request !== null && nodes.isNews(answering, request);
    return (reply !== null && nodes.isNews(initiating, reply)) || isRequestNews;
  }

  function hear({ initiating, answering, request, reply }: Exchange, exchanges: number): boolean {
    const before = [values[initiating.node], values[answering.node]];
    if (request !== null) nodes.hear(answering, request, reply, exchanges);
    if (reply !== null) nodes.hear(initiating, reply, request, exchanges);
    const after = [values[initiating.node], values[answering.node]];
    return after.some((value, index) => Math.abs(value - before[index]) > noise);
  }

  function playInTurn(node: number, round: number): void {
    for (const partner of partnersOf(node)) {
      const exchange = speak(node, partner);
      const expected = isNews(exchange);
      const changes = hear(exchange, 0);
      // Rounding hides small differences from a mean, but not those between start values.
      const isClear = aggregate !== 'mean' || round === 1;
      if (changes && !expected) {
        report('news', 'hear changes value, but isNews returns false for the same message');
      } else if (!changes && expected && isClear) {
        report('news', 'isNews returns true, but hear does not change value');
      }
    }
  }

  function playAtOnce(): void {
    const pairs = start.flatMap((_, node) => partnersOf(node).map((partner) => [node, partner]));
    const speaking = isReversed ? pairs.toReversed() : pairs;
    const spoken = speaking.map(([node, partner]) => {
      const exchange = speak(node, partner);
      if (isNews(exchange)) useful++;
      return exchange;
    });
    const contactsOf = (node: number) => pairs.filter((pair) => pair.includes(node)).length;
    for (const exchange of isReversed ? spoken.reverse() : spoken) {
      const { node, other } = exchange.initiating;
      hear(exchange, Math.max(contactsOf(node), contactsOf(other)));
    }
  }

  try {
    for (const node of start.keys()) nodes.begin(node);
    for (let round = 1; round <= ROUNDS; round++) {
      if (isSynchronous) playAtOnce();
      else for (const node of start.keys()) playInTurn(node, round);
    }
  } catch (thrown) {
    report('runs', `it throws "${thrown}"; it must accept every message of another node`);
  }
  return { values, useful, problems };
}

/** The rules that the calls of a protocol can break. */
export type CallRule =
  | 'runs'
  | 'messages complete'
  | 'numbers finite'
  | 'input unchanged'
  | 'news'
  | 'synchronous rounds';

/** Is called with each problem. */
type Report = (rule: CallRule, problem: string) => void;

/** A node in an exchange, by the indices of both nodes. */
interface Side {
  readonly node: number;
  readonly other: number;
  readonly isInitiator: boolean;
}

/** Nodes that use a protocol, and report what it does wrong. */
interface CheckedNodes {
  readonly values: Float64Array;
  begin(node: number): void;
  /** Returns what a node says. */
  say(side: Side): Float64Array;
  /** Makes a node hear a message; `said` is null if the node itself said nothing. */
  hear(side: Side, message: Float64Array, said: Float64Array | null, exchanges: number): void;
  isNews(side: Side, message: Float64Array): boolean;
}

type Method = 'begin' | 'say' | 'hear' | 'isNews';
type Parts = Pick<Participant, 'kept' | 'keptForNeighbor' | 'said'> & {
  readonly message: Float64Array;
};

/** The arrays that each method must not change. */
const FIXED: Readonly<Record<Method, readonly (keyof Parts)[]>> = {
  begin: ['keptForNeighbor'],
  say: [],
  hear: ['message', 'said'],
  isNews: ['message', 'kept', 'keptForNeighbor'],
};

/**
 * Creates nodes that all know each other.
 *
 * @param filler the content of arrays that a protocol must overwrite or ignore
 */
function createCheckedNodes(
  protocol: Protocol,
  { aggregate, start }: { readonly aggregate: Aggregate; readonly start: readonly number[] },
  filler: number,
  report: Report,
): CheckedNodes {
  const { numbers } = protocol;
  const values = Float64Array.from(start);
  const kept = start.map(() => new Float64Array(numbers.node));
  const forNeighbors = start.map(() => start.map(() => new Float64Array(numbers.neighbor)));
  const createFilled = () => new Float64Array(numbers.message).fill(filler);
  const unsaid = createFilled();

  function call(
    method: Method,
    { node, other, isInitiator }: Side,
    message: Float64Array,
    said: Float64Array = unsaid,
    exchanges = 0,
  ): unknown {
    const parts: Parts = {
      ...{ kept: kept[node], keptForNeighbor: forNeighbors[node][other], said, message },
    };
    const before = FIXED[method].map((part) => parts[part].slice());
    const participant: Participant = Object.freeze({
      ...{ aggregate, isInitiator, exchanges, said },
      ...{ kept: parts.kept, keptForNeighbor: parts.keptForNeighbor },
      get value() {
        return values[node];
      },
      set value(value) {
        if (method !== 'hear') {
          report('input unchanged', `${method} changes value; only hear may change it`);
        }
        values[node] = value;
      },
    });
    const result = protocol[method]?.(participant, message);
    for (const [index, part] of FIXED[method].entries()) {
      if (isSame(before[index], parts[part])) continue;
      report('input unchanged', `${method} changes ${part}; it must only read it`);
    }
    return result;
  }

  function refuseInfinite(array: Float64Array, describe: (index: number) => string): void {
    const index = array.findIndex((value) => !Number.isFinite(value));
    if (index >= 0) report('numbers finite', `${describe(index)}; it must be a finite number`);
  }

  return {
    values,
    begin(node) {
      const other = (node + 1) % start.length;
      call('begin', { node, other, isInitiator: true }, unsaid);
    },
    say(side) {
      const message = createFilled();
      call('say', side, message);
      const missing = message.indexOf(filler);
      if (missing >= 0) {
        report(
          'messages complete',
          `say does not write message[${missing}]; it must write all ${numbers.message} numbers`,
        );
      }
      refuseInfinite(message, (index) => `say writes ${message[index]} to message[${index}]`);
      return message;
    },
    hear(side, message, said, exchanges) {
      call('hear', side, message, said ?? unsaid, exchanges);
      refuseInfinite(values, (index) => `hear sets value to ${values[index]}`);
    },
    isNews: (side, message) => call('isNews', side, message) === true,
  };
}

function isSame(a: Float64Array, b: Float64Array): boolean {
  return a.every((value, index) => Object.is(value, b[index]));
}
