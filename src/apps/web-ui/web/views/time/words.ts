/** Formats times and the steps of delivery paths. */
import { formatValue } from '../../../../../analysis/answer/format.ts';
import {
  MessageFate,
  type RecordedHop,
  type RecordedStep,
  StepKind,
} from '../../../../../base/gen/gossip/v1/recording_pb.ts';
import { type Scene, traceBack } from './scene.ts';

/** Formats milliseconds like the CLI's tables: "412 ms", "1.30 s". */
export function timeText(time: number): string {
  return formatValue(time, { dimension: 'time' });
}

/** Formats a message kind for display: "ping req" for "ping_req". */
export function kindText(kind: string): string {
  return kind.replaceAll('_', ' ');
}

/** For each kind of step in a delivery path, a label that says how the time was spent. In legend order. */
export const SPENT = new Map<StepKind, string>([
  [StepKind.LINK, 'on links'],
  [StepKind.UPLINK, 'on uplinks'],
  [StepKind.WINDOW, 'waiting for congestion windows'],
  [StepKind.RETRANSMISSION, 'waiting for retransmissions'],
  [StepKind.TIMER, 'waiting for timers'],
  [StepKind.DELAY, 'in other delays'],
  [StepKind.OUTAGE, 'waiting for nodes that were down'],
]);

/** Describes the cause of the delay in one step of a delivery path. */
export function stepText(
  { kind, node, peer, name, cause }: RecordedStep,
  names: readonly string[],
): string {
  const nodeName = names[node];
  const message = kindText(name);
  switch (kind) {
    case StepKind.LINK:
      return `${message} on the link ${nodeName} → ${names[peer]}`;
    case StepKind.UPLINK:
      return `${message} queued or being sent on the uplink of ${nodeName}`;
    case StepKind.WINDOW:
      return `${message} waits for the congestion window of ${nodeName}`;
    case StepKind.RETRANSMISSION:
      return `${message} waits for a retransmission${cause && ` of ${cause}`}`;
    case StepKind.TIMER:
      return `${nodeName} waits for its ${name}`;
    case StepKind.DELAY:
      return `${message} delayed by ${cause}`;
    default:
      if (name === 'leave') return `until ${nodeName} begins to leave`;
      return /reachable/.test(name)
        ? `until ${nodeName} finds a peer ${name}`
        : `until ${nodeName} is up`;
  }
}

/**
 * A delivery path whose times are rounded for display, in such a way that the steps still add up to the total. All
 * times are integers, in units of the last displayed digit (0.1 ms or 0.001 ms).
 */
export interface RoundedPath {
  /** Formats one of this path's integer times in milliseconds, such as "12.5 ms". */
  text(units: number): string;
  /** The arrival time of each hop, and the durations of its steps. */
  readonly hops: readonly { readonly time: number; readonly steps: readonly number[] }[];
  /** The total duration of each kind of step, largest first. */
  readonly totals: readonly (readonly [StepKind, number])[];
}

/**
 * Rounds the times of a delivery path for display. Each step's duration is computed as the difference between its
 * rounded end time and its rounded start time, so that rounding errors do not accumulate.
 */
export function roundPath(path: readonly RecordedHop[]): RoundedPath {
  const digits = path.at(-1)!.time < 10 ? 3 : 1;
  const round = (time: number) => Math.round(Math.round(time * 1000) / 10 ** (3 - digits));
  const totals = new Map<StepKind, number>();
  const hops = path.map(({ time, steps }, at) => {
    let reached = path[at - 1]?.time ?? 0;
    const durations = steps.map(({ kind, duration }) => {
      const units = round(reached + duration) - round(reached);
      reached += duration;
      totals.set(kind, (totals.get(kind) ?? 0) + units);
      return units;
    });
    return { time: round(time), steps: durations };
  });
  const format = new Intl.NumberFormat('en', { minimumFractionDigits: digits });
  return {
    text: (units) => `${format.format(units / 10 ** digits)} ms`,
    hops,
    totals: [...totals]
      .filter(([, units]) => units > 0)
      .sort(([, duration], [, other]) => other - duration),
  };
}

/** Times that differ by less than this many milliseconds are the same, as the times of messages are rounded. */
const SAME_TIME = 0.01;

/**
 * Says how soon a node gets the item in the same run without loss, and what became of the message on that path. Returns
 * an empty string unless the node gets it sooner there, or only there.
 */
export function describeCostOfLoss(scene: Scene, node: number): string {
  const { names, hopOf, recording } = scene;
  const { hopsWithoutLoss } = recording;
  const isLate = (hop: RecordedHop) => (hopOf[hop.node]?.time ?? Infinity) > hop.time + SAME_TIME;
  const last = hopsWithoutLoss.findLast((hop) => hop.node === node);
  if (last === undefined || !isLate(last)) return '';
  const path = traceBack(hopsWithoutLoss, last);
  const route =
    path.length > 1 ? `, on the path ${path.map((hop) => names[hop.node]).join(' → ')}` : '';
  const sooner = `Without loss, it receives the item after ${timeText(last.time)}${route}.`;
  return `${sooner} ${describeSetback(scene, path.find(isLate)!)}`.trim();
}

/** Says what became of the message that makes a hop in the run without loss. Empty if that is unknown. */
function describeSetback(
  { recording, messages, names }: Scene,
  { time, steps }: RecordedHop,
): string {
  const link = steps.findLast(({ kind }) => kind === StepKind.LINK);
  if (link === undefined) return '';
  const { senders, receivers, kinds, left, arrived, fates } = recording.setbacks!;
  const begin = steps.reduce((rest, { duration }) => rest - duration, time);
  const at = senders.findLastIndex(
    (sender, index) =>
      sender === link.node &&
      receivers[index] === link.peer &&
      messages.kindNames[kinds[index]] === link.name &&
      left[index] > begin - SAME_TIME &&
      left[index] < time - link.duration + SAME_TIME,
  );
  if (at === -1) return '';
  const message = `In this run, a message from ${names[link.node]} to ${names[link.peer]}`;
  if (fates[at] === MessageFate.LOST) return `${message} was lost.`;
  return arrived[at] > time + SAME_TIME
    ? `${message} was held up until ${timeText(arrived[at])}.`
    : '';
}
