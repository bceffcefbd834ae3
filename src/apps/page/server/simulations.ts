import { JobState } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { VERSION } from '../../../base/runtime/index.ts';
import type { Identity } from '../../../cluster/host/client/index.ts';
import { openProtocols } from '../../../simulation/plugins/protocols/index.ts';
import { openStrategies } from '../../../simulation/plugins/strategies/index.ts';
import type { Storage } from '../../../simulation/storage/index.ts';
import { runHandlers } from '../replay/index.ts';
import type { Access } from './access.ts';
import { hosts } from './hosts.ts';
import { createJobs, examples, type JobsOptions, starting } from './jobs/index.ts';
import type { Handlers } from './simulation-service.ts';
import { openReading } from './stored/index.ts';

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
export interface Simulations {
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
  const reading = openReading({ storage, strategies, graphs, ended, signal, notice });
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
      ...starting(jobs),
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
