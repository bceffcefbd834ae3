/** Sorts messages by how much they are likely to say about a violation. */
import type { Violation } from '../../simulator/checks/properties.ts';
import { type Collected, isBreakdown, isInvolved, type Repeated } from './collector.ts';

/** What the messages should explain. */
export interface Context extends Pick<Collected, 'faults' | 'events' | 'publication'> {
  readonly violation: Violation;
  /** When the run ended or failed, in milliseconds. */
  readonly end: number;
}

/** What a trait adds to a message's score. Each similar message that is preferred to it takes 1 away. */
const SCORES = { causesEvent: 4, namesItem: 3, involved: 2, eventful: 1, early: -3 } as const;

/** Returns the messages with the most relevant first. */
export function sortByRelevance(messages: readonly Repeated[], context: Context): Repeated[] {
  if (isBreakdown(context.violation))
    return sortByScore(messages, (message) => scoreForError(message, context));
  const { violation, publication, faults, events } = context;
  const firstFault = faults.length > 0 ? Math.max(0, faults[0].from) : undefined;
  const focus = publication?.time ?? firstFault ?? 0;
  const begin = Math.min(focus, firstFault ?? focus);
  const effects = events.filter(({ event }) => event !== 'publish');
  const landmarks = [
    focus,
    ...faults.flatMap(({ from, until }) => [from, until]),
    ...effects.map(({ time }) => time),
  ];
  const examples = new Map<string, number>();

  function score(message: Repeated): number {
    const { from, to, kind, dropped, sent, arrives, namesItem } = message;
    const causesEvent = effects.some(({ node, time }) => node === to && time === arrives);
    const phase = landmarks.filter((landmark) => landmark <= sent).length;
    const key = `${from} ${to} ${kind} ${dropped} ${phase} ${namesItem} ${causesEvent}`;
    const similar = examples.get(key) ?? 0;
    examples.set(key, similar + 1);
    const crosses = landmarks.some((landmark) => sent < landmark && landmark <= (arrives ?? sent));
    let sum = scoreInvolvement(message, violation) - similar;
    if (causesEvent) sum += SCORES.causesEvent;
    if (namesItem) sum += SCORES.namesItem;
    if (dropped !== null || crosses) sum += SCORES.eventful;
    if (message.lastSent < begin) sum += SCORES.early;
    return sum;
  }

  // Of similar messages, those that are scored first become the examples.
  return sortByScore(sortByDistance(messages, focus), score);
}

/**
 * Sorts messages by how close they are to the first of their link and kind that names the item, or else to `focus`. In a
 * burst, the replies at the time of a publication are still about much older items.
 */
function sortByDistance(messages: readonly Repeated[], focus: number): Repeated[] {
  const linkOf = ({ from, to, kind }: Repeated) => `${from} ${to} ${kind}`;
  const naming = Map.groupBy(
    messages.filter(({ namesItem }) => namesItem),
    linkOf,
  );
  return sortByScore(messages, (message) => {
    const center = naming.get(linkOf(message))?.[0].sent ?? focus;
    return -Math.abs(message.sent - center);
  });
}

/** If a violation is about two nodes, a message that involves only one of them counts half. */
function scoreInvolvement(message: Repeated, violation: Violation): number {
  if (!isInvolved(violation, message)) return 0;
  const { node, peer } = violation;
  const isBetween = [message.from, message.to].every((end) => end === node || end === peer);
  return peer === undefined || isBetween ? SCORES.involved : SCORES.involved / 2;
}

/** What made a handler fail is most likely what its node got last, and never what was still on its way there. */
function scoreForError(
  { to, sent, lastSent, arrives }: Repeated,
  { violation, end }: Context,
): number {
  if (to !== violation.node || arrives === null) return lastSent;
  if (arrives > end) return -Number.MAX_VALUE;
  const lastArrival = arrives + (lastSent - sent);
  return lastArrival >= end ? Number.MAX_VALUE : lastArrival;
}

/** Scores each message once, in order, and returns the highest first. Ties keep their order. */
function sortByScore(
  messages: readonly Repeated[],
  score: (message: Repeated) => number,
): Repeated[] {
  return messages
    .map((message) => ({ message, score: score(message) }))
    .sort((a, b) => b.score - a.score)
    .map(({ message }) => message);
}
