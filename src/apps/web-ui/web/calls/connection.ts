import { Code, ConnectError } from '@connectrpc/connect';
import { createContext } from 'preact';
import { useContext, useEffect, useState } from 'preact/hooks';
import type { Job, RunPlace } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { SimulationClient } from './client.ts';
import { retrying, retryNow, StreamEnded } from './retrying.ts';

/** The state of the connection to the server. */
export interface ConnectionState {
  /**
   * - `connecting`: the server has not responded yet;
   * - `connected`: the stream is open;
   * - `away`: the server is unreachable, and the web UI is retrying;
   * - `none`: there is no server, as in an exported page.
   */
  readonly state: 'connecting' | 'connected' | 'away' | 'none';
  /** The time of the next reconnection attempt, in milliseconds since the epoch, or null if none is scheduled. */
  readonly nextAttempt: number | null;
  /**
   * The number of reconnections so far. Data may have changed during an outage, so requests must be repeated when this
   * number changes. `useRequest` does that automatically.
   */
  readonly version: number;
  /** The queued, running and recently finished simulations, in the order in which the RPC WatchServer lists them. */
  readonly jobs: readonly Job[];
  /** The live runs that are in progress. */
  readonly liveRuns: readonly RunPlace[];
}

const INITIAL_STATE: ConnectionState = {
  state: 'connecting',
  nextAttempt: null,
  version: 0,
  jobs: [],
  liveRuns: [],
};

/** The source of the connection state. It wraps a single stream of the RPC WatchServer, which all views share. */
interface ConnectionSource {
  now(): ConnectionState;
  /** Calls `changed` on every change. Returns a function that unsubscribes. */
  subscribe(changed: () => void): () => void;
  /** Watches the server while the browser tab is visible. Returns a function that stops watching. */
  start(): () => void;
}

/** Creates the web UI's connection to the server. It does nothing until `start` is called. */
export function createConnection(client: SimulationClient): ConnectionSource {
  let connection = INITIAL_STATE;
  const listeners = new Set<() => void>();
  const change = (changes: Partial<ConnectionState>) => {
    connection = { ...connection, ...changes };
    for (const changed of listeners) changed();
  };

  async function watch(signal: AbortSignal, answered: () => void): Promise<never> {
    try {
      for await (const { jobs, liveRuns } of client.watchServer({}, { signal })) {
        answered();
        const back = connection.state === 'away';
        const version = connection.version + (back ? 1 : 0);
        change({ state: 'connected', nextAttempt: null, version, jobs, liveRuns });
        if (back) retryNow();
      }
    } catch (error) {
      if (error instanceof ConnectError && error.code === Code.Unimplemented) throw error;
      throw new StreamEnded('the connection was lost', { cause: error });
    }
    throw new StreamEnded('the server closed the stream');
  }

  const onUnreachable = (_: unknown, nextAttempt: number) => change({ state: 'away', nextAttempt });
  const watchOn = (signal: AbortSignal) =>
    retrying(watch, { signal, onUnreachable }).catch(() => {
      if (!signal.aborted) change({ state: 'none', nextAttempt: null, jobs: [] });
    });

  return {
    now: () => connection,
    subscribe: (changed) => {
      listeners.add(changed);
      return () => listeners.delete(changed);
    },
    start: () => whileVisible(watchOn),
  };
}

const ConnectionContext = createContext<ConnectionSource | null>(null);

/** Provides the connection to all components below it. */
export const ConnectionProvider = ConnectionContext.Provider;

/** Returns the state of the connection, and renders the component again when it changes. */
export function useConnection(): ConnectionState {
  const source = useContext(ConnectionContext);
  const [connection, setConnection] = useState(source?.now() ?? INITIAL_STATE);
  useEffect(() => {
    if (source === null) return;
    const changed = () => setConnection(source.now());
    changed();
    return source.subscribe(changed);
  }, [source]);
  return connection;
}

/** Returns the queued, running and recently finished simulations. */
export function useJobs(): readonly Job[] {
  return useConnection().jobs;
}

/**
 * Runs `work` while the tab is visible. It aborts the work when the tab is hidden, and restarts it when the tab is
 * shown again. This keeps hidden tabs from using up the six HTTP/1.1 connections that browsers allow per server.
 * Returns a function that stops the work.
 */
export function whileVisible(work: (signal: AbortSignal) => Promise<unknown>): () => void {
  let controller: AbortController | null = null;
  const change = () => {
    if (document.hidden) {
      controller?.abort(new DOMException('the tab is hidden', 'AbortError'));
      controller = null;
    } else if (controller === null) {
      controller = new AbortController();
      void work(controller.signal);
    }
  };
  document.addEventListener('visibilitychange', change);
  change();
  return () => {
    document.removeEventListener('visibilitychange', change);
    controller?.abort(new DOMException('no longer needed', 'AbortError'));
  };
}
