import { useRef, useState } from 'preact/hooks';
import { useClient } from '../../calls/client.ts';
import { useConnection } from '../../calls/connection.ts';
import { StreamEnded } from '../../calls/retrying.ts';
import { useStream } from '../../calls/use-request.ts';
import { initialWatchedState, type WatchedState, withMessage } from './watched.ts';

/**
 * Subscribes to the state of the hosts, and rerenders the calling component at most once per frame when that state
 * changes.
 */
export function useWatched(): { watched: WatchedState; error: string | null } {
  const client = useClient();
  const { version } = useConnection();
  const [watched, setWatched] = useState(initialWatchedState);
  const [error, setError] = useState<string | null>(null);
  const frame = useRef<number | null>(null);
  useStream(
    async (signal, answered) => {
      let now = initialWatchedState();
      const draw = () => {
        frame.current = null;
        setWatched(now);
      };
      for await (const message of client.watchHosts({ includesDownNodes: true }, { signal })) {
        answered();
        setError(null);
        now = withMessage(now, message);
        frame.current ??= requestAnimationFrame(draw);
      }
      throw new StreamEnded('the server closed the stream');
    },
    setError,
    [client, version],
  );
  return { watched, error };
}
