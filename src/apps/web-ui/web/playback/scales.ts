/** The two scales on which runs are played back: rounds, and milliseconds. */
import { ticks } from '../charts/axis.ts';

/** What playback needs to know about the unit of a timeline. */
export interface Scale {
  /** The name of the timeline's slider. */
  readonly name: string;
  /** What one step is called. */
  readonly step: string;
  /** What a speed means. */
  readonly speedTitle: string;
  /** How many units pass in one second at speed 1. */
  readonly unitsPerSecond: number;
  /** Returns the speeds to offer for a timeline, and its default speed. See `Playable` for the arguments. */
  listSpeeds(
    length: number,
    isGrowing: boolean,
    detail: number,
  ): { offered: number[]; fitting: number };
  formatSpeed(speed: number): string;
  /** Returns as many labels as fit on an axis of `width` pixels. */
  listTicks(length: number, width: number): (readonly [time: number, label: string])[];
}

const ROUND_SPEEDS = [0.25, 0.5, 1, 2, 4, 8, 16, 60];
/** The default speed is the slowest that plays a whole run within this many seconds. */
const MAX_ROUNDS_SECONDS = 12;
const MAX_TIME_SECONDS = 20;

/** Rounds. A speed is in rounds per second. */
export const ROUNDS: Scale = {
  name: 'Round',
  step: 'round',
  speedTitle: 'Rounds per second',
  unitsPerSecond: 1,
  listSpeeds: (length) => ({
    offered: ROUND_SPEEDS,
    fitting:
      ROUND_SPEEDS.find((speed) => length / speed <= MAX_ROUNDS_SECONDS) ?? ROUND_SPEEDS.at(-1)!,
  }),
  formatSpeed: (speed) => `${speed}/s`,
  listTicks: (length, width) =>
    ticks(0, length, Math.min(12, width / 40), 1).map((round) => [round, `${round}`]),
};

const RATIOS = [1e-5, 1e-4, 1e-3, 1 / 300, 0.01, 1 / 30, 0.1, 1 / 3, 1, 3, 10, 30, 100, 1e3, 1e4];

/** Milliseconds. A speed is the ratio of recorded time to real time. A live run is followed in real time. */
export const TIME: Scale = {
  name: 'Time',
  step: 'moment',
  speedTitle: 'Speed relative to real time',
  unitsPerSecond: 1000,
  listSpeeds(length, isGrowing, detail) {
    const fit = (time: number) =>
      RATIOS.find((ratio) => time / ratio <= 1000 * MAX_TIME_SECONDS) ?? 1;
    const fitting = isGrowing ? 1 : fit(length);
    const slowest = Math.min(fitting / 40, fit(detail));
    const isNear = (ratio: number) => ratio >= slowest && ratio <= fitting * 11;
    return { offered: RATIOS.filter((ratio) => ratio === 1 || isNear(ratio)), fitting };
  },
  formatSpeed: (ratio) => `${ratio < 1 ? `1/${Math.round(1 / ratio)}` : ratio}×`,
  listTicks: (length, width) =>
    ticks(0, length, Math.min(6, width / 52)).map((time) => [time, tickText(time)]),
};

/** Formats a round number of milliseconds for an axis: "200 ms", "1.5 s". */
export function tickText(time: number): string {
  return time >= 1000 ? `${Number((time / 1000).toPrecision(10))} s` : `${time} ms`;
}
