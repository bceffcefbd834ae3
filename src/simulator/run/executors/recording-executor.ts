import { inputError } from '../../../base/errors/index.ts';
import {
  type CompletedRun,
  createRoundsRecorder,
  type RoundsRecorder,
  type RoundsToRecord,
} from '../../record/history.ts';
import {
  executeTimedRun,
  type OnResult,
  type OnRound,
  type RoundListenerFactory,
  type RunSettings,
  type TimedListeners,
} from './execute-run.ts';
import { type Executor, executeSequentially, type RunSetup } from './executor.ts';

/** A run setup that also specifies what to record for each round. */
export interface RecordingSetup extends RunSetup {
  readonly run: RunSettings & RoundsToRecord;
}

/** An executor that also records the rounds of its runs. */
export interface RecordingExecutor extends Pick<Executor, 'atOnce' | 'close'> {
  execute(setup: RecordingSetup, repetition: number, onRound?: OnRound): Promise<CompletedRun>;
  /** Executes several repetitions, which may finish in any order. */
  executeAll(
    setup: RecordingSetup,
    repetitions: readonly number[],
    done: OnResult<CompletedRun>,
    listenTo?: RoundListenerFactory,
    onProgress?: TimedListeners['onProgress'],
  ): Promise<void>;
}

/**
 * Wraps an executor so that it records the rounds of its runs. Timed runs have no rounds to record, and they execute in
 * this thread unless they are live.
 */
export function recordRounds(executor: Executor): RecordingExecutor {
  const { executeAll = executeSequentially(executor.execute) } = executor;
  const abort = new AbortController();
  const { signal } = abort;

  function executeTimed(setup: RunSetup, run: number, onProgress?: TimedListeners['onProgress']) {
    if (!setup.host.time!.isLive) return executeTimedRun(setup.host, run, { signal, onProgress });
    if (executor.executeLive !== undefined) return executor.executeLive(setup, run, onProgress);
    throw inputError('a live run needs host processes: start it with "gossip run --on processes"');
  }

  return {
    atOnce: executor.atOnce,
    async execute(setup, repetition, onRound) {
      if (setup.host.time) return executeTimed(setup, repetition);
      const recorder = createRoundsRecorder(setup.run);
      const result = await executor.execute(
        setup,
        repetition,
        combineListeners(recorder.onRound, onRound),
      );
      return { ...result, ...recorder.recorded() };
    },
    async executeAll(setup, repetitions, done, listenTo, onProgress) {
      if (setup.host.time) {
        for (const run of repetitions) await done(run, await executeTimed(setup, run, onProgress));
        return;
      }
      const recorders = new Map<number, RoundsRecorder>();
      return executeAll(
        setup,
        repetitions,
        async (repetition, result) => {
          const rounds = recorders.get(repetition)!.recorded();
          recorders.delete(repetition);
          await done(repetition, { ...result, ...rounds });
        },
        (repetition) => {
          const recorder = createRoundsRecorder(setup.run);
          recorders.set(repetition, recorder);
          return combineListeners(recorder.onRound, listenTo?.(repetition));
        },
      );
    },
    close() {
      abort.abort();
      return executor.close();
    },
  };
}

function combineListeners(first?: OnRound, second?: OnRound): OnRound | undefined {
  if (first === undefined || second === undefined) return first ?? second;
  return (...round) => {
    first(...round);
    second(...round);
  };
}
