/**
 * Computes the progress curve and node states to display for a recording. Depending on the recording, they show how an
 * item spreads, what the nodes believe about one node, or how many messages are sent. Times are in milliseconds since
 * the start of the recording.
 */
import { formatCount } from '../../../../../base/text/index.ts';
import { count } from '../../format.ts';
import { ALIVE, computeReputation, DEAD, HAS_LEFT, SUSPECT } from './beliefs.ts';
import { countUpTo, type Scene } from './scene.ts';

/** The display states of nodes. Each is drawn in the color of the CSS variable with the same name. */
export const STATES = ['uninformed', 'news', 'informed', 'left'] as const;
const [UNINFORMED, NEWS, INFORMED, KNOWS_OF_LEAVE] = STATES.keys();

/**
 * Describes how a recording develops over time. Depending on the recording, it tracks the spread of an item, the
 * beliefs about a node, or the message traffic.
 */
export interface Progress {
  /** The legend text for each state. It is empty or missing if the state is not used. */
  readonly legend: readonly string[];
  /** A label for the quantity that the curves show, such as "share of nodes". */
  readonly unit: string;
  /** The points of a step function. Each point is a pair of a time and a value from 0 to 1. */
  readonly curve: readonly (readonly [number, number])[];
  /** A second curve, which shows the fraction of nodes that suspect the inspected node of having failed. */
  readonly doubts?: Progress['curve'];
  /** Writes the state of each node at `time` into `states`, and returns a headline number and a description. */
  at(time: number, states: Uint8Array): { figure: string; text: string };
}

/** How long a node is highlighted after it first receives the item, as a fraction of the time that the spread takes. */
const HIGHLIGHT_SHARE = 0.07;

/**
 * Creates the `Progress` for a scene. If the recording tracks beliefs, the result shows what the other nodes believe
 * about the node `subject`.
 */
export function createSceneProgress(scene: Scene, subject: number): Progress {
  const { item, beliefs } = scene.recording;
  if (item > 0) return createItemProgress(scene);
  return beliefs ? createBeliefProgress(scene, subject) : createTrafficProgress(scene);
}

/**
 * Formats `part / whole` as a rounded percentage. The result is 0 % or 100 % only if that is exact; all other results
 * are clamped to the range from 1 % to 99 %.
 */
function percent(part: number, whole: number): string {
  const rounded = Math.round((100 * part) / whole);
  return `${part === whole ? 100 : part === 0 ? 0 : Math.min(99, Math.max(1, rounded))} %`;
}

function createItemProgress({ recording, hopOf, deliveries }: Scene): Progress {
  const { receivers } = recording.items[recording.item - 1] ?? { receivers: 0 };
  const times = deliveries.map(({ time }) => time);
  return {
    legend: ['does not have the item', 'just received it', 'has it'],
    unit: 'share of nodes',
    curve: times.map((time, at) => [time, (at + 1) / receivers]),
    at(time, states) {
      const fresh = time - HIGHLIGHT_SHARE * (times.at(-1) || recording.length);
      for (let node = 0; node < states.length; node++) {
        const since = hopOf[node]?.time ?? Infinity;
        states[node] = since > time ? UNINFORMED : since > fresh ? NEWS : INFORMED;
      }
      const reached = countUpTo(times, time);
      const duplicates = formatCount(
        countUpTo(recording.duplicates, Math.fround(time)),
        'duplicate',
      );
      const share = `${count(reached)} of ${formatCount(receivers, 'receiver')}`;
      const text = recording.hasUnknownDuplicates ? share : `${share}, ${duplicates}`;
      return { figure: percent(reached, receivers), text };
    },
  };
}

function createBeliefProgress(scene: Scene, subject: number): Progress {
  const { first, turns } = computeReputation(scene, subject);
  const { hasFullViews, changes } = scene.recording.beliefs!;
  // A protocol may suspect members without reporting it, so mention suspicions only if the recording has some.
  const hasSuspicions = changes!.values.includes(SUSPECT);
  const hasLeft = turns.some(({ counts }) => counts[HAS_LEFT] > 0);
  const times = turns.map(({ time }) => time);
  const name = `node ${scene.names[subject]}`;
  const gone = hasLeft ? 'gone' : 'dead';
  const sum = (counts: readonly number[]) => counts.reduce((total, value) => total + value);
  const maxAlive = turns.reduce((high, { counts }) => Math.max(high, counts[ALIVE]), 1);
  const computeCurve = (...beliefs: number[]): Progress['curve'] =>
    turns.map(({ time, counts }) => [
      time,
      sum(beliefs.map((belief) => counts[belief])) / (hasFullViews ? sum(counts) || 1 : maxAlive),
    ]);
  const stateByBelief = hasFullViews
    ? [UNINFORMED, NEWS, INFORMED, UNINFORMED, KNOWS_OF_LEAVE]
    : [INFORMED, NEWS, UNINFORMED, UNINFORMED];
  return {
    ...(hasFullViews
      ? {
          legend: [
            hasSuspicions ? `does not suspect ${name}` : `does not consider ${name} ${gone}`,
            hasSuspicions ? 'suspects it' : '',
            'considers it dead',
            hasLeft ? 'believes that it has left' : '',
          ],
          unit: `consider ${name} ${gone}`,
          ...(hasSuspicions && { doubts: computeCurve(SUSPECT) }),
        }
      : { legend: ['others', '', `has ${name} in its view`], unit: `views with ${name}` }),
    curve: hasFullViews ? computeCurve(DEAD, HAS_LEFT) : computeCurve(ALIVE),
    at(time, states) {
      const end = countUpTo(times, time);
      for (let node = 0; node < states.length; node++) states[node] = stateByBelief[first[node]];
      for (let at = 1; at < end; at++) states[turns[at].node] = stateByBelief[turns[at].belief];
      states[subject] = UNINFORMED;
      const { counts } = turns[end - 1];
      const [alive, suspect, dead, , left] = counts.map(count);
      const removing = hasLeft
        ? `${left} believe that ${name} has left, ${dead} consider it dead`
        : `${dead} consider ${name} dead`;
      const suspecting = hasSuspicions ? `, ${suspect} suspect it` : '';
      return hasFullViews
        ? {
            figure: percent(counts[DEAD] + counts[HAS_LEFT], sum(counts) || 1),
            text: `${removing}${suspecting}, ${alive} consider it alive`,
          }
        : { figure: alive, text: `${name} is in ${formatCount(counts[ALIVE], 'view')}` };
    },
  };
}

const POINTS = 400;

function createTrafficProgress({ recording, messages }: Scene): Progress {
  const { left } = messages;
  const step = recording.length / POINTS;
  const sent = Array.from(
    { length: POINTS },
    (_, at) => countUpTo(left, (at + 1) * step) - countUpTo(left, at * step - 1e-6 * +(at === 0)),
  );
  const maxSent = Math.max(1, ...sent);
  const before = countUpTo(left, -1e-6);
  return {
    legend: [],
    unit: 'messages sent',
    curve: sent.map((messageCount, at) => [at * step, messageCount / maxSent]),
    at(time, states) {
      states.fill(UNINFORMED);
      const all = countUpTo(left, time) - before;
      return { figure: count(all), text: `${formatCount(all, 'message')} so far` };
    },
  };
}
