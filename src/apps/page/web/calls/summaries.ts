import { useEffect, useState } from 'preact/hooks';
import type {
  GetSimulationResponse,
  Simulation,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { type SimulationClient, useClient } from './client.ts';

/** A simulation to summarize. */
export type Asked = Pick<Simulation, 'folder' | 'finished'>;

/** Number of requests at a time, so that rows in sight do not delay other requests. */
const AT_ONCE = 2;

/** The summaries of a client, which rows share. */
interface Known {
  readonly answers: Map<string, Promise<GetSimulationResponse | null>>;
  readonly waiting: (() => void)[];
  running: number;
}

const known = new WeakMap<SimulationClient, Known>();

/**
 * Returns the details of a simulation for its row in a list; undefined while they load or if they cannot be read. They are
 * requested once, and again when further runs are finished.
 */
export function useSummary(asked: Asked | undefined): GetSimulationResponse | undefined {
  const client = useClient();
  const key = asked === undefined ? '' : `${asked.folder} ${asked.finished}`;
  const [loaded, setLoaded] = useState<{ key: string; value: GetSimulationResponse | null }>();
  useEffect(() => {
    if (asked === undefined || asked.finished === 0) return;
    let isOld = false;
    summaryOf(client, asked.folder, key).then((value) => {
      if (!isOld) setLoaded({ key, value });
    });
    return () => {
      isOld = true;
    };
  }, [client, key]);
  return loaded?.key === key ? (loaded.value ?? undefined) : undefined;
}

function summaryOf(
  client: SimulationClient,
  folder: string,
  key: string,
): Promise<GetSimulationResponse | null> {
  const of = known.get(client) ?? { answers: new Map(), waiting: [], running: 0 };
  known.set(client, of);
  const before = of.answers.get(key);
  if (before !== undefined) return before;
  const answer = inTurn(of, () => client.getSimulation({ folder })).catch(() => {
    // Requested again when the row is shown again.
    of.answers.delete(key);
    return null;
  });
  of.answers.set(key, answer);
  return answer;
}

async function inTurn<T>(of: Known, ask: () => Promise<T>): Promise<T> {
  if (of.running >= AT_ONCE) await new Promise<void>((resolve) => of.waiting.push(resolve));
  of.running++;
  try {
    return await ask();
  } finally {
    of.running--;
    of.waiting.shift()?.();
  }
}
