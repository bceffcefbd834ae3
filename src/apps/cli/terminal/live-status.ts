/** Formats the status of a host during a live run, for `gossip inspect`. */
import type { LiveStatus, WatchResponse } from '../../../base/gen/gossip/v1/host_pb.ts';
import { MAX_LATENESS } from '../../../simulator/engine/events/measurements.ts';
import { bytesText, countText } from '../../../simulator/estimate/format.ts';

const LATE_WARNING = `This host is falling behind: its timer delays exceed ${MAX_LATENESS.p99} ms (p99) or ${MAX_LATENESS.max} ms (max), so the measured times
reflect the load on the host as well as the protocol. Use more cores or machines, or fewer nodes or items.`;

/**
 * Decides whether `gossip inspect --watch` prints an update from a host. In a round-based run, every update is printed.
 * In a live run, one update per second is printed, plus the final update.
 */
export function shouldPrint(now: WatchResponse, before: WatchResponse | undefined): boolean {
  const moment = ({ epoch, repetition, live }: WatchResponse) =>
    live && [epoch, repetition, Math.floor(live.time / 1e6), live.isOver].join();
  return now.live === undefined || before === undefined || moment(now) !== moment(before);
}

/** Formats a status as one line. */
export function liveLine(status: LiveStatus): string {
  const facts = listMetrics(status).map(([name, text]) => `${name} ${text}`);
  return `${timeText(status)}: ${facts.join(', ')}${status.isLate ? '; LATE' : ''}`;
}

/** Formats a status with one line per metric. */
export function liveText(status: LiveStatus): string {
  const facts = listMetrics(status).map(([name, text]) => `${name.padEnd(11)}${text}`);
  return [`Live ${timeText(status)}`, ...facts, ...(status.isLate ? ['', LATE_WARNING] : [])].join(
    '\n',
  );
}

function timeText({ repetition, time, warmUp, duration, isOver }: LiveStatus): string {
  const isWarmUp = time < warmUp;
  const [passed, whole] = isWarmUp ? [time, warmUp] : [time - warmUp, duration];
  const share = `${Math.floor(passed / 1e5) / 10} of ${whole / 1e6} s${isWarmUp ? ' of warm-up' : ''}`;
  return `run ${repetition}, ${isOver ? 'ended after ' : ''}${share}`;
}

function listMetrics(status: LiveStatus): [name: string, text: string][] {
  const { timers = 0, p99 = 0, max = 0 } = status.lateness ?? {};
  const ms = (time: number) => `${(time / 1000).toFixed(1)} ms`;
  return [
    ['sent', `${countText(status.sent)} (${bytesText(status.sentBytes)})`],
    ['received', countText(status.received)],
    ['delivered', countText(status.delivered)],
    ['queued', bytesText(status.queuedBytes)],
    ['lateness', timers === 0 ? 'not measured yet' : `p99 ${ms(p99)} (max ${ms(max)})`],
  ];
}
