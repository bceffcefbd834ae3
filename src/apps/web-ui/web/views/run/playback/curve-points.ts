import type { HistoryDecoder } from '../../../../replay/history-decoder.ts';
import type { Exchanges } from './exchanges.ts';

/** A point on a run's progress curve. The time is in rounds, and the progress ranges from 0 to 1. */
export type CurvePoint = readonly [time: number, progress: number];

/** The maximum number of points in a curve. Longer curves are downsampled evenly. */
const MAX_POINTS = 1500;

/**
 * Returns the progress of a run after each round. Progress is normally the fraction of nodes that hold the final value.
 *
 * If the run computes the mean, nodes reach the final value only at the end. Progress is then measured by how far the
 * spread of the values (maximum minus minimum) has shrunk, on a logarithmic scale.
 */
export function computeRoundPoints(
  { beginning, rounds }: HistoryDecoder,
  isMean: boolean,
): CurvePoint[] {
  if (beginning === null) return [];
  const step = Math.ceil(rounds.length / MAX_POINTS);
  const sampled = rounds.filter((_, index) => index % step === 0 || index === rounds.length - 1);
  if (!isMean) return sampled.map(({ round, holding }) => [round, holding / beginning.nodes]);
  const first = rounds[0]?.spread ?? 0;
  const end = rounds.at(-1)?.spread ?? 0;
  const minSpread = Math.max(end, first * 1e-6);
  const logRange = Math.log(first / minSpread) || 1;
  return sampled.map(({ round, spread }) => [
    round,
    Math.min(1, Math.log(first / Math.max(spread, minSpread)) / logRange),
  ]);
}

/**
 * Returns the progress after each exchange, assuming that each exchange takes effect immediately. Returns null unless
 * the exchanges of all rounds are loaded.
 */
export function exchangePoints(
  decoder: HistoryDecoder,
  exchangesOf: (round: number) => Exchanges | undefined,
): CurvePoint[] | null {
  const { beginning, rounds } = decoder;
  if (beginning === null || rounds.length < 2) return null;
  const { nodes, final } = beginning;
  const points: CurvePoint[] = [[0, rounds[0].holding / nodes]];
  let { holding } = rounds[0];
  for (const { round } of rounds.slice(1)) {
    const exchanges = exchangesOf(round);
    if (exchanges === undefined) return null;
    const { initiatorsBefore, partnersBefore, initiatorsAfter, partnersAfter } = exchanges;
    const count = initiatorsBefore.length;
    for (let index = 0; index < count; index++) {
      const before =
        Number(initiatorsBefore[index] === final) + Number(partnersBefore[index] === final);
      const after =
        Number(initiatorsAfter[index] === final) + Number(partnersAfter[index] === final);
      holding += after - before;
      points.push([round - 1 + (index + 1) / count, holding / nodes]);
    }
  }
  return points;
}

/** Returns the SVG path of a curve, scaled to a box of 1000 by 100. */
export function toCurvePath(points: readonly CurvePoint[], last: number): string {
  const at = ([time, progress]: CurvePoint) =>
    `${((1000 * time) / Math.max(1, last)).toFixed(1)} ${(100 - 100 * progress).toFixed(1)}`;
  return points.map((point, index) => `${index === 0 ? 'M' : 'L'}${at(point)}`).join('');
}
