/** Stops a handler of a custom protocol that never returns, even on the current thread. */
import type { Context, Script } from 'node:vm';
import { durationText } from '../../../base/schema/units.ts';
import type { TimedRun } from '../../engine/events/measurements.ts';
import { StuckHandler } from '../../model/protocols/node-failure.ts';

/** How long a handler of a checked run may take, in milliseconds of real time. Most take microseconds. */
export const HANDLER_LIMIT_MS = 5000;

let caller: { readonly script: Script; readonly context: Context } | undefined;

/**
 * Calls `work`, which advances a run, and fails the run if that takes over `limit` milliseconds. A browser cannot
 * interrupt code, so it has no limit.
 */
export function watchRun<Result>(run: TimedRun, limit: number, work: () => Result): Result {
  const vm = globalThis.process?.getBuiltinModule?.('node:vm');
  if (vm === undefined) return work();
  // The timeout of a script also ends the functions that it calls.
  caller ??= { script: new vm.Script('work()'), context: vm.createContext({}) };
  const { script, context } = caller;
  try {
    context.work = work;
    return script.runInContext(context, { timeout: limit, displayErrors: false });
  } catch (error) {
    if ((error as { code?: string }).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    return run.fail(
      new StuckHandler(
        `it did not return within ${durationText(1000 * limit)} of real time: look for a loop that never ends`,
      ),
    );
  } finally {
    context.work = undefined;
  }
}
