import type { ConnectRouter, ConnectRouterOptions, ServiceImpl } from '@connectrpc/connect';
import { JobState, SimulationService } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { VERSION } from '../../../base/runtime/index.ts';
import type { Identity } from '../../../cluster/host/client/index.ts';
import { openProtocols, openStrategies } from '../../../simulation/plugins/index.ts';
import type { Storage } from '../../../simulation/storage/index.ts';
import { runHandlers } from '../replay/index.ts';
import { type Access, LARGEST_START } from './access.ts';
import { hosts } from './hosts.ts';
import { createJobs, examples, type JobsOptions, jobHandlers } from './jobs/index.ts';
import { openStoredReader } from './stored/index.ts';

/** The simulations to serve, and the options for starting new ones. */
export interface SimulationsOptions extends Omit<JobsOptions, 'graphOf'> {
  /** The storage of `results`. */
  readonly storage: Storage;
  /** Addresses of the hosts that the page can watch, as "host:port". */
  readonly hosts: readonly string[];
  /** Token and certificate for the connections to them. */
  readonly identity: Identity;
}

/** Stored and running simulations. */
interface Simulations {
  readonly handlers: Required<Handlers>;
  /** Returns the number of simulations started on this server, by state. */
  jobStates(): Record<string, number>;
  /** Stops running simulations. */
  stop(): Promise<void>;
}

/**
 * Creates all handlers of SimulationService.
 *
 * @param signal stops threads
 * @throws GossipError if a folder with custom code cannot be read
 */
export function openSimulations(
  options: SimulationsOptions,
  { mayStart, needsToken }: Access,
  signal: AbortSignal,
): Simulations {
  const { storage, limits, hosts: addresses, identity, notice } = options;
  const strategies = openStrategies(options.strategies, openProtocols(options.protocols));
  const graphOf = (folder: string, graph: string) => reading.graphOf(folder, graph);
  const jobs = createJobs({ ...options, graphOf });
  const { graphs, ended } = jobs;
  const reading = openStoredReader({ storage, strategies, graphs, ended, signal, notice });
  const getServer = () => ({
    version: VERSION.gossip,
    storage: storage.describe(),
    mayStart,
    needsToken,
    limits,
    examples: mayStart ? examples() : [],
    hosts: [...addresses],
    hasReports: true,
  });

  return {
    handlers: {
      getServer,
      ...reading.handlers,
      ...runHandlers({ open: reading.openRun }),
      ...jobHandlers(jobs, reading.liveRuns),
      previewGraph: async (request) => reading.preview(await jobs.read(request)),
      ...hosts({ addresses, identity, signal }),
    },
    jobStates() {
      const [, ...states] = Object.entries(JobState);
      const all = jobs.list();
      const count = (wanted: JobState) => all.filter(({ state }) => state === wanted).length;
      return Object.fromEntries(states.map(([name, state]) => [name.toLowerCase(), count(state)]));
    },
    stop: () => jobs.stop(),
  };
}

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
