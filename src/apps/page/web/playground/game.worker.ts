import type { Game, Wish } from './game.ts';
import { playWish } from './play-choices.ts';

/** The answer to a wish: its game, or why it cannot be played. */
export type Answer = { readonly game: Game } | { readonly problem: string; readonly wish: Wish };

const scope = globalThis as unknown as {
  onmessage: (event: MessageEvent<Wish>) => void;
  postMessage: (answer: Answer) => void;
};

scope.onmessage = async ({ data }) => {
  try {
    scope.postMessage({ game: await playWish(data) });
  } catch (error) {
    scope.postMessage({ problem: (error as Error).message, wish: data });
  }
};
