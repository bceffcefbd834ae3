import { type HistoryDecoder, hasNode } from '../../../../replay/index.ts';
import { applyExchanges, type Exchanges } from '../playback/exchanges.ts';
import type { Position } from '../run-params.ts';

/**
 * Writes the values of the nodes at a moment into `out`, by node. Within a round, applies the exchanges so far. If they
 * are not loaded, or take effect together at the end of the round, writes the values before the round.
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

/** Gives nodes their start values if they come back with amnesia in a round. */
function restart(decoder: HistoryDecoder, round: number, values: Float64Array): void {
  const restarted = decoder.rounds.find((one) => one.round === round)?.affected?.restarted;
  if (!restarted?.length) return;
  const start = decoder.codes(0);
  for (let node = 0; node < values.length; node++) {
    if (hasNode(restarted, node)) values[node] = decoder.valueOf(start[node]);
  }
}

/** Returns the values of a node by round; null for rounds that the history omits. */
export function valuesOfNode(decoder: HistoryDecoder, node: number): (number | null)[] {
  const last = decoder.rounds.at(-1)?.round ?? -1;
  const values = new Array<number | null>(last + 1).fill(null);
  for (const { round } of decoder.rounds)
    values[round] = decoder.valueOf(decoder.codes(round)[node]);
  return values;
}
