import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { SimulationService } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { createReplay, openReplay, runHandlers } from '../../replay/index.ts';
import type { Game, GameChoices } from './game.ts';
import type { GameResult } from './game.worker.ts';
import GameWorker from './game.worker.ts?worker&inline';

/** All games that were played, by their keys. */
const games = new Map<string, Game>();

/** Delay before a game is played, in milliseconds, since sliders change its choices quickly. */
const PAUSE = 120;

/** Plays a game in a worker. The previous game stays until the next one is over. */
export function useGame(choices: GameChoices): {
  game: Game | null;
  problem: string;
  isPlaying: boolean;
} {
  const key = JSON.stringify({ chosenGraph: choices.graph, sides: choices.sides });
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
      // The previous game may still be playing.
      worker.current?.terminate();
      worker.current = new GameWorker();
      worker.current.onmessage = ({ data }: MessageEvent<GameResult>) => {
        if ('game' in data) games.set(key, data.game);
        setAnswered((before) =>
          'game' in data
            ? { key, game: data.game, problem: '' }
            : { ...before, key, problem: data.problem },
        );
      };
      worker.current.postMessage(choices);
    }, PAUSE);
    return () => clearTimeout(timer);
  }, [key]);
  return { ...answered, isPlaying: answered.key !== key };
}

/**
 * Implements the methods of SimulationService that show runs, for games that were played in the browser. The folder of a
 * run is the key of its game, and its execution is the side, from 1. The folder of a graph is its key.
 */
export function gameHandlers(): Partial<ServiceImpl<typeof SimulationService>> {
  const missing = () => new ConnectError('this game was not played', Code.NotFound);
  return {
    ...runHandlers({
      async open({ folder, execution, run }) {
        const game = games.get(folder);
        const side = game?.sides[execution - 1];
        if (game === undefined || side === undefined) throw missing();
        const replay = createReplay(side, run);
        return openReplay(replay, game.graph.names, side.rows[run - 1]?.num_rounds ?? null);
      },
    }),
    getServer: () => ({}),
    getGraph({ folder }) {
      const game = [...games.values()].find(({ graphKey }) => graphKey === folder);
      if (game === undefined) throw missing();
      return { graph: { name: 'graph', ...game.graph } };
    },
  };
}
