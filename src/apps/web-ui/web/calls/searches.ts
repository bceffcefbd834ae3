/** Calls BestService. */
import { createClient, type Transport } from '@connectrpc/connect';
import { useState } from 'preact/hooks';
import { BestService, type Search } from '../../../../base/gen/gossip/v1/best_pb.ts';
import { useConnection } from './connection.ts';
import { StreamEnded } from './retrying.ts';
import { createServerTransport } from './transport.ts';
import { useStream } from './use-request.ts';

/** The client for searches. */
export let bestClient = createClient(BestService, createServerTransport());

/** Lets an exported page answer in the place of a server. It must be called before the first render. */
export function setSearchTransport(transport: Transport): void {
  bestClient = createClient(BestService, transport);
}

/** Returns the queued, running, recently ended and stored searches, or undefined until the server has listed them. */
export function useSearches(): readonly Search[] | undefined {
  const { state } = useConnection();
  const [searches, setSearches] = useState<readonly Search[]>();
  useStream(
    async (signal, answered) => {
      if (state !== 'connected' && state !== 'none') return;
      for await (const response of bestClient.watchSearches({}, { signal })) {
        answered();
        setSearches(response.searches);
      }
      // The searches of an exported page never change.
      if (state === 'connected') throw new StreamEnded('the server closed the stream');
    },
    // The banner reports a lost connection, and the stream starts again with the next one.
    () => {},
    [state],
  );
  return searches;
}
