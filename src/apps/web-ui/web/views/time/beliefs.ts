/**
 * Tracks what the other nodes believe about one node, the subject, over time. Times are in milliseconds since the start
 * of the recording.
 */
import { CRASHED, LEAVING, LEFT, PAUSED, UP } from '../../../replay/time/statuses.ts';
import type { Scene } from './scene.ts';

/** The numeric codes for what a node believes about a peer, as stored in `RecordedBeliefs.changes`. */
export const ALIVE = 0;
export const SUSPECT = 1;
export const DEAD = 2;
export const HAS_LEFT = 4;
const UNKNOWN = 3;

/**
 * An event that changes how many nodes hold each belief about the subject: a node changes its belief, crashes,
 * leaves or recovers. Nodes that have crashed or begun to leave are not counted.
 */
interface BeliefEvent {
  readonly time: number;
  readonly node: number;
  readonly belief: number;
  /** Whether the node's belief changed in this event. */
  readonly isNew: boolean;
  /** For each belief, the number of nodes that hold it after this event, including paused nodes. */
  readonly counts: readonly number[];
}

/** The history of what the other nodes believe about one node (the subject). */
export interface Reputation {
  /** The initial belief of each node. */
  readonly first: Uint8Array;
  /** The events in chronological order. The first entry is a placeholder that holds only the initial counts. */
  readonly turns: readonly BeliefEvent[];
}

/** Computes the history of beliefs about a node. The recording must include beliefs. */
export function computeReputation(
  { recording, names, outages }: Scene,
  subject: number,
): Reputation {
  const { hasFullViews, joiners, changes } = recording.beliefs!;
  const { times, nodes, peers, values } = changes!;
  const isKnown = hasFullViews && !joiners.includes(subject);
  const first = new Uint8Array(names.length).fill(isKnown ? ALIVE : UNKNOWN);
  for (const node of joiners) first[node] = UNKNOWN;
  const held = first.slice();
  const isUp = new Uint8Array(names.length).fill(1);
  const counts = [0, 0, 0, 0, 0];
  for (const [node, belief] of held.entries()) if (node !== subject) counts[belief]++;

  const events = [
    ...outages.times.map((time, at) => ({
      time,
      node: outages.nodes[at],
      belief: null,
      up: +[UP, PAUSED].includes(outages.values[at]),
    })),
    ...times.flatMap((time, at) =>
      peers[at] === subject || peers[at] === nodes[at]
        ? { time, node: nodes[at], belief: values[at], up: null }
        : [],
    ),
  ].sort((event, other) => event.time - other.time);
  const turns: BeliefEvent[] = [
    { time: -Infinity, node: subject, belief: ALIVE, isNew: false, counts: [...counts] },
  ];
  for (const { time, node, belief, up } of events) {
    if (node === subject) continue;
    const isNew = belief !== null && belief !== held[node];
    counts[held[node]] -= isUp[node];
    held[node] = belief ?? held[node];
    isUp[node] = up ?? isUp[node];
    counts[held[node]] += isUp[node];
    turns.push({ time, node, belief: held[node], isNew, counts: [...counts] });
  }
  return { first, turns };
}

/** A notable change in a subject's state, or in what other nodes believe about it. */
export interface Milestone {
  readonly time: number;
  readonly what:
    | 'crashes'
    | 'pauses'
    | 'is up'
    | 'leaves'
    | 'stops'
    | 'seen to leave'
    | 'suspected'
    | 'declared dead'
    | 'dropped by all'
    | 'trusted';
  /** The first node to suspect the subject, to declare it dead, or to learn that it has left. */
  readonly by?: number;
  /** The time since the subject crashed or began to leave. Set only if it is still away at this milestone. */
  readonly since?: number;
  /** Whether the subject is away because it has left, or some nodes still believe that. */
  readonly isLeave?: boolean;
}

/** The milestone at which a subject gets each status. */
const STATUS_MILESTONES: Readonly<Record<number, Milestone['what']>> = {
  [UP]: 'is up',
  [PAUSED]: 'pauses',
  [CRASHED]: 'crashes',
  [LEAVING]: 'leaves',
  [LEFT]: 'stops',
};

/** Returns the milestones of a subject in chronological order. */
export function findMilestones(
  { recording, outages }: Scene,
  subject: number,
  { turns }: Reputation,
): Milestone[] {
  const { times, nodes, values } = outages;
  // A joiner's first status is that of a crashed node, although it has never run.
  const unjoined = recording.beliefs!.joiners.includes(subject) ? nodes.indexOf(subject) : -1;
  const outageMilestones = times.flatMap((time, at): Milestone[] =>
    nodes[at] === subject && time >= 0 && at !== unjoined
      ? [{ time, what: STATUS_MILESTONES[values[at]] }]
      : [],
  );
  const doubts = (counts: readonly number[]) => counts[SUSPECT] + counts[DEAD];
  const wrongs = (counts: readonly number[]) => doubts(counts) + counts[HAS_LEFT];
  const listed = (counts: readonly number[]) => counts[ALIVE] + counts[SUSPECT];
  const beliefMilestones = turns
    .slice(1)
    .flatMap(({ time, node: by, counts, isNew }, at): Milestone[] => {
      const before = turns[at].counts;
      const latest = outageMilestones.findLast(
        (milestone) => milestone.time <= time && milestone.what !== 'stops',
      );
      const isAway = latest?.what === 'crashes' || latest?.what === 'leaves';
      const isLeave = isAway ? latest.what === 'leaves' : counts[HAS_LEFT] > 0;
      const base = { time, isLeave, ...(isAway && { since: time - latest.time }) };
      const found: Milestone[] = [];
      if (isNew && doubts(before) === 0 && counts[SUSPECT] > 0)
        found.push({ ...base, by, what: 'suspected' });
      if (isNew && before[DEAD] === 0 && counts[DEAD] > 0)
        found.push({ ...base, by, what: 'declared dead' });
      if (isNew && before[HAS_LEFT] === 0 && counts[HAS_LEFT] > 0)
        found.push({ ...base, by, what: 'seen to leave' });
      if (listed(before) > 0 && listed(counts) === 0)
        found.push({ ...base, what: 'dropped by all' });
      if (wrongs(before) > 0 && wrongs(counts) === 0 && listed(counts) > 0)
        found.push({ time, what: 'trusted' });
      return time < 0 ? [] : found;
    });
  return [...outageMilestones, ...beliefMilestones].sort(
    (milestone, other) => milestone.time - other.time,
  );
}
