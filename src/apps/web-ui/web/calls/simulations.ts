import { useEffect, useState } from 'preact/hooks';
import type { Search } from '../../../../base/gen/gossip/v1/best_pb.ts';
import { JobState, type Simulation } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useClient } from './client.ts';
import { useConnection } from './connection.ts';
import { retrying } from './retrying.ts';
import { errorText } from './use-request.ts';

/** The stored simulations that have been loaded so far. */
export interface StoredSimulations {
  readonly simulations: readonly Simulation[];
  /** Messages about folders that could not be read. */
  readonly problems: readonly string[];
  /** Whether all simulations are loaded. */
  readonly isComplete: boolean;
  readonly error: string | undefined;
}

const INITIAL_STATE: StoredSimulations = {
  simulations: [],
  problems: [],
  isComplete: false,
  error: undefined,
};

/**
 * Loads all stored simulations, page by page. Reloads them when a simulation or a live run ends, and after reconnecting
 * to the server.
 *
 * @param searches if given, the end of one of these also reloads them
 */
export function useSimulations(searches: readonly Search[] = []): StoredSimulations {
  const client = useClient();
  const { version, jobs, liveRuns } = useConnection();
  const [stored, setStored] = useState(INITIAL_STATE);
  const ended = [...jobs, ...searches]
    .filter(({ state }) => state >= JobState.FINISHED)
    .map(({ id }) => id);
  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    list().catch((error) => {
      if (!signal.aborted) setStored((before) => ({ ...before, error: errorText(error) }));
    });
    return () => controller.abort();

    async function list() {
      let read = INITIAL_STATE;
      let pageToken = '';
      do {
        const request = { pageToken };
        const page = await retrying(() => client.listSimulations(request, { signal }), { signal });
        pageToken = page.nextPageToken;
        read = {
          ...read,
          simulations: [...read.simulations, ...page.simulations, ...page.timed],
          problems: [...read.problems, ...page.problems],
          isComplete: pageToken === '',
        };
        const now = read;
        // During a reload, keep showing the previous complete list until the new one is complete.
        setStored((before) => (before.isComplete && !now.isComplete ? before : now));
      } while (pageToken !== '');
    }
  }, [client, version, ended.join(' '), JSON.stringify(liveRuns)]);
  return stored;
}
