import type { ConnectRouter, ConnectRouterOptions, ServiceImpl } from '@connectrpc/connect';
import { JobState, SimulationService } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { VERSION } from '../../../base/runtime/index.ts';
import { openProtocols, openStrategies } from '../../../simulator/plugins/index.ts';
import type { Storage } from '../../../storage/index.ts';
import { runHandlers } from '../replay/index.ts';
import { type Access, MAX_START_REQUEST_BYTES } from './access.ts';
import { createHosts, type Hosts, type HostsTarget } from './hosts.ts';
import {
  createJobs,
  examples,
  type JobsOptions,
  jobHandlers,
  type SearchHandlers,
} from './jobs/index.ts';
import { openStoredReader } from './stored/index.ts';

/** Specifies which stored simulations to serve, and how to start new simulations. */
export interface SimulationsOptions extends Omit<JobsOptions, 'graphOf'> {
  /** The opened storage for the `results` folder or bucket. */
  readonly storage: Storage;
  /** The hosts or node services that the web UI can watch. */
  readonly hosts: HostsTarget;
}

/** Stored and running simulations. */
interface Simulations {
  readonly handlers: Required<Handlers>;
  readonly searchHandlers: SearchHandlers;
  readonly hosts: Hosts;
  /** Returns the number of simulations started on this server, by state. */
  jobStates(): Record<string, number>;
  /** Stops running simulations. */
  stop(): Promise<void>;
}

/**
 * Creates all handlers of SimulationService.
 *
 * @param signal stops the worker threads when it aborts
 * @throws GossipError if a folder with custom code cannot be read
 */
export function openSimulations(
  options: SimulationsOptions,
  { mayStart, needsToken }: Access,
  signal: AbortSignal,
): Simulations {
  const { storage, limits, notice } = options;
  const hosts = createHosts(options.hosts, needsToken, signal);
  const strategies = openStrategies(options.strategies, openProtocols(options.protocols));
  const loadGraph = (folder: string, graph: string) => reader.graphOf(folder, graph);
  const jobs = createJobs({ ...options, graphOf: loadGraph });
  const { graphs, ended } = jobs;
  const reader = openStoredReader({ storage, strategies, graphs, ended, signal, notice });
  const getServer: Handlers['getServer'] = (_, { requestHeader }) => {
    const callerMayStart = mayStart((name) => requestHeader.has(name));
    return {
      version: VERSION.gossip,
      storage: storage.describe(),
      mayStart: callerMayStart,
      needsToken,
      limits,
      examples: callerMayStart ? examples() : [],
      hosts: [...hosts.target().addresses],
      hasEntries: hosts.hasEntries(),
      hasReports: true,
    };
  };

  return {
    handlers: {
      getServer,
      ...reader.handlers,
      ...runHandlers({ open: reader.openRun }),
      ...jobHandlers(jobs, reader.liveRuns),
      previewGraph: async (request) => reader.preview(await jobs.read(request)),
      ...hosts.handlers,
    },
    searchHandlers: jobs.createSearchHandlers(reader.storage),
    hosts,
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
 * Registers gossip.v1.SimulationService. It does not check who may start simulations: `createGate` does that before a
 * request gets here.
 *
 * @param handlers the handlers of the service's methods
 */
export function simulationService(
  router: ConnectRouter,
  handlers: Handlers,
  options: Pick<ConnectRouterOptions, 'interceptors' | 'shutdownSignal'>,
): void {
  router.service(SimulationService, handlers, options);
  const { startSimulations, previewGraph } = handlers;
  const large = { ...options, readMaxBytes: MAX_START_REQUEST_BYTES };
  // Register the two methods that accept file uploads again, with a higher size limit. The later registration wins.
  if (startSimulations !== undefined)
    router.rpc(SimulationService.method.startSimulations, startSimulations, large);
  if (previewGraph !== undefined)
    router.rpc(SimulationService.method.previewGraph, previewGraph, large);
}
