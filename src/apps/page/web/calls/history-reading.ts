import { createHistoryDecoder, type HistoryDecoder } from '../../replay/index.ts';
import type { SimulationClient } from './client.ts';
import { retrying } from './retrying.ts';
import { errorText } from './use-request.ts';

/** The run of a history. */
export interface HistoryPlace {
  readonly folder: string;
  readonly graph: string;
  /** Both from 1. */
  readonly execution: number;
  readonly run: number;
  /** Whether values are exact for mean too, instead of rounded to 256 steps. */
  readonly exact?: boolean;
}

/** The loaded part of a history. A new object replaces it whenever more is loaded. */
export interface KnownHistory {
  /** The decoder, which stays the same object while the history grows. */
  readonly decoder: HistoryDecoder;
  readonly isWhole: boolean;
  /** The reason why the rest cannot be loaded. */
  readonly error: string | undefined;
}

/** A history that is being loaded. */
export interface Reading {
  readonly place: HistoryPlace;
  known: KnownHistory;
}

export interface ReadingSettings {
  readonly client: Pick<SimulationClient, 'readHistory'>;
  readonly signal: AbortSignal;
  /** Called when more is loaded. */
  readonly changed: () => void;
  /** Approximate limit of the history's size in memory, in bytes. */
  readonly most: number;
}

/**
 * Loads a history until it is complete, fails, or the signal aborts. After a lost connection it starts again, and the
 * part loaded before stays visible until the new one is as long.
 */
export async function readOn(reading: Reading, settings: ReadingSettings): Promise<void> {
  const { client, signal, changed, most } = settings;
  const { exact = false, ...place } = reading.place;
  const know = (known: Partial<KnownHistory>) => {
    reading.known = { ...reading.known, ...known };
    changed();
  };
  try {
    await retrying(
      async (attempt, answered) => {
        const decoder = createHistoryDecoder(most);
        for await (const { part } of client.readHistory({ place, exact }, { signal: attempt })) {
          answered();
          if (part !== undefined) decoder.add(part);
          const shown = reading.known.decoder.rounds.length;
          if (decoder.rounds.length >= shown) know({ decoder, error: undefined });
        }
        know({ decoder, isWhole: true, error: undefined });
      },
      { signal },
    );
  } catch (error) {
    if (!signal.aborted) know({ error: errorText(error) });
  }
}

/** Returns an empty history. */
export function nothing(): KnownHistory {
  return { decoder: createHistoryDecoder(), isWhole: false, error: undefined };
}
