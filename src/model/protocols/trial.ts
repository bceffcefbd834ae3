import { deriveKey, sequence } from '../../base/random/index.ts';
import type { Aggregate, Protocol } from './protocol.ts';
import { createTrialNodes, type Report, type Rule, type Side } from './trial-nodes.ts';

/** How some nodes, which all know each other, use a protocol. */
export interface Trial {
  /** Describes the trial. */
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

/** What differs between two plays of a trial, whose outcomes must be the same. */
export interface Variant {
  /** The content of arrays that a protocol must overwrite or ignore. */
  readonly filler: number;
  /** Whether the nodes of a synchronous round speak in reverse order, as it may be on several hosts. */
  readonly isReversed: boolean;
}

/** The outcome of a trial. */
export interface TrialOutcome {
  readonly values: Float64Array;
  /** Number of exchanges in synchronous rounds that were news. */
  readonly useful: number;
  /** What breaks a rule, and what is expected; the first problem of each rule. */
  readonly problems: ReadonlyMap<Rule, string>;
}

/** Enough rounds for protocols that need several messages for each change. */
const ROUNDS = 40;
/** Share of the start values by which rounding can change a mean. */
const ROUNDING = 1e-9;
/** How often a node is silent, if nodes sometimes are. */
const SILENCE = 0.25;

/** An exchange. A message is null if the node says nothing. */
interface Exchange {
  readonly asking: Side;
  readonly answering: Side;
  readonly request: Float64Array | null;
  readonly reply: Float64Array | null;
}

/** Plays a trial. The same trial always has the same partners. */
export function playTrial(
  protocol: Protocol,
  trial: Trial,
  { filler, isReversed }: Variant,
): TrialOutcome {
  const { aggregate, start, isSynchronous, fanOut, isQuiet } = trial;
  const { speakers } = protocol;
  const problems = new Map<Rule, string>();
  const report: Report = (rule, problem) => {
    if (!problems.has(rule)) problems.set(rule, problem);
  };
  const nodes = createTrialNodes(protocol, trial, filler, report);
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
    const asking = { node, other, isInitiator: true };
    const answering = { node: other, other: node, isInitiator: false };
    return { asking, answering, request: say(asking), reply: say(answering) };
  }

  function isNews({ asking, answering, request, reply }: Exchange): boolean {
    const isRequestNews = request !== null && nodes.isNews(answering, request);
    return (reply !== null && nodes.isNews(asking, reply)) || isRequestNews;
  }

  function hear({ asking, answering, request, reply }: Exchange, exchanges: number): boolean {
    const before = [values[asking.node], values[answering.node]];
    if (request !== null) nodes.hear(answering, request, reply, exchanges);
    if (reply !== null) nodes.hear(asking, reply, request, exchanges);
    const after = [values[asking.node], values[answering.node]];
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
      const { node, other } = exchange.asking;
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
