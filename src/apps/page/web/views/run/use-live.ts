import { useState } from 'preact/hooks';
import type { Job, Run } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { createHistoryDecoder } from '../../../replay/index.ts';
import { useClient } from '../../calls/client.ts';
import type { KnownHistory } from '../../calls/history.ts';
import { StreamEnded } from '../../calls/retrying.ts';
import { useStream } from '../../calls/use-request.ts';
import { isOver } from '../simulations/job-text.ts';

/** The known state of a running simulation. */
export interface Live {
  readonly job: Job | undefined;
  /** The finished runs, in the order in which they finished. */
  readonly runs: readonly Run[];
  /** The rounds of one run in progress. */
  readonly history: KnownHistory;
  /** The reason why the simulation cannot be followed. */
  readonly error: string | undefined;
}

/** Follows a running simulation, and reconnects if the connection is lost. */
export function useLive(id: string): Live {
  const client = useClient();
  const [live, setLive] = useState<Live>(() => ({
    job: undefined,
    runs: [],
    history: { decoder: createHistoryDecoder(), isWhole: false, error: undefined },
    error: undefined,
  }));
  useStream(
    async (signal, answered) => {
      const runs = new Map<string, Run>();
      const decoder = createHistoryDecoder();
      let over = false;
      for await (const message of client.followSimulation({ id }, { signal })) {
        answered();
        for (const run of message.runs) runs.set(`${run.graph}/${run.execution}/${run.run}`, run);
        if (message.part !== undefined) decoder.add(message.part);
        const { job } = message;
        over = job !== undefined && isOver(job);
        setLive((before) => ({
          job: job ?? before.job,
          runs:
            message.runs.length === 0 && before.runs.length === runs.size
              ? before.runs
              : [...runs.values()],
          // The previous run stays visible until the next one has rounds.
          history:
            message.part === undefined || decoder.rounds.length === 0
              ? before.history
              : { decoder, isWhole: false, error: undefined },
          error: undefined,
        }));
      }
      if (!over) throw new StreamEnded('the server closed the stream');
    },
    (error) => setLive((before) => ({ ...before, error })),
    [client, id],
  );
  return live;
}
