/**
 * What a picture tells of a recording: how an item spreads, what nodes believe of one of them, or else just the traffic.
 * Times are milliseconds since the recording began.
 */
import { count, counted } from '../../format.ts';
import { ALIVE, DEAD, reputationOf, SUSPECT } from './beliefs.ts';
import { countUpTo, type Scene } from './scene.ts';

/** The states of nodes, in the colors of the tokens of these names. */
export const STATES = ['unheard', 'news', 'heard'] as const;
const [UNHEARD, NEWS, HEARD] = STATES.keys();

/** How far something has got in a recording. */
export interface Progress {
  /** By state, its words for the legend; empty if no node has it. */
  readonly legend: readonly [string, string, string];
  /** What the curves show. */
  readonly unit: string;
  /** Points of a time and a share, each of which holds until the next. */
  readonly curve: readonly (readonly [number, number])[];
  /** The same for suspicions. */
  readonly doubts?: Progress['curve'];
  /** Writes the state of each node, and returns a short figure and a sentence. */
  at(time: number, states: Uint8Array): { figure: string; text: string };
}

/** Share of a recording's length for which a first copy is news. */
const FRESH = 0.05;

/** Returns the progress of a scene. `subject` is the node whom beliefs are about. */
export function progressOf(scene: Scene, subject: number): Progress {
  const { item, beliefs } = scene.recording;
  if (item > 0) return ofItem(scene);
  return beliefs ? ofBeliefs(scene, subject) : ofTraffic(scene);
}

/** Returns a share in percent that is 100 % only for all, and 0 % only for none. */
function percent(part: number, whole: number): string {
  const rounded = Math.round((100 * part) / whole);
  return `${part === whole ? 100 : part === 0 ? 0 : Math.min(99, Math.max(1, rounded))} %`;
}

function ofItem({ recording, hopOf, deliveries }: Scene): Progress {
  const { receivers } = recording.items[recording.item - 1] ?? { receivers: 0 };
  const times = deliveries.map(({ time }) => time);
  return {
    legend: ['does not have it', 'just got it', 'has it'],
    unit: 'share of nodes',
    curve: times.map((time, at) => [time, (at + 1) / receivers]),
    at(time, states) {
      const fresh = time - FRESH * recording.length;
      for (let node = 0; node < states.length; node++) {
        const since = hopOf[node]?.time ?? Infinity;
        states[node] = since > time ? UNHEARD : since > fresh ? NEWS : HEARD;
      }
      const reached = countUpTo(times, time);
      const duplicates = counted(countUpTo(recording.duplicates, Math.fround(time)), 'duplicate');
      const text = `${count(reached)} of ${counted(receivers, 'receiver')}, ${duplicates}`;
      return { figure: percent(reached, receivers), text };
    },
  };
}

function ofBeliefs(scene: Scene, subject: number): Progress {
  const { first, turns } = reputationOf(scene, subject);
  const { hasFullViews } = scene.recording.beliefs!;
  const times = turns.map(({ time }) => time);
  const name = `node ${scene.names[subject]}`;
  const sum = (counts: readonly number[]) => counts.reduce((total, one) => total + one);
  const most = turns.reduce((high, { counts }) => Math.max(high, counts[ALIVE]), 1);
  const curveOf = (belief: number): Progress['curve'] =>
    turns.map(({ time, counts }) => [
      time,
      counts[belief] / (hasFullViews ? sum(counts) || 1 : most),
    ]);
  const stateOf = hasFullViews ? [UNHEARD, NEWS, HEARD, UNHEARD] : [HEARD, NEWS, UNHEARD, UNHEARD];
  return {
    ...(hasFullViews
      ? {
          legend: [`no doubt about ${name}`, 'suspects it', 'holds it dead'],
          unit: `hold ${name} dead`,
          doubts: curveOf(SUSPECT),
        }
      : { legend: ['others', '', `has ${name} in its view`], unit: `views with ${name}` }),
    curve: curveOf(hasFullViews ? DEAD : ALIVE),
    at(time, states) {
      const end = countUpTo(times, time);
      for (let node = 0; node < states.length; node++) states[node] = stateOf[first[node]];
      for (let at = 1; at < end; at++) states[turns[at].node] = stateOf[turns[at].belief];
      states[subject] = UNHEARD;
      const { counts } = turns[end - 1];
      const [alive, suspect, dead] = counts.map(count);
      return hasFullViews
        ? {
            figure: percent(counts[DEAD], sum(counts) || 1),
            text: `${dead} hold ${name} dead, ${suspect} suspect it, ${alive} hold it alive`,
          }
        : { figure: alive, text: `${name} is in ${counted(counts[ALIVE], 'view')}` };
    },
  };
}

/** Number of points of the curve of traffic. */
const POINTS = 400;

function ofTraffic({ recording }: Scene): Progress {
  const { left } = recording.messages!;
  const step = recording.length / POINTS;
  const sent = Array.from(
    { length: POINTS },
    (_, at) => countUpTo(left, (at + 1) * step) - countUpTo(left, at * step - 1e-6 * +(at === 0)),
  );
  const most = Math.max(1, ...sent);
  const before = countUpTo(left, -1e-6);
  return {
    legend: ['', '', ''],
    unit: 'messages sent',
    curve: sent.map((some, at) => [at * step, some / most]),
    at(time, states) {
      states.fill(UNHEARD);
      const all = countUpTo(left, time) - before;
      return { figure: count(all), text: `${counted(all, 'message')} so far` };
    },
  };
}
