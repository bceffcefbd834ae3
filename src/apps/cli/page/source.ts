import {
  Code,
  ConnectError,
  createClient,
  createRouterTransport,
  type Interceptor,
} from '@connectrpc/connect';
import { GossipError } from '../../../base/errors/index.ts';
import { SimulationService } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { runHandlers } from '../../page/replay/index.ts';
import { openStoredReader, type StoredReaderOptions } from '../../page/server/stored/index.ts';

/** Opens the simulations of a storage through the service that the page of a server uses. */
export function openSource(options: Omit<StoredReaderOptions, 'graphs' | 'ended'>) {
  const { handlers, openRun } = openStoredReader({ ...options, graphs: new Map(), ended: () => 0 });
  const transport = createRouterTransport(
    ({ service }) => {
      service(SimulationService, { ...handlers, ...runHandlers({ open: openRun }) });
    },
    { router: { interceptors: [asConnectErrors] } },
  );
  return { client: createClient(SimulationService, transport), openRun };
}

/** Keeps the messages of GossipErrors, which the service would otherwise replace. */
const asConnectErrors: Interceptor = (next) => async (request) => {
  try {
    return await next(request);
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    throw new ConnectError(error.message, Code.InvalidArgument, undefined, undefined, error);
  }
};
