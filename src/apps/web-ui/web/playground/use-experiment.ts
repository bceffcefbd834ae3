import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect';
import { useRef } from 'preact/hooks';
import type { SimulationService } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { loadSetup } from '../../../../simulator/model/setup.ts';
import { BUILTIN_CODE } from '../../replay/builtin-code.ts';
import { createReplay, openReplay, runHandlers } from '../../replay/index.ts';
import { useWork } from '../work/use-work.ts';
import type { Experiment, ExperimentChoices } from './experiment.ts';
import GameWorker from './experiment.worker.ts?worker&inline';

/** All completed experiments, keyed by the JSON of their choices. */
const experiments = new Map<string, Experiment>();

/** Creates the worker of the playground. */
export const startWorker = (): Worker => new GameWorker();

/**
 * Runs an experiment in a worker, or nothing for null. Keeps returning the previous experiment until the new one has
 * finished.
 */
export function useExperiment(choices: ExperimentChoices | null): {
  game: Experiment | null;
  problem: string;
  isRunning: boolean;
} {
  const [work] = useWork(startWorker, choices === null ? [] : [choices], experiments);
  const latest = useRef<Experiment | null>(null);
  if (choices === null) return { game: null, problem: '', isRunning: false };
  const { found, problem = '', isOver } = work;
  latest.current = found ?? latest.current;
  return { game: latest.current, problem, isRunning: !isOver };
}

/**
 * Implements the SimulationService methods that display runs, for experiments that ran in the browser. In a request for
 * a run, `folder` is the experiment's key and `execution` is the side, numbered from 1. In a request for a graph,
 * `folder` is the `graphKey`.
 */
export function createExperimentHandlers(): Partial<ServiceImpl<typeof SimulationService>> {
  const missing = () => new ConnectError('this experiment has not been run', Code.NotFound);
  return {
    ...runHandlers({
      async open({ folder, execution, run }) {
        const experiment = [...experiments.values()].find(({ key }) => key === folder);
        const side = experiment?.sides[execution - 1];
        if (experiment === undefined || side === undefined) throw missing();
        const host = await loadSetup(side.setup, BUILTIN_CODE);
        const replay = createReplay({ host, maxRounds: side.maxRounds }, run);
        return openReplay(replay, experiment.graph.names, side.rows[run - 1]?.num_rounds ?? null);
      },
    }),
    getServer: () => ({}),
    getGraph({ folder }) {
      const experiment = [...experiments.values()].find(({ graphKey }) => graphKey === folder);
      if (experiment === undefined) throw missing();
      return { graph: { name: 'graph', ...experiment.graph } };
    },
  };
}
