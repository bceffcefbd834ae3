import { useMemo } from 'preact/hooks';
import type { KnownHistory } from '../../../calls/history.ts';
import type { Flight } from '../../../graph/flight.ts';
import { rumorOf } from '../../../graph/paint.ts';
import {
  type Exchange,
  exchangeAt,
  exchangeText,
  type KnownExchanges,
} from '../playback/exchanges.ts';
import { exchangesAt, positionAt, type Time } from '../playback/stepping.ts';
import { lastRoundOf } from '../playback/use-moments.ts';
import type { Position } from '../run-params.ts';
import { momentText } from '../words.ts';
import { type ShownValues, useShown } from './shown-values.ts';

/** A run at a moment, ready to be drawn. */
export interface Track {
  readonly shown: ShownValues;
  readonly position: Position;
  /** The last exchange, while it is highlighted; null: none. */
  readonly exchange: Exchange | null;
  readonly flight: Flight | null;
  /** Descriptions of the moment and of the exchange; the latter is empty if there is none. */
  readonly text: string;
  readonly exchangeText: string;
}

interface TrackSettings {
  readonly known: KnownHistory;
  readonly names: readonly string[];
  readonly exchanges: KnownExchanges;
  readonly time: Time;
  /** The position at this time; absent: the last one up to it. It tells a round's last exchange from the end of the round. */
  readonly position?: Position;
  /** Whether all exchanges of a round take effect at its end. */
  readonly isAtOnce: boolean;
}

/** Returns a run at a time, or at its end if it is over before; null until it is loaded. */
export function useTrack(settings: TrackSettings): Track | null {
  const { known, names, exchanges, time, isAtOnce } = settings;
  const { beginning } = known.decoder;
  const last = lastRoundOf(known);
  const countOf = (round: number) => exchanges.of(round)?.initiators.length ?? null;
  const now = Math.min(time, last);
  const isNamed = settings.position !== undefined && settings.position.round <= last;
  const position = isNamed ? settings.position! : positionAt(now, countOf);
  const within = position.exchange === null ? undefined : exchanges.of(position.round);
  const shown = useShown(known, names.length, position, within, isAtOnce);
  const next = exchanges.of(Math.floor(now + 1e-6) + 1);
  const final = beginning?.final ?? 0;
  const flight = useMemo(() => {
    if (next === undefined || isStill()) return null;
    const at = exchangesAt(now, next.initiators.length);
    // At a whole number of exchanges, the last one is highlighted instead.
    const isMoving = Math.abs(at - Math.round(at)) > 1e-3;
    return isMoving ? { exchanges: next, at, isAtOnce, final } : null;
  }, [next, now, isAtOnce, final]);
  const exchange = useMemo(
    () =>
      within === undefined || position.exchange === null || flight !== null
        ? null
        : exchangeAt(within, position.exchange - 1),
    [within, position.exchange, flight === null],
  );
  if (shown === null) return null;
  const text = momentText({
    ...shown,
    isRumor: shown.paint.isRumor ?? false,
    affected: shown.paint.affected,
    position,
    last,
    isWhole: beginning?.lastRound !== undefined || known.isWhole,
    exchanges: countOf(position.round),
    nodes: names.length,
  });
  return {
    shown,
    position,
    exchange,
    flight,
    text,
    exchangeText:
      exchange === null ? '' : exchangeText(exchange, names, isAtOnce, rumorOf(beginning)),
  };
}

/** Returns whether the user prefers pictures that do not move. */
function isStill(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}
