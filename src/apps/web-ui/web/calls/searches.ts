/** Calls BestService, which only a server has. */
import { createClient } from '@connectrpc/connect';
import { useState } from 'preact/hooks';
import { BestService, type Search } from '../../../../base/gen/gossip/v1/best_pb.ts';
import { useConnection } from './connection.ts';
import { StreamEnded } from './retrying.ts';
import { createServerTransport } from './transport.ts';
import { useStream } from './use-request.ts';

/** The client for searches. */
export const bestClient = createClient(BestService, createServerTransport());

/** Returns the queued, running, recently ended and stored searches, or undefined until the server has listed them. */
export function useSearches(): readonly Search[] | undefined {
  const isConnected = useConnection().state === 'connected';
  const [searches, setSearches] = useState<readonly Search[]>();
  useStream(
    async (signal, answered) => {
      if (!isConnected) return;
      for await (const response of bestClient.watchSearches({}, { signal })) {
        answered();
        setSearches(response.searches);
      }
      throw new StreamEnded('the server closed the stream');
    },
    // The banner reports a lost connection, and the stream starts again with the next one.
    () => {},
    [isConnected],
  );
  return searches;
}
