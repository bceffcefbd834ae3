import type { ConnectRouter, ConnectRouterOptions, ServiceImpl } from '@connectrpc/connect';
import { SimulationService } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { LARGEST_START } from './access.ts';

/** Handlers of the methods of SimulationService. */
export type Handlers = Partial<ServiceImpl<typeof SimulationService>>;

/**
 * Registers gossip.v1.SimulationService. The gate in front of it checks who may start simulations.
 *
 * @param handlers the handlers of its methods
 */
export function simulationService(
  router: ConnectRouter,
  handlers: Handlers,
  options: Pick<ConnectRouterOptions, 'interceptors' | 'shutdownSignal'>,
): void {
  router.service(SimulationService, handlers, options);
  const { startSimulations, previewGraph } = handlers;
  const large = { ...options, readMaxBytes: LARGEST_START };
  // The second registration of a method replaces the first one.
  if (startSimulations !== undefined)
    router.rpc(SimulationService.method.startSimulations, startSimulations, large);
  if (previewGraph !== undefined)
    router.rpc(SimulationService.method.previewGraph, previewGraph, large);
}
