import type { OpenHost } from '../../simulator/engine/host.conformance.ts';
import type { Processes } from './processes.ts';
import { createRemoteHosts } from './remote-host.ts';
import type { RemoteRun } from './remote-run.ts';

/** For tests: returns all nodes of these processes as one host, which executes one run at a time. */
export function openHostOn({ remotes, kill }: Processes, nodesPerHost: number): OpenHost {
  const hosts = createRemoteHosts(remotes, nodesPerHost);
  let run: RemoteRun | null = null;
  const configured = () => {
    if (run === null) throw new Error('the host is not configured');
    return run;
  };
  const stop = async () => {
    run = null;
    await kill();
  };
  return {
    host: {
      async configure(configuration) {
        [run] = await hosts.configure(configuration);
      },
      reset: async (repetition) => configured().reset(repetition),
      runRound: async (round) => configured().runRound(round),
      values: async () => configured().values(),
      participations: async () => configured().participations(),
      faults: () => configured().faults!(),
      damage: async () => configured().damage!(),
      stop,
    },
    cleanup: stop,
  };
}
