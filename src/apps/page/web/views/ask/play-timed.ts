import type { TimedOptions } from '../../../../library/options.ts';
import { simulateNodes } from '../../../../library/simulate-with.ts';

/** One of the simulations that answer a question. */
export interface Side {
  /** What tells it from the other sides, as it stands within a sentence. */
  readonly label: string;
  readonly options: TimedOptions & { readonly nodes: number };
}

/** What a worker is asked to play in time. */
export interface TimedRequest {
  readonly options: Side['options'];
}

/**
 * Plays a request with the library. Resolves to the rows that `gossip run` writes, and tells those so far after each run.
 *
 * @throws GossipError if an option is invalid
 */
export async function playTimed(
  { options }: TimedRequest,
  tell: (rows: unknown) => void,
): Promise<unknown> {
  return (await simulateNodes(options, () => {}, tell)).rows;
}
