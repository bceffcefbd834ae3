/**
 * The congestion window for one direction of a connection, modeled on Linux's TCP with CUBIC and on quic-go. It is
 * updated once per flight (a group of segments that are sent together) instead of once per acknowledgment.
 *
 * - RFC 6928: TCP's initial window
 * - RFC 5681: slow start, and TCP's window after a retransmission timeout
 * - RFC 9438: CUBIC's growth and its reaction to loss, without fast convergence (section 4.7)
 * - RFC 2861: a window grows only while it is used, and TCP's decays while the connection is idle
 * - RFC 9002: QUIC's probe timeout (section 6.2), and its growth by NewReno (section 7.3.3)
 *
 * Sizes are in segments, and times in microseconds.
 */
import { exp, log } from '../../../base/random/index.ts';
import type { WindowedStreams } from './settings.ts';

/** The payload of a full segment: an MTU of 1,500 bytes, less the headers. */
export const SEGMENT_BYTES = 1448;
/** The headers of IPv4 and of TCP with timestamps. */
export const HEADER_BYTES = 52;

const MIN_THRESHOLD = 2;
/**
 * Linux's TCP_RTO_MIN, in microseconds. On a path with a steady delay, the retransmission timeout (RTO) is the
 * round-trip time plus this value.
 */
const MIN_RTO = 200_000;
/** What QUIC's probe timeout adds to the round-trip time: the default max_ack_delay of 25 ms, and a granularity of 1 ms. */
const PROBE_DELAY = 26_000;
/** quic-go treats its window as full if at most this many segments are free (maxBurstPackets). */
const MAX_BURST = 3;
/**
 * The constants of RFC 9438, section 4. C is in segments per second cubed, and ALPHA is 3 (1 - BETA) / (1 + BETA).
 * quic-go also reduces its window by BETA, although RFC 9002 recommends halving it.
 */
const C = 0.4;
const BETA = 0.7;
const ALPHA = 9 / 17;

/** The rules in which the transports with a congestion window differ. */
export interface CongestionControl {
  readonly initialWindow: number;
  /** Whether the window decays while the connection is idle. See `restartAfterIdle`. */
  readonly restartsAfterIdle: boolean;
  /** Whether a timeout shrinks the window to one segment. */
  readonly collapsesOnTimeout: boolean;
  /** Returns how long the sender waits after a flight of which nothing is acknowledged, before any backoff. */
  timeout(roundTrip: number): number;
  /** Returns how long the sender waits after its last flight, if the last segment is lost but others arrive. */
  tailTimeout(roundTrip: number): number;
  /**
   * Grows a window that has reached the slow start threshold. If several flights are under way at once, one round
   * trip's worth of growth is split among them in proportion to their segments.
   */
  avoidCongestion(window: CongestionWindow, flight: Acknowledgment, roundTrip: number): void;
}

/** The congestion control state. The field comments give the corresponding names in RFC 9438. */
export interface CongestionWindow {
  readonly control: CongestionControl;
  /** The window size in segments (cwnd). It can be fractional, but only whole segments can be sent. */
  size: number;
  /** The slow start threshold (ssthresh), in segments. */
  threshold: number;
  /** W_max: the size before the latest loss. */
  peak: number;
  /** CUBIC's current congestion avoidance epoch; null until it begins. */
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

const TCP: CongestionControl = {
  initialWindow: 10,
  restartsAfterIdle: true,
  collapsesOnTimeout: true,
  timeout: retransmissionTimeout,
  // The acknowledgments of the other segments restart the timer.
  tailTimeout: (roundTrip) => roundTrip + retransmissionTimeout(roundTrip),
  avoidCongestion: growByCubic,
};

/** The congestion control of each stream model that has a window. */
export const CONGESTION_CONTROLS: Readonly<Record<WindowedStreams, CongestionControl>> = {
  tcp: TCP,
  'tcp-no-idle-restart': { ...TCP, restartsAfterIdle: false },
  quic: {
    // This is quic-go's value. RFC 9002 recommends 10.
    initialWindow: 32,
    restartsAfterIdle: false,
    collapsesOnTimeout: false,
    timeout: probeTimeout,
    tailTimeout: probeTimeout,
    avoidCongestion: growByNewReno,
  },
};

/** Creates the window of a new connection. */
export function createWindow(control: CongestionControl): CongestionWindow {
  return { control, size: control.initialWindow, threshold: Infinity, peak: 0, epoch: null };
}

/**
 * Returns how many segments a new connection can have in flight without changing its window, provided that none is
 * lost. Slow start never grows a window beyond twice what is in use.
 */
export function maxQuietSegments({ initialWindow }: CongestionControl): number {
  return Math.floor(initialWindow / 2);
}

/** Returns TCP's retransmission timeout (RTO), before any backoff. */
export function retransmissionTimeout(roundTrip: number): number {
  return roundTrip + MIN_RTO;
}

function probeTimeout(roundTrip: number): number {
  return roundTrip + PROBE_DELAY;
}

/**
 * Halves the window once for each retransmission timeout (RTO) that fits into the connection's idle time, if the
 * transport restarts after idle. The window is not reduced below its initial size.
 */
export function restartAfterIdle(window: CongestionWindow, idle: number, roundTrip: number): void {
  const { restartsAfterIdle, initialWindow } = window.control;
  const timeout = retransmissionTimeout(roundTrip);
  if (!restartsAfterIdle || idle <= timeout) return;
  window.threshold = Math.max(window.threshold, 0.75 * window.size);
  for (let rest = idle; rest >= timeout && window.size > initialWindow; rest -= timeout) {
    window.size = Math.max(initialWindow, window.size / 2);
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
  } else {
    window.control.avoidCongestion(window, flight, roundTrip);
  }
  if (flight.inSequence === flight.segments) return;
  window.peak = window.size;
  window.threshold = Math.max(MIN_THRESHOLD, Math.floor(BETA * Math.floor(window.size)));
  window.size = window.threshold;
  window.epoch = null;
}

function growByNewReno(window: CongestionWindow, { inSequence, used }: Acknowledgment): void {
  const whole = Math.floor(window.size);
  if (used >= whole - MAX_BURST) window.size += inSequence / whole;
}

function growByCubic(
  window: CongestionWindow,
  { segments, inSequence, used }: Acknowledgment,
  roundTrip: number,
): void {
  const { size } = window;
  if (used < Math.floor(size)) return;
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
