/** Turns the errors of a protocol's handlers into messages that say where and when they happened. */
import { errorText, inputError, msg } from '../../../base/errors/index.ts';
import { amountText } from '../../../base/schema/units.ts';
import { NodeFailure } from '../../model/protocols/node-failure.ts';
import type { RunContext } from './run-context.ts';
import { ACTION, EVENTS } from './scheduler.ts';

/** The type of an event, its node, and its time in microseconds since the nodes started. */
type Origin = Readonly<Record<'type' | 'id' | 'when', number>>;

/** Keeps the first error of code that runs after its handler has returned, such as after an `await`. */
export interface LateErrors {
  /** Notes that a node was used too late. Throws after `close`, when nobody else would learn of it. */
  add(error: Error): void;
  /** An async handler works as long as it awaits nothing, but it reports its errors only through its promise. */
  watch(promise: Promise<unknown>, origin: Origin): void;
  /** Throws the first error, if there is one. */
  check(): void;
  close(): void;
}

/** Creates the late errors of a run. `file` is the protocol's file or name. */
export function createLateErrors(run: RunContext, file: string): LateErrors {
  let first: Error | undefined;
  let isClosed = false;
  return {
    add(error) {
      if (isClosed && first === undefined) throw error;
      first ??= inputError(error.message, { place: findPlace(error, file) });
    },
    watch(promise, origin) {
      promise.catch((error) => {
        first ??= locateError(error, run, file, origin);
      });
    },
    check() {
      if (first !== undefined) throw first;
    },
    close() {
      isClosed = true;
    },
  };
}

/** Wraps an error with the file, the node and the simulation time at which it was thrown. */
export function locateError(
  error: unknown,
  { time, repetition }: RunContext,
  file: string,
  { type, id, when }: Origin,
): Error {
  const handler = error instanceof NodeFailure ? '' : `${EVENTS[type]} of `;
  const what = type === ACTION ? 'stopped' : `${handler}node ${id} failed`;
  const instant =
    when < time.warmUp
      ? `${amountText(when, 'duration')} of the warm-up`
      : amountText(when - time.warmUp, 'duration');
  return inputError(msg`${what} at ${instant} in run ${repetition}: ${errorText(error)}`, {
    place: findPlace(error, file),
    cause: error,
  });
}

/** Finds the topmost stack frame in the protocol's file, which either threw an error or called the code that threw it. */
function findPlace(error: unknown, file: string): { file: string; line?: number } {
  const { stack = '' } = error instanceof Error ? error : {};
  const name = file.replace(/^.*[/\\]/s, '');
  const frame = stack
    .split('\n')
    .find((stackLine) => /^\s+at /.test(stackLine) && stackLine.includes(`/${name}`));
  const line = name.includes('.') ? /:(\d+):\d+\)?$/.exec(frame ?? '')?.[1] : undefined;
  return { file, ...(line !== undefined && { line: Number(line) }) };
}
