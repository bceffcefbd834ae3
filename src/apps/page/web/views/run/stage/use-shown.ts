import { useMemo, useRef } from 'preact/hooks';
import { Aggregate } from '../../../../../../base/gen/gossip/v1/host_pb.ts';
import type { KnownHistory } from '../../../calls/history.ts';
import {
  createPaint,
  markHolding,
  markNews,
  type Paint,
  paintOf,
  type Scale,
} from '../../../graph/paint.ts';
import { isRumor } from '../../../graph/rumor.ts';
import type { Exchanges } from '../playback/exchanges.ts';
import type { Position } from '../run-params.ts';
import { valuesAt } from './shown-values.ts';

/** The values and colors of a moment of a run. */
export interface Shown {
  /** By node; the same array at all moments. */
  readonly values: Float64Array;
  readonly paint: Paint;
  readonly scale: Scale;
  readonly final: number;
  readonly isMean: boolean;
  /** The number of nodes with the final value or, for mean, within the tolerance of it. */
  readonly holding: number;
  readonly spread: number;
}

/** Returns the values and colors of the nodes at a moment; null until the first round is loaded. */
export function useShown(
  known: KnownHistory,
  nodes: number,
  position: Position,
  exchanges: Exchanges | undefined,
  atOnce: boolean,
): Shown | null {
  const room = useRef({ values: new Float64Array(0), paint: createPaint(0) });
  const { round, exchange } = position;
  return useMemo(() => {
    const { decoder } = known;
    const { beginning, rounds } = decoder;
    if (beginning === null || rounds.length === 0 || beginning.nodes !== nodes) return null;
    if (room.current.values.length !== nodes) {
      room.current = { values: new Float64Array(nodes), paint: createPaint(nodes) };
    }
    const { values } = room.current;
    valuesAt(decoder, position, exchanges, atOnce, values);
    const isMean = beginning.aggregate === Aggregate.MEAN;
    const scale = { low: beginning.least, high: beginning.greatest };
    const paint = {
      ...paintOf(values, scale, null, room.current.paint),
      isRumor: isRumor(beginning),
      affected: rounds.findLast((one) => one.round <= round)?.affected,
    };
    // Within a round, the figures before it apply: they are counted only after rounds.
    const over = exchange === null ? round : round - 1;
    const figures = rounds.findLast((one) => one.round <= over);
    const { final } = beginning;
    const holding = markHolding(values, final, isMean ? (figures?.holding ?? 0) : null, paint.held);
    if (!isMean) markNews(paint.held, decoder, round, final);
    return { values, paint, scale, final, isMean, holding, spread: figures?.spread ?? 0 };
  }, [known, nodes, round, exchange, exchanges, atOnce]);
}
