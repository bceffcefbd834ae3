import type { LoadedHistory } from '../../../calls/history.ts';
import { count } from '../../../format.ts';
import { momentText } from '../words.ts';
import { useShown } from './shown-values.ts';
import type { Track } from './use-track.ts';

/** Returns the most recent round that has been received for a run, or null before the first. */
export function useLatestRound(history: LoadedHistory, nodes: number): Track | null {
  const { beginning, rounds } = history.decoder;
  const round = rounds.at(-1)?.round ?? 0;
  const position = { round, exchange: null };
  const shown = useShown(history, nodes, position, undefined, false);
  if (shown === null || beginning === null) return null;
  const { isRumor = false, affected } = shown.paint;
  const now = momentText({
    ...shown,
    isRumor,
    affected,
    position,
    last: beginning.lastRound ?? round,
    isWhole: beginning.lastRound !== undefined,
    exchanges: null,
    nodes,
  });
  const text = `run ${count(beginning.place?.run ?? 1)}, ${now}`;
  return { shown, position, text, exchange: null, flight: null, exchangeText: '' };
}
