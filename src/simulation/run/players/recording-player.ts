import {
  createRoundsKeeper,
  type KeptRun,
  type RoundsKeeper,
  type WantedRounds,
} from '../../record/history.ts';
import type { ListenTo, OnOutcome } from './play-lanes.ts';
import type { OnRound, RunSettings } from './play-run.ts';
import { type Player, playEach, type RunSetup } from './player.ts';

/** The setup of runs, and which of their rounds to keep. */
export interface KeptSetup extends RunSetup {
  readonly run: RunSettings & WantedRounds;
}

/** A player that also keeps the rounds that are to be recorded. */
export interface KeepingPlayer extends Pick<Player, 'atOnce' | 'close'> {
  play(setup: KeptSetup, repetition: number, onRound?: OnRound): Promise<KeptRun>;
  /** Plays several repetitions, which may end in any order. */
  playAll(
    setup: KeptSetup,
    repetitions: readonly number[],
    done: OnOutcome<KeptRun>,
    listenTo?: ListenTo,
  ): Promise<void>;
}

/** Wraps a player so that it keeps the rounds of its runs. */
export function keepRounds(player: Player): KeepingPlayer {
  const { playAll = playEach(player.play) } = player;
  return {
    atOnce: player.atOnce,
    async play(setup, repetition, onRound) {
      const keeper = createRoundsKeeper(setup.run);
      const outcome = await player.play(setup, repetition, both(keeper.onRound, onRound));
      return { ...outcome, ...keeper.kept() };
    },
    playAll(setup, repetitions, done, listenTo) {
      const keepers = new Map<number, RoundsKeeper>();
      return playAll(
        setup,
        repetitions,
        async (repetition, outcome) => {
          const kept = keepers.get(repetition)!.kept();
          keepers.delete(repetition);
          await done(repetition, { ...outcome, ...kept });
        },
        (repetition) => {
          const keeper = createRoundsKeeper(setup.run);
          keepers.set(repetition, keeper);
          return both(keeper.onRound, listenTo?.(repetition));
        },
      );
    },
    close: player.close,
  };
}

function both(first?: OnRound, second?: OnRound): OnRound | undefined {
  if (first === undefined || second === undefined) return first ?? second;
  return (...round) => {
    first(...round);
    second(...round);
  };
}
