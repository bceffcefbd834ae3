/**
 * Explains a violation with a few events of its run. Gossip cannot know what a message means, so it keeps the faults, what
 * happened to the item or the belief, and one example of each kind of message on each link between two such events.
 */
import { GossipError } from '../../base/errors/index.ts';
import type {
  FaultEvent,
  MessageEvent,
  NodeEvent,
  TraceEvent,
} from '../../engine/events/tracing/trace.ts';
import type { CheckedRun } from '../../simulation/checks/check-run.ts';
import type { Violation } from '../../simulation/checks/properties.ts';
import { executeTimedRun } from '../../simulation/run/executors/execute-run.ts';
import { HANDLER_LIMIT_MS } from '../../simulation/run/executors/watchdog.ts';
import { describeContent } from './content.ts';

/** A message that stands for all that have the same sender, receiver, content and fate. */
export interface Repeated extends Omit<MessageEvent, 'message'> {
  readonly content: string;
  count: number;
  /** When the last of them was sent. */
  lastSent: number;
}

/** The events that matter for a violation. Times are in milliseconds since the end of the warm-up. */
export interface Explanation {
  readonly violation: Violation;
  /** The nodes that the events are about, in ascending order. */
  readonly nodes: readonly number[];
  nameOf(node: number): string;
  readonly faults: readonly FaultEvent[];
  readonly events: readonly NodeEvent[];
  readonly messages: readonly Repeated[];
  /** How many messages of the run are not among `messages`. */
  readonly omitted: number;
  /** When the last message of the run was sent; null if there was none. */
  readonly lastSent: number | null;
  /** When the run ended or failed. */
  readonly end: number;
}

const MAX = { nodes: 6, faults: 8, events: 14, messages: 20 } as const;
/** Limits the memory for a large run: the events and the distinct messages that are kept to choose from. */
const MAX_KEPT = 20_000;

/**
 * Simulates a run again, and explains each of these violations.
 *
 * @throws the signal's reason if it aborts
 */
export async function explain(
  run: Omit<CheckedRun, 'property' | 'scenario'>,
  violations: readonly Violation[],
  signal?: AbortSignal,
): Promise<Explanation[]> {
  const collectors = violations.map((violation) =>
    createCollector(violation, run.host.graph.nodeCount),
  );
  const onEvent = (event: TraceEvent) => {
    for (const { add } of collectors) add(event);
  };
  await executeTimedRun(run.host, run.repetition, {
    signal,
    onEvent,
    handlerLimit: HANDLER_LIMIT_MS,
  }).catch((error) => {
    if (!(error instanceof GossipError) || violations[0].kind !== 'error') throw error;
  });
  return violations.map((violation, at) => chooseEvents(run, violation, collectors[at].trace));
}

function chooseEvents(
  { host, nameOf }: Omit<CheckedRun, 'property' | 'scenario'>,
  violation: Violation,
  trace: Collected,
): Explanation {
  const end = violation.kind === 'error' ? trace.latest : host.time!.duration / 1000;
  const nodes = chooseNodes(violation, trace, host.graph.nodeCount);
  const isShown = (node: number) => nodes.includes(node);
  const events = keepEnds(
    trace.events.filter(({ node }) => isShown(node)),
    MAX.events,
  );
  const faults = keepEnds(
    trace.faults.filter(
      ({ kind, nodes, from }) =>
        from <= end && (kind === 'loss' || kind === 'partition' || nodes.some(isShown)),
    ),
    MAX.faults,
  );
  const candidates = [...trace.messages.values()].filter(
    ({ from, to, sent, arrives }) =>
      isShown(from) && isShown(to) && (end <= 0 || (arrives ?? sent) >= 0),
  );
  const messages = chooseMessages(candidates, { violation, events, faults, end });
  const shown = messages.reduce((sum, { count }) => sum + count, 0);
  return {
    violation,
    nodes,
    nameOf,
    faults,
    events,
    messages,
    omitted: trace.total - shown,
    lastSent: trace.lastSent,
    end,
  };
}

interface Collected {
  readonly faults: FaultEvent[];
  readonly events: NodeEvent[];
  readonly messages: Map<string, Repeated>;
  total: number;
  /** The time of the latest event. */
  latest: number;
  lastSent: number | null;
}

function createCollector({ node, peer, item }: Violation, nodeCount: number) {
  const trace: Collected = {
    faults: [],
    events: [],
    messages: new Map(),
    total: 0,
    latest: 0,
    lastSent: null,
  };
  /** The nodes that have the item, each with the fault after which it last came back. */
  const holders = new Set<number>();
  const isConcerned = (other: number) => other === node || other === peer;
  /** A message that is sent again after a fault has begun or ended says something new. */
  const countChanges = (time: number) =>
    trace.faults.reduce((sum, { from, until }) => sum + +(from <= time) + +(until <= time), 0);
  const lastStart = (other: number, time: number) =>
    trace.faults.findLastIndex(
      ({ kind, nodes, until }) => kind !== 'partition' && until <= time && nodes.includes(other),
    );

  function addMessage({ message, ...event }: MessageEvent): void {
    trace.total++;
    const { from, to, sent, dropped } = event;
    trace.lastSent = Math.max(trace.lastSent ?? sent, sent);
    if (nodeCount > MAX.nodes && !isConcerned(from) && !isConcerned(to)) return;
    const content = describeContent(event.kind, message);
    const key = `${from} ${to} ${dropped} ${sent < 0} ${countChanges(sent)} ${content}`;
    const same = trace.messages.get(key);
    if (same !== undefined) Object.assign(same, { count: same.count + 1, lastSent: sent });
    else if (trace.messages.size < MAX_KEPT)
      trace.messages.set(key, { ...event, content, count: 1, lastSent: sent });
  }

  function matters(event: NodeEvent): boolean {
    if (event.event === 'believe')
      return (
        item === undefined &&
        (event.node === node ? peer !== undefined : event.peer === node) &&
        isConcerned(event.peer) &&
        event.time >= 0
      );
    if (event.event === 'read' || event.event === 'fail') return false;
    const holder = event.node + nodeCount * (1 + lastStart(event.node, event.time));
    if (event.item === item) return holders.size < holders.add(holder).size;
    // The items around this one often explain what its messages contain.
    return event.event === 'publish' && Math.abs(event.item - (item ?? 0)) < 3;
  }

  function add(event: TraceEvent): void {
    if (event.event === 'fault') {
      if (trace.faults.length < 1000) trace.faults.push(event);
      return;
    }
    trace.latest = event.event === 'message' ? event.sent : event.time;
    if (event.event === 'message') addMessage(event);
    else if (matters(event) && trace.events.length < MAX_KEPT) trace.events.push(event);
  }

  return { add, trace };
}

/** Returns all nodes of a small run. Otherwise prefers those of the violation, the source, and those that talk to them. */
function chooseNodes(
  { node, peer, item }: Violation,
  { events, messages }: Collected,
  nodeCount: number,
): number[] {
  if (nodeCount <= MAX.nodes) return [...Array(nodeCount).keys()];
  const publication = events.find((event) => event.event === 'publish' && event.item === item);
  const talks = [...messages.values()]
    .filter(({ lastSent }) => lastSent >= (publication?.time ?? 0))
    .sort((a, b) => +(b.dropped !== null) - +(a.dropped !== null));
  const preferred = [node, peer, publication?.node, ...talks.flatMap(({ from, to }) => [from, to])];
  const nodes = [...new Set(preferred)].filter((other) => other !== undefined);
  return nodes.slice(0, MAX.nodes).sort((a, b) => a - b);
}

/** Keeps the first and the last entries of a list that is too long. */
function keepEnds<Entry>(entries: readonly Entry[], most: number): Entry[] {
  return entries.toSpliced(most / 2, Math.max(0, entries.length - most));
}

/** Ranks the messages, and returns the best in the order of their sending. */
function chooseMessages(
  candidates: Repeated[],
  {
    violation: { kind: symptom, node, peer, item },
    events,
    faults,
    end,
  }: Pick<Explanation, 'violation' | 'events' | 'faults' | 'end'>,
): Repeated[] {
  const landmarks = [
    ...faults.flatMap(({ from, until }) => [from, until]),
    ...events.map((event) => event.time),
  ];
  const publication = events.find((event) => event.event === 'publish' && event.item === item);
  const begin = Math.min(
    publication?.time ?? Infinity,
    ...faults.map(({ from }) => Math.max(0, from)),
  );
  const examples = new Map<string, number>();
  const isConcerned = (other: number) => other === node || other === peer;

  /** Lower is better. */
  function rank(message: Repeated): number {
    const { from, to, kind, dropped, sent, arrives } = message;
    // What made a handler fail is most likely what came last.
    if (symptom === 'error') return to === node && arrives === end ? -Infinity : -message.lastSent;
    const phase = landmarks.filter((landmark) => landmark <= sent).length;
    const key = `${from} ${to} ${kind} ${dropped} ${phase}`;
    const earlier = examples.get(key) ?? 0;
    examples.set(key, earlier + 1);
    if (events.some((event) => event.node === to && event.time === arrives)) return -1;
    const bystanders =
      peer === undefined
        ? 2 * +!(isConcerned(from) || isConcerned(to))
        : +!isConcerned(from) + +!isConcerned(to);
    const crosses = landmarks.some((landmark) => sent < landmark && landmark <= (arrives ?? sent));
    return (
      earlier + bystanders + +(dropped === null && !crosses) + (message.lastSent < begin ? 3 : 0)
    );
  }

  const bySending = (a: Repeated, b: Repeated) => a.sent - b.sent;
  const ranks = new Map(candidates.sort(bySending).map((message) => [message, rank(message)]));
  const best = new Set(
    candidates.toSorted((a, b) => ranks.get(a)! - ranks.get(b)!).slice(0, MAX.messages),
  );
  return candidates.filter((message) => best.has(message));
}
