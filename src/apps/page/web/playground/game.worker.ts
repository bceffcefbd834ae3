import type { Game, GameChoices } from './game.ts';
import { playChoices } from './play-choices.ts';

/** A played game, or why it cannot be played. */
export type GameResult =
  | { readonly game: Game }
  | { readonly problem: string; readonly choices: GameChoices };

const scope = globalThis as unknown as {
  onmessage: (event: MessageEvent<GameChoices>) => void;
  postMessage: (answer: GameResult) => void;
};

scope.onmessage = async ({ data }) => {
  try {
    scope.postMessage({ game: await playChoices(data) });
  } catch (error) {
    scope.postMessage({ problem: (error as Error).message, choices: data });
  }
};
