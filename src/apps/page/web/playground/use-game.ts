import { useEffect, useRef, useState } from 'preact/hooks';
import type { Game, Wish } from './game.ts';
import type { Answer } from './game.worker.ts';
import GameWorker from './game.worker.ts?worker&inline';

/** All games that were played, by their keys. */
export const games = new Map<string, Game>();

/** Delay before a wish is played, in milliseconds, since sliders change it quickly. */
const PAUSE = 120;

/** Plays a wish in a worker. The previous game stays until the next one is over. */
export function useGame(wish: Wish): { game: Game | null; problem: string; isPlaying: boolean } {
  const key = JSON.stringify({ wished: wish.graph, sides: wish.sides });
  const [answered, setAnswered] = useState<{ key: string; game: Game | null; problem: string }>({
    ...{ key: '', game: null, problem: '' },
  });
  const worker = useRef<Worker | null>(null);
  useEffect(() => () => worker.current?.terminate(), []);
  useEffect(() => {
    const known = games.get(key);
    if (known !== undefined) {
      setAnswered({ key, game: known, problem: '' });
      return;
    }
    const timer = setTimeout(() => {
      // The previous wish may still be playing.
      worker.current?.terminate();
      worker.current = new GameWorker();
      worker.current.onmessage = ({ data }: MessageEvent<Answer>) => {
        if ('game' in data) games.set(key, data.game);
        setAnswered((before) =>
          'game' in data
            ? { key, game: data.game, problem: '' }
            : { ...before, key, problem: data.problem },
        );
      };
      worker.current.postMessage(wish);
    }, PAUSE);
    return () => clearTimeout(timer);
  }, [key]);
  return { ...answered, isPlaying: answered.key !== key };
}
