import type { ServiceImpl } from '@connectrpc/connect';
import type { SimulationService } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { Jobs } from './jobs.ts';

type Handlers = Pick<
  ServiceImpl<typeof SimulationService>,
  'startSimulations' | 'followSimulation' | 'cancelSimulation' | 'watchServer'
>;

/** Returns the handlers of SimulationService that start and follow simulations. */
export function starting(jobs: Jobs): Handlers {
  return {
    startSimulations: (request) => jobs.start(request),
    followSimulation: ({ id }, context) => jobs.follow(id, context.signal),
    async cancelSimulation({ id }) {
      await jobs.cancel(id);
      return {};
    },
    watchServer: (_, context) => jobs.watch(context.signal),
  };
}
