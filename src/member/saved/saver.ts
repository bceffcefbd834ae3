/** The order and the deadline of a node's saves. */
import { GossipError } from '../../base/errors/index.ts';
import type { Log } from '../../base/log.ts';

/** How long callers wait for a save, in milliseconds. */
export const SAVE_DEADLINE = 5000;
/** After a save for this many callers, the next waits for more of them, as with PostgreSQL's `commit_delay`. */
const GROUP = { callers: 5, waitMs: 1 };
const FAILURE = 'the node could not save its state';
/** The reason of a GossipError. */
export const DISK_FULL = 'DiskFull';

/** Keeps one text for one node. Only one instance of the node may use it at a time. */
export interface NodeStorage {
  /** Returns the text that was saved last, or null or undefined if there is none. It is called once, at the start. */
  load(): string | null | undefined | Promise<string | null | undefined>;
  /** Replaces the text. If it returns a promise, a write waits up to 5 s for it, and the next call until it settles. */
  save(state: string): unknown;
  /** Adds to the end of the text, in place of most calls of `save`. A crash may leave any beginning of the addition. */
  append?(text: string): unknown;
}

export interface Medium extends NodeStorage {
  /** Whether an `append` continues the last whole line, whatever has failed since that was saved or loaded. */
  readonly cutsBack?: boolean;
  /** Lets another node of this process use it. */
  release?(): void;
}

export function isDiskFull(error: unknown): boolean {
  return error instanceof GossipError && error.reason === DISK_FULL;
}

/** Saves the state of a node, one save at a time. */
export interface Saver {
  /**
   * Saves the current state, unless it has not changed. Calls that arrive during a save share the next one. Logs a
   * failure, and then resolves to false. While a save is overdue, it does so at once, so callers cannot fill the heap.
   */
  save(): Promise<boolean>;
  /** Returns what callers may know if the latest save has failed or is overdue, and otherwise null. */
  findProblem(): string | null;
}

/**
 * @param write saves the state that the node has when it is called
 * @param revision differs between all states that are worth a save. With null, any may be
 * @param isSaved whether the storage has the state that the node has now
 */
export function createSaver(
  write: () => Promise<void>,
  revision: () => string | null,
  isSaved: boolean,
  log: Log,
): Saver {
  /** The latest save, unless it has failed. */
  let latest = isSaved ? { revision: revision(), done: Promise.resolve(true) } : null;
  let next: PromiseWithResolvers<boolean> | null = null;
  let queue = Promise.resolve();
  /** Those that wait for the next save, and those of the one before. */
  const callers = { next: 0, latest: 0 };
  let isOverdue = false;
  let failure: string | null = null;

  function noteFailure(problem: string, shown = 'see its log'): void {
    log(FAILURE, { problem });
    failure = `${FAILURE}: ${shown}`;
  }

  function save(): Promise<boolean> {
    if (isOverdue) return Promise.resolve(false);
    if (latest !== null && latest.revision !== null && latest.revision === revision())
      return latest.done;
    if (next === null) queue = queue.then(saveNext);
    next ??= Promise.withResolvers();
    callers.next++;
    return next.promise;
  }

  async function tryToWrite(): Promise<boolean> {
    try {
      await write();
      failure = null;
      return true;
    } catch (error) {
      // The error of a program's own storage could hold a secret.
      if (error instanceof GossipError) noteFailure(error.message, error.message);
      else noteFailure(`${error}`);
      return false;
    }
  }

  async function saveNext(): Promise<void> {
    if (callers.latest >= GROUP.callers)
      await new Promise((resolve) => setTimeout(resolve, GROUP.waitMs));
    callers.latest = callers.next;
    callers.next = 0;
    if (next === null) return;
    const { promise, resolve } = next;
    next = null;
    const attempt = { revision: revision(), done: promise };
    latest = attempt;
    // No other save begins meanwhile, because this one could end after all, and replace it with an older state.
    const timer = setTimeout(() => {
      isOverdue = true;
      noteFailure(`the storage has not answered in ${SAVE_DEADLINE} ms`);
      resolve(false);
      next?.resolve(false);
      next = null;
    }, SAVE_DEADLINE);
    const hasSucceeded = await tryToWrite();
    clearTimeout(timer);
    const wasOverdue = isOverdue;
    isOverdue = false;
    latest = hasSucceeded ? { ...attempt, done: Promise.resolve(true) } : null;
    resolve(hasSucceeded);
    // The calls in the meantime have asked for no save.
    if (wasOverdue && hasSucceeded) void save();
  }

  return { save, findProblem: () => failure };
}
