import type { Schedule as ScheduleCode } from '../../../../../../base/gen/gossip/v1/host_pb.ts';
import { Schedule } from '../../../../../../base/gen/gossip/v1/host_pb.ts';
import type { Simulation } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useClient } from '../../../calls/client.ts';
import { type HistoryPlace, type KnownHistory, useHistory } from '../../../calls/history.ts';
import { useAnswer } from '../../../calls/use-request.ts';

/** The run beside another: the same repetition on the same graph, of another simulation. */
export interface Beside {
  readonly simulation: Simulation | undefined;
  readonly place: HistoryPlace;
  readonly known: KnownHistory;
  readonly error: string | undefined;
}

/** Loads the run beside another. An empty folder loads nothing. */
export function useBeside(folder: string, { graph, run, exact }: HistoryPlace): Beside {
  const client = useClient();
  const { value, error } = useAnswer(
    (signal) =>
      folder === ''
        ? Promise.resolve(undefined)
        : client.getSimulation({ folder }, { signal }).then((about) => about.simulation),
    [client, folder],
  );
  const place = { folder, graph, execution: 1, run, exact };
  const known = useHistory(folder === '' ? null : place);
  return { simulation: value, place, known, error: error ?? known.error };
}

/** Returns whether all exchanges of a round take effect at its end. */
export function isAtOnce(schedule: ScheduleCode | undefined): boolean {
  return schedule === Schedule.SYNCHRONOUS;
}
