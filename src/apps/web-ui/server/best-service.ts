import type { ConnectRouter, ConnectRouterOptions } from '@connectrpc/connect';
import { BestService } from '../../../base/gen/gossip/v1/best_pb.ts';
import { MAX_START_REQUEST_BYTES } from './access.ts';
import type { SearchHandlers } from './jobs/index.ts';

/** Registers gossip.v1.BestService. `createGate` has checked who may start a search before a request gets here. */
export function bestService(
  router: ConnectRouter,
  handlers: SearchHandlers,
  options: Pick<ConnectRouterOptions, 'interceptors' | 'shutdownSignal'>,
): void {
  router.service(BestService, handlers, options);
  // This method accepts file uploads. The later registration wins.
  const large = { ...options, readMaxBytes: MAX_START_REQUEST_BYTES };
  router.rpc(BestService.method.startSearch, handlers.startSearch, large);
}
