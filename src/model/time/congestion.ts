/**
 * The congestion window for one direction of a connection, modeled on Linux's CUBIC. It is updated once per flight (a
 * group of segments that are sent together) instead of once per acknowledgment.
 *
 * - RFC 6928: the initial window
 * - RFC 5681: slow start, and the window after a retransmission timeout
 * - RFC 9438: CUBIC's growth and its reaction to loss
 * - RFC 2861: a window grows only while it is used, and decays while the connection is idle
 *
 * QUIC (RFC 9002) uses the same rules without the decay. Sizes are in segments, and times in microseconds.
 */
import { exp, log } from '../../base/random/index.ts';

/** The payload of a full segment: an MTU of 1,500 bytes, less the headers. */
export const SEGMENT_BYTES = 1448;
/** The headers of IPv4 and of TCP with timestamps. */
export const HEADER_BYTES = 52;

const INITIAL_WINDOW = 10;
const MIN_THRESHOLD = 2;
/**
 * Linux's TCP_RTO_MIN, in microseconds. On a path with a steady delay, the retransmission timeout (RTO) is the
 * round-trip time plus this value.
 */
const MIN_RTO = 200_000;
/** The constants of RFC 9438, section 4. C is in segments per second cubed, and ALPHA is 3 (1 - BETA) / (1 + BETA). */
const C = 0.4;
const BETA = 0.7;
const ALPHA = 9 / 17;

/** The congestion control state. The field comments give the corresponding names in RFC 9438. */
export interface CongestionWindow {
  /** The window size in segments (cwnd). It can be fractional, but only whole segments can be sent. */
  size: number;
  /** The slow start threshold (ssthresh), in segments. */
  threshold: number;
  /** W_max: the size before the latest loss. */
  peak: number;
  /** The current congestion avoidance epoch; null until it begins. */
  epoch: Epoch | null;
}

interface Epoch {
  /**
   * The position on CUBIC's growth curve (t - K), in seconds. Only time spent sending counts. The position is 0 when
   * the curve reaches W_max (the window size before the latest loss), and negative until then.
   */
  sincePeak: number;
  /** The window size that TCP Reno would have reached by now (W_est). */
  renoSize: number;
}

/** What the sender learns from the acknowledgments of a flight (a group of segments that were sent together). */
export interface Acknowledgment {
  readonly segments: number;
  /** The number of segments in the flight before the first lost segment. */
  readonly inSequence: number;
  /**
   * The total number of unacknowledged segments on the connection, including this flight. It only exceeds `segments` if
   * several messages are being sent at the same time.
   */
  readonly used: number;
}

/** Creates the window of a new connection. */
export function createWindow(): CongestionWindow {
  return { size: INITIAL_WINDOW, threshold: Infinity, peak: 0, epoch: null };
}

/** Returns the retransmission timeout (RTO), before any backoff. */
export function retransmissionTimeout(roundTrip: number): number {
  return roundTrip + MIN_RTO;
}

/**
 * Halves the window once for each retransmission timeout (RTO) that fits into the connection's idle time. The window is
 * not reduced below its initial size.
 */
export function restartAfterIdle(window: CongestionWindow, idle: number, roundTrip: number): void {
  const timeout = retransmissionTimeout(roundTrip);
  if (idle <= timeout) return;
  window.threshold = Math.max(window.threshold, 0.75 * window.size);
  for (let rest = idle; rest >= timeout && window.size > INITIAL_WINDOW; rest -= timeout) {
    window.size = Math.max(INITIAL_WINDOW, window.size / 2);
  }
}

/**
 * Updates the window after a flight has been acknowledged. The window first grows, counting only the segments before
 * the first lost segment. It then shrinks if any segment was lost.
 */
export function acknowledge(
  window: CongestionWindow,
  flight: Acknowledgment,
  roundTrip: number,
): void {
  const { size, threshold } = window;
  if (size < threshold) {
    window.size = Math.max(size, Math.min(size + flight.inSequence, 2 * flight.used, threshold));
  } else if (flight.used >= Math.floor(size)) {
    avoidCongestion(window, flight, roundTrip);
  }
  if (flight.inSequence === flight.segments) return;
  window.peak = window.size;
  window.threshold = Math.max(MIN_THRESHOLD, Math.floor(BETA * Math.floor(window.size)));
  window.size = window.threshold;
  window.epoch = null;
}

/** Shrinks the window to one segment. Call this after a retransmission timeout. */
export function collapse(window: CongestionWindow): void {
  window.size = 1;
}

/**
 * Grows the window during congestion avoidance. If several flights are under way at once, one round trip's worth of
 * growth is split among them in proportion to their segments.
 */
function avoidCongestion(
  window: CongestionWindow,
  { segments, inSequence, used }: Acknowledgment,
  roundTrip: number,
): void {
  const { size } = window;
  if (window.epoch === null) {
    window.peak = Math.max(window.peak, size);
    window.epoch = { sincePeak: -cubeRoot((window.peak - size) / C), renoSize: size };
  }
  const { epoch } = window;
  epoch.sincePeak += (roundTrip / 1e6) * (inSequence / used);
  epoch.renoSize += ALPHA * (inSequence / used);
  const target = C * epoch.sincePeak * epoch.sincePeak * epoch.sincePeak + window.peak;
  const limit = size * (1 + segments / used / 2);
  window.size = Math.max(size, epoch.renoSize, Math.min(target, limit));
}

/**
 * Returns the cube root. `Math.cbrt` is avoided because its last bit can differ between runtimes, and that bit can
 * decide whether a segment fits into the window.
 */
function cubeRoot(value: number): number {
  return value === 0 ? 0 : exp(log(value) / 3);
}
