import { useMemo } from 'preact/hooks';
import type { LoadedHistory } from '../../../calls/history.ts';
import type { Flight } from '../../../graph/flight.ts';
import { getRumorValue } from '../../../graph/paint.ts';
import {
  type Exchange,
  exchangeAt,
  exchangeText,
  type LoadedExchanges,
} from '../playback/exchanges.ts';
import { exchangesAt, positionAt, type Time } from '../playback/stepping.ts';
import { lastKnownRound } from '../playback/use-moments.ts';
import type { Position } from '../run-params.ts';
import { describeEnding, momentText } from '../words.ts';
import { type ShownValues, useShown } from './shown-values.ts';

/** Everything needed to draw a run at one moment. */
export interface Track {
  readonly shown: ShownValues;
  readonly position: Position;
  /** The exchange to highlight, which is the most recently completed exchange. Null if no exchange is highlighted. */
  readonly exchange: Exchange | null;
  readonly flight: Flight | null;
  /** `text` describes the moment. `exchangeText` describes the highlighted exchange, and is empty if there is none. */
  readonly text: string;
  readonly exchangeText: string;
  /** At the end of a run that has not converged, why it ended. */
  readonly endingText?: string;
}

interface TrackSettings {
  readonly known: LoadedHistory;
  readonly names: readonly string[];
  readonly exchanges: LoadedExchanges;
  readonly time: Time;
  /**
   * The position that corresponds to `time`. It can be given explicitly because `time` is ambiguous: a round's last
   * exchange and the end of that round have the same time. Defaults to the last position at or before `time`.
   */
  readonly position?: Position;
  /** Whether all exchanges of a round take effect together at the end of the round. */
  readonly isAtOnce: boolean;
}

/**
 * Returns the state of a run at the given time, or its final state if the run ends earlier. Returns null until the run
 * is loaded.
 */
export function useTrack(settings: TrackSettings): Track | null {
  const { known, names, exchanges, time, isAtOnce } = settings;
  const { beginning } = known.decoder;
  const last = lastKnownRound(known);
  const countExchanges = (round: number) => exchanges.of(round)?.initiators.length ?? null;
  const now = Math.min(time, last);
  const hasPosition = settings.position !== undefined && settings.position.round <= last;
  const position = hasPosition ? settings.position! : positionAt(now, countExchanges);
  const within = position.exchange === null ? undefined : exchanges.of(position.round);
  const shown = useShown(known, names.length, position, within, isAtOnce);
  const next = exchanges.of(Math.floor(now + 1e-6) + 1);
  const final = beginning?.final ?? 0;
  const flight = useMemo(() => {
    if (next === undefined || prefersReducedMotion()) return null;
    const at = exchangesAt(now, next.initiators.length);
    // Between two exchanges, nothing is animated; the most recent exchange is highlighted instead.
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
  // The nodes of an epidemic ask for nothing.
  const verb = shown.paint.active === undefined ? 'asked' : 'contacted';
  const text = momentText({
    ...shown,
    isRumor: shown.paint.isRumor ?? false,
    affected: shown.paint.affected,
    active: shown.paint.active,
    position,
    last,
    isWhole: beginning?.lastRound !== undefined || known.isWhole,
    exchanges: countExchanges(position.round),
    nodes: names.length,
  });
  const isAtEnd = position.round === last && position.exchange === null;
  return {
    shown,
    position,
    exchange,
    flight,
    text,
    endingText: isAtEnd ? describeEnding(known.decoder.rounds.at(-1)?.ending) : '',
    exchangeText:
      exchange === null
        ? ''
        : exchangeText(exchange, names, isAtOnce, getRumorValue(beginning), verb),
  };
}

function prefersReducedMotion(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}
