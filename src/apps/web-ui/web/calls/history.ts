import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { createHistoryDecoder, type HistoryDecoder } from '../../replay/history-decoder.ts';
import { type SimulationClient, useClient } from './client.ts';
import { useConnection, whileVisible } from './connection.ts';
import { retrying } from './retrying.ts';
import { errorText } from './use-request.ts';

/**
 * The number of histories to load concurrently. It is kept low because browsers allow only six HTTP/1.1 connections per
 * server.
 */
const LOAD_CONCURRENCY = 3;
/** The approximate memory budget for all histories of a view, in bytes. */
const MAX_BYTES = 2 ** 28;

/**
 * Loads the history of a run while the tab is visible. If `place` is null, returns an empty history. After a lost
 * connection, loading starts over, and the rounds loaded earlier stay visible until the new attempt catches up.
 *
 * @example
 * const known = useHistory({ folder, graph, execution, run });
 * const distinct = useMemo(() => known.decoder.rounds.map((round) => round.distinct), [known]);
 */
export function useHistory(place: HistoryPlace | null): LoadedHistory {
  const places = place === null ? [] : [place];
  const none = useMemo(emptyHistory, []);
  return useHistories(places)[0] ?? none;
}

/** Loads the histories of several runs. Returns them in the same order. */
export function useHistories(places: readonly HistoryPlace[]): readonly LoadedHistory[] {
  const client = useClient();
  const { version } = useConnection();
  const [, setChanges] = useState(0);
  const loads = useRef(new Map<string, HistoryLoad>()).current;
  const keys = places.map(toHistoryKey);
  for (const [index, key] of keys.entries()) {
    if (!loads.has(key)) loads.set(key, { place: places[index], known: emptyHistory() });
  }

  useEffect(() => {
    for (const key of [...loads.keys()]) if (!keys.includes(key)) loads.delete(key);
    const changed = oncePerFrame(() => setChanges((changes) => changes + 1));
    const end = whileVisible((signal) => {
      const waiting = [...loads.values()].filter(({ known }) => !known.isWhole).values();
      const maxBytes = MAX_BYTES / loads.size;
      return Promise.all(
        Array.from({ length: LOAD_CONCURRENCY }, async () => {
          for (const load of waiting)
            await loadHistory(load, { client, signal, changed, most: maxBytes });
        }),
      );
    });
    return () => {
      end();
      changed.cancel();
    };
  }, [client, version, keys.join('\n')]);

  return keys.map((key) => loads.get(key)!.known);
}

function toHistoryKey({ folder, graph, execution, run, exact = false }: HistoryPlace): string {
  return JSON.stringify([folder, graph, execution, run, exact]);
}

/** Returns a function that calls `call` at most once per frame. */
function oncePerFrame(call: () => void): (() => void) & { cancel(): void } {
  let frame: number | null = null;
  const later = () => {
    frame ??= requestAnimationFrame(() => {
      frame = null;
      call();
    });
  };
  return Object.assign(later, {
    cancel: () => {
      if (frame !== null) cancelAnimationFrame(frame);
    },
  });
}

/** Identifies the run whose history is loaded. */
export interface HistoryPlace {
  readonly folder: string;
  readonly graph: string;
  /** `execution` and `run` are numbered from 1. */
  readonly execution: number;
  readonly run: number;
  /**
   * Whether to load exact node values if the aggregate is `mean`. By default, they are quantized to 256 levels. The
   * values of other aggregates are always exact.
   */
  readonly exact?: boolean;
}

/** The part of a history that has been loaded so far. It is replaced by a new object whenever more rounds arrive. */
export interface LoadedHistory {
  /** The decoder, which stays the same object while the history grows. */
  readonly decoder: HistoryDecoder;
  readonly isWhole: boolean;
  /** An error message if loading the rest of the history failed. Undefined otherwise. */
  readonly error: string | undefined;
}

/** A history that is being loaded. */
export interface HistoryLoad {
  readonly place: HistoryPlace;
  known: LoadedHistory;
}

interface LoadSettings {
  readonly client: Pick<SimulationClient, 'readHistory'>;
  readonly signal: AbortSignal;
  /** Called whenever more rounds have been loaded. */
  readonly changed: () => void;
  /** The approximate limit on the history's size in memory, in bytes. */
  readonly most: number;
}

/**
 * Loads a history until it is complete, loading fails, or the signal aborts. After a lost connection, loading starts
 * over, and the rounds loaded earlier stay visible until the new attempt catches up.
 */
export async function loadHistory(load: HistoryLoad, settings: LoadSettings): Promise<void> {
  const { client, signal, changed, most } = settings;
  const { exact = false, ...place } = load.place;
  const update = (known: Partial<LoadedHistory>) => {
    load.known = { ...load.known, ...known };
    changed();
  };
  try {
    await retrying(
      async (attempt, answered) => {
        const decoder = createHistoryDecoder(most);
        for await (const { part } of client.readHistory({ place, exact }, { signal: attempt })) {
          answered();
          if (part !== undefined) decoder.add(part);
          const shown = load.known.decoder.rounds.length;
          if (decoder.rounds.length >= shown) update({ decoder, error: undefined });
        }
        update({ decoder, isWhole: true, error: undefined });
      },
      { signal },
    );
  } catch (error) {
    if (!signal.aborted) update({ error: errorText(error) });
  }
}

/** Returns an empty history. */
export function emptyHistory(): LoadedHistory {
  return { decoder: createHistoryDecoder(), isWhole: false, error: undefined };
}
