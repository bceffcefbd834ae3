import { inputError } from '../../../base/errors/index.ts';
import {
  createRoundsRecorder,
  type PlayedRun,
  type RoundsRecorder,
  type RoundsToRecord,
} from '../../record/history.ts';
import {
  type ListenTo,
  type OnResult,
  type OnRound,
  playInTime,
  type RunSettings,
  type TimedListeners,
} from './play-run.ts';
import { type Player, playEach, type RunSetup } from './player.ts';

/** A run setup that also specifies what to record for each round. */
export interface RecordingSetup extends RunSetup {
  readonly run: RunSettings & RoundsToRecord;
}

/** An executor that also records the rounds of its runs. */
export interface RecordingPlayer extends Pick<Player, 'atOnce' | 'close'> {
  play(setup: RecordingSetup, repetition: number, onRound?: OnRound): Promise<PlayedRun>;
  /** Executes several repetitions, which may finish in any order. */
  playAll(
    setup: RecordingSetup,
    repetitions: readonly number[],
    done: OnResult<PlayedRun>,
    listenTo?: ListenTo,
    onProgress?: TimedListeners['onProgress'],
  ): Promise<void>;
}

/**
 * Wraps an executor so that it records the rounds of its runs. Timed runs have no rounds to record, and they execute in
 * this thread unless they are live.
 */
export function recordRounds(player: Player): RecordingPlayer {
  const { playAll = playEach(player.play) } = player;
  const abort = new AbortController();
  const { signal } = abort;

  function playTimed(setup: RunSetup, run: number, onProgress?: TimedListeners['onProgress']) {
    if (!setup.host.time!.isLive) return playInTime(setup.host, run, { signal, onProgress });
    if (player.playLive !== undefined) return player.playLive(setup, run, onProgress);
    throw inputError('a live run needs hosts: use gossip run --on processes');
  }

  return {
    atOnce: player.atOnce,
    async play(setup, repetition, onRound) {
      if (setup.host.time) return playTimed(setup, repetition);
      const recorder = createRoundsRecorder(setup.run);
      const result = await player.play(setup, repetition, both(recorder.onRound, onRound));
      return { ...result, ...recorder.recorded() };
    },
    async playAll(setup, repetitions, done, listenTo, onProgress) {
      if (setup.host.time) {
        for (const run of repetitions) await done(run, await playTimed(setup, run, onProgress));
        return;
      }
      const recorders = new Map<number, RoundsRecorder>();
      return playAll(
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
          return both(recorder.onRound, listenTo?.(repetition));
        },
      );
    },
    close() {
      abort.abort();
      return player.close();
    },
  };
}

function both(first?: OnRound, second?: OnRound): OnRound | undefined {
  if (first === undefined || second === undefined) return first ?? second;
  return (...round) => {
    first(...round);
    second(...round);
  };
}
