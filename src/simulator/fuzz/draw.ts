/**
 * Draws cases. Most bugs need two or three nodes, a few items, and overlapping faults on single nodes, so such cases are
 * the most likely. Windows shorter than a round trip are hard to hit by chance. A fault therefore often aims at a message
 * of the previous run, as in Alvaro, Rosen and Hellerstein, "Lineage-driven fault injection" (SIGMOD 2015).
 */
import { pow } from '../../base/random/index.ts';
import type { MessageEvent } from '../engine/events/tracing/trace.ts';
import { type Case, type Fault, type FuzzedFault, listChanges } from './case.ts';
import { MAX_NODES, type Target } from './target.ts';

/** Returns a seeded random number in [0, 1). */
export type Random = () => number;

/** What a fault can aim at: a message of the previous run. */
export type Aim = Pick<MessageEvent, 'sent' | 'arrives' | 'from' | 'to'>;

const pick = <Entry>(random: Random, entries: readonly Entry[]): Entry =>
  entries[Math.floor(random() * entries.length)];

/** Draws a whole number from `low` to `high` on a logarithmic scale. */
const drawScale = (random: Random, low: number, high: number): number =>
  Math.round(low * pow(high / low, random()));

const range = (count: number): number[] => [...Array(count).keys()];

/** Draws a subset that is not empty. */
function drawSome<Entry>(random: Random, entries: readonly Entry[], share: number): Entry[] {
  const sure = pick(random, entries);
  return entries.filter((entry) => entry === sure || random() < share);
}

const drawCaseSeed = (random: Random): number => 1 + Math.floor(random() * 1000);

/** Returns the number of nodes that the user's settings allow instead of this one. */
const fitNodes = ({ given }: Target, nodes: number): number =>
  Number(given.nodes ?? Math.max(Number(given.peers ?? 0) + 1, nodes));

/** Draws a case without faults, and the kinds of its faults. Half of the cases leave out kinds, so the others meet more often. */
export function drawCase(random: Random, target: Target): { drawn: Case; kinds: FuzzedFault[] } {
  const { kinds, hasViews } = target;
  const drawnNodes = random() < 0.75 ? pick(random, [2, 3, 3, 4]) : drawScale(random, 4, MAX_NODES);
  const nodes = fitNodes(target, drawnNodes);
  // Every edge has two ends, so an odd number of nodes needs an even degree.
  const degrees = [2, 3, 4].filter((degree) => degree < nodes - 1 && (nodes * degree) % 2 === 0);
  const isSparse = !hasViews && degrees.length > 0 && random() < 0.6;
  const drawn = {
    seed: drawCaseSeed(random),
    nodes,
    peers: isSparse ? pick(random, degrees) : undefined,
    latency: pick(random, [undefined, undefined, '5ms', '10ms..200ms']),
    // A lasting jitter of 200 ms makes probes time out, so that no failure detector could keep its views right.
    jitter: pick(random, [undefined, undefined, undefined, '50ms', hasViews ? undefined : '200ms']),
    ...drawItems(random, target, nodes),
    sources: drawSome(random, range(nodes), pick(random, [0, 0.5])),
    faults: [],
  };
  return { drawn, kinds: drawSome(random, kinds, pick(random, [0.3, 1])) };
}

/** A burst fills queues and buffers. It needs only a few nodes, and would be slow on many. */
const BURST = { share: 0.15, maxNodes: 5, minItems: 150, maxItems: 600, intervals: [1, 5, 20] };

function allowsBurst({ given, property }: Target, nodes: number): boolean {
  // A fixed duration may be too short to work off a burst.
  const isFixed = (given.items ?? given.itemInterval ?? given.duration) !== undefined;
  return property === 'delivery' && !isFixed && nodes <= BURST.maxNodes;
}

function drawItems(
  random: Random,
  target: Target,
  nodes: number,
): Pick<Case, 'items' | 'interval'> {
  const { property } = target;
  if (allowsBurst(target, nodes) && random() < BURST.share) {
    return {
      items: drawScale(random, BURST.minItems, BURST.maxItems),
      interval: pick(random, BURST.intervals),
    };
  }
  return {
    items: property === 'views' ? 0 : drawScale(random, 1, random() < 0.9 ? 8 : 40),
    // For `recovery`, items go on long after the faults.
    interval: pick(random, property === 'recovery' ? [3000, 10_000] : [10, 100, 300, 1000, 3000]),
  };
}

/**
 * Lists the cases at the limits of what is drawn, which chance rarely reaches: the densest burst from one source, from
 * all, and from all with datagrams that overtake each other. They have no faults, and only their seeds are drawn.
 */
export function listExtremes(random: Random, target: Target): Case[] {
  const nodes = fitNodes(target, 3);
  if (!allowsBurst(target, nodes)) return [];
  const burst = {
    nodes,
    items: BURST.maxItems,
    interval: Math.min(...BURST.intervals),
    faults: [],
  };
  return [
    { sources: [0] },
    { sources: range(nodes) },
    { sources: range(nodes), jitter: '200ms' },
  ].map((variant) => ({ seed: drawCaseSeed(random), ...burst, ...variant }));
}

/** The longest delay of a fault after the moment that it is drawn near, in milliseconds. */
const MAX_OFFSET = 3000;
/** The longest fault, in milliseconds. Membership protocols have timeouts of minutes. */
const MAX_LENGTH = { short: 5000, broadcast: 60_000, membership: 200_000 };

const MAX_FAULTS = 6;

/**
 * Drops some faults of a case, and adds up to three. Needless faults cost little, because shrinking removes them.
 *
 * @param messages those of the case's latest run, in the order of their sending
 */
export function redrawFaults(
  random: Random,
  drawn: Case,
  kinds: readonly FuzzedFault[],
  messages: readonly Aim[],
  hasViews: boolean,
): Case {
  const count = pick(random, [1, 2, 3]);
  const faults = drawn.faults.filter(() => random() < 0.7).slice(count - MAX_FAULTS);
  for (let added = 0; added < count; added++)
    faults.push(drawFault(random, { ...drawn, faults }, pick(random, kinds), messages, hasViews));
  return { ...drawn, faults };
}

function drawFault(
  random: Random,
  drawn: Case,
  kind: FuzzedFault,
  messages: readonly Aim[],
  hasViews: boolean,
): Fault {
  const { time, node, other } = drawMoment(random, drawn, messages);
  const longest = hasViews ? MAX_LENGTH.membership : MAX_LENGTH.broadcast;
  const isLong = random() < (hasViews ? 0.6 : 0.2);
  const length = isLong ? drawScale(random, 1000, longest) : drawScale(random, 5, MAX_LENGTH.short);
  // The moment is either the start of the fault or its end.
  const from = random() < 0.8 || time === 0 ? time : Math.max(0, time - length);
  const span = { from, until: from === time ? from + length : time };
  const others = range(drawn.nodes).filter((peer) => peer !== other && peer !== node);
  const more = random() < 0.2 ? others.filter(() => random() < 0.5) : [];
  const nodes = [node, ...more].sort((a, b) => a - b);
  if (kind === 'loss')
    return { kind, nodes: [], ...span, amount: pick(random, [0.1, 0.3, 0.6, 0.9]) };
  if (kind === 'slow') return { kind, nodes, ...span, amount: drawScale(random, 10, length + 10) };
  if (kind === 'join') return { kind, nodes, from: span.until };
  if ((kind === 'crash' || kind === 'leave') && random() < 0.6) return { kind, nodes, from: time };
  if (kind !== 'partition') return { kind, nodes, ...span };
  const direction = pick(random, [undefined, undefined, 'oneWay', 'inbound'] as const);
  const peer = drawn.nodes > 2 && random() < 0.3 ? other : undefined;
  return { kind, nodes, ...span, direction, peer };
}

/** Draws a time near a publication, a change of a fault or a message, with the node to hit and another one. */
function drawMoment(random: Random, drawn: Case, messages: readonly Aim[]) {
  const publications = range(Math.max(1, drawn.items)).map((item) => item * drawn.interval);
  const changes = listChanges(drawn);
  const near = pick(random, changes.length > 0 && random() < 0.6 ? changes : publications);
  const next = messages.findIndex(({ sent, arrives }) => (arrives ?? sent) >= near);
  const message =
    next >= 0 && random() < 0.5
      ? messages[next + drawScale(random, 1, 4 * drawn.nodes) - 1]
      : undefined;
  if (message !== undefined) {
    const { sent, arrives, from, to } = message;
    const at = pick(random, [sent, arrives ?? sent]);
    const [node, other] = pick(random, [
      [from, to],
      [to, from],
    ]);
    return { time: Math.max(0, Math.floor(at) + pick(random, [0, 1])), node, other };
  }
  const offset = pick(random, [0, 1, 1, -1]) * drawScale(random, 1, MAX_OFFSET);
  const node = Math.floor(random() * drawn.nodes);
  const other = (node + 1 + Math.floor(random() * (drawn.nodes - 1))) % drawn.nodes;
  return { time: Math.max(0, near + offset), node, other };
}
