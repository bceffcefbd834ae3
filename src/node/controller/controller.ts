import { throwIfStopping } from '../../server/call-error.ts';
import type { TurnParts, Turns } from './turns.ts';

/** What the handlers of a node's calls act on. */
export interface NodeController extends Turns, Pick<TurnParts, 'node' | 'stopping'> {
  /** When the node started, as a time of `Date.now()`. */
  readonly startedAt: number;
  /** Keeps an int32 if it is smaller, and returns the value afterward. Throws `unavailable` if the node is stopping. */
  offer(value: number): number;
  readonly hasStorage: boolean;
  /** Returns why the latest save has failed or is overdue, or null. */
  findFault(): string | null;
  /** Saves the current state, if the node has a storage. Resolves to why that has failed, or to null. */
  save(): Promise<string | null>;
}

export function createNodeController(
  parts: Omit<TurnParts, 'stopping'>,
  createTurns: (parts: TurnParts) => Turns,
): NodeController {
  const { node } = parts;
  const stopping = new AbortController();
  const turns = createTurns({ ...parts, stopping: stopping.signal });
  const { saver } = turns;
  return {
    ...turns,
    node,
    // Its value has not changed yet.
    startedAt: node.changedAt(),
    stopping: stopping.signal,
    hasStorage: saver !== undefined,
    findFault: () => saver?.findProblem() ?? null,
    save: async () => (saver === undefined || (await saver.save()) ? null : saver.findProblem()),
    problem: () => node.failure() || turns.problem(),
    offer(value) {
      throwIfStopping(stopping.signal);
      // As an exchange with a stranger, it shows in the history, so a runner rejects the run that it changed.
      if (value < node.value()) node.meet('', value);
      return node.value();
    },
    stop(deadline) {
      stopping.abort();
      return turns.stop(deadline);
    },
  };
}
