/** Formats times and the steps of delivery paths. */
import { formatValue } from '../../../../../analysis/answer/format.ts';
import {
  type RecordedHop,
  type RecordedStep,
  StepKind,
} from '../../../../../base/gen/gossip/v1/recording_pb.ts';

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
