import { useMemo, useRef } from 'preact/hooks';
import { Aggregate } from '../../../../../../base/gen/gossip/v1/host_pb.ts';
import { hasNode } from '../../../../replay/affected.ts';
import type { HistoryDecoder } from '../../../../replay/history-decoder.ts';
import type { LoadedHistory } from '../../../calls/history.ts';
import {
  computePaint,
  createPaint,
  isRumor,
  markActive,
  markHolding,
  markNews,
  type Paint,
  type ValueRange,
} from '../../../graph/paint.ts';
import { applyExchanges, type Exchanges } from '../playback/exchanges.ts';
import type { Position } from '../run-params.ts';

/** The values and colors of the nodes at one moment of a run. */
export interface ShownValues {
  /** The value of each node. The array is reused from one moment to the next. */
  readonly values: Float64Array;
  readonly paint: Paint;
  readonly scale: ValueRange;
  readonly final: number;
  readonly isMean: boolean;
  /**
   * The number of nodes that hold the final value. If the run computes the mean, a node counts when its value is within
   * the tolerance of the final value.
   */
  readonly holding: number;
  readonly spread: number;
}

/** Returns the values and colors of the nodes at a moment; null until the first round is loaded. */
export function useShown(
  known: LoadedHistory,
  nodes: number,
  position: Position,
  exchanges: Exchanges | undefined,
  atOnce: boolean,
): ShownValues | null {
  const buffers = useRef({ values: new Float64Array(0), paint: createPaint(0) });
  const { round, exchange } = position;
  return useMemo(() => {
    const { decoder } = known;
    const { beginning, rounds } = decoder;
    if (beginning === null || rounds.length === 0 || beginning.nodes !== nodes) return null;
    if (buffers.current.values.length !== nodes) {
      buffers.current = { values: new Float64Array(nodes), paint: createPaint(nodes) };
    }
    const { values } = buffers.current;
    valuesAt(decoder, position, exchanges, atOnce, values);
    const isMean = beginning.aggregate === Aggregate.MEAN;
    const scale = { low: beginning.least, high: beginning.greatest };
    const paint = {
      ...computePaint(values, scale, null, buffers.current.paint),
      isRumor: isRumor(beginning),
      affected: rounds.findLast((record) => record.round <= round)?.affected,
    };
    // Statistics are recorded only at the end of a round. So during a round, use the statistics of the previous round.
    const completedRound = exchange === null ? round : round - 1;
    const stats = rounds.findLast((record) => record.round <= completedRound);
    const { final } = beginning;
    const holding = markHolding(values, final, isMean ? (stats?.holding ?? 0) : null, paint.held);
    const stopped = paint.isRumor ? stats?.stopped : undefined;
    // A source that restarts is active again from the beginning of the round.
    const restarted = exchange === null ? undefined : paint.affected?.restarted;
    const active =
      stopped &&
      markActive(paint.held, (node) => hasNode(stopped, node) && !hasNode(restarted, node));
    if (!isMean && !stopped) markNews(paint.held, decoder, round, final);
    return {
      values,
      paint: { ...paint, active },
      scale,
      final,
      isMean,
      holding,
      spread: stats?.spread ?? 0,
    };
  }, [known, nodes, round, exchange, exchanges, atOnce]);
}

/**
 * Writes the value that each node has at the given position into `out`.
 *
 * For a position inside a round, the round's exchanges are applied up to that position. No exchanges are applied if
 * they are not loaded yet, or if they all take effect at the end of the round (`atOnce`). In those cases, `out` gets
 * the values from the start of the round.
 */
export function valuesAt(
  decoder: HistoryDecoder,
  { round, exchange }: Position,
  exchanges: Exchanges | undefined,
  atOnce: boolean,
  out: Float64Array,
): void {
  const codes = decoder.codes(exchange === null ? round : round - 1);
  for (let node = 0; node < out.length; node++) out[node] = decoder.valueOf(codes[node]);
  if (exchange === null) return;
  restart(decoder, round, out);
  if (exchanges === undefined || atOnce) return;
  applyExchanges(out, exchanges, Math.min(exchange, exchanges.initiators.length));
}

/** Resets nodes to their start values if they restart in `round` with amnesia (without their state). */
function restart(decoder: HistoryDecoder, round: number, values: Float64Array): void {
  const restarted = decoder.rounds.find((record) => record.round === round)?.affected?.restarted;
  if (!restarted?.length) return;
  const start = decoder.codes(0);
  for (let node = 0; node < values.length; node++) {
    if (hasNode(restarted, node)) values[node] = decoder.valueOf(start[node]);
  }
}

/**
 * Returns a node's value after each round, indexed by round. The entry is null for a round that is missing from the
 * history.
 */
export function valuesOfNode(decoder: HistoryDecoder, node: number): (number | null)[] {
  const last = decoder.rounds.at(-1)?.round ?? -1;
  const values = new Array<number | null>(last + 1).fill(null);
  for (const { round } of decoder.rounds)
    values[round] = decoder.valueOf(decoder.codes(round)[node]);
  return values;
}
