import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect';
import type { SimulationService } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { createReplay, openReplay, runHandlers } from '../../replay/index.ts';
import type { Game } from './game.ts';

/**
 * Implements the methods of SimulationService that show runs, for games that were played in the browser. The folder of a
 * run is the key of its game, and its execution is the side, from 1. The folder of a graph is its key.
 */
export function gameHandlers(
  games: ReadonlyMap<string, Game>,
): Partial<ServiceImpl<typeof SimulationService>> {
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
