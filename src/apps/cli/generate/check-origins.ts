import { GossipError, inputError } from '../../../base/errors/index.ts';
import { contentHash } from '../../../graph/content-hash.ts';
import { makeAgain } from '../../../graph/generators/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import { readResources } from '../../../simulation/plan/index.ts';

/**
 * Generates the graphs of a file again and prints whether each is equal. Returns the exit code, which is 1 if one
 * differs.
 */
export async function checkOrigins(path: string): Promise<number> {
  const { graphs } = await readResources([path]);
  if (graphs.length === 0) throw inputError('there is no graph in it', { place: path });
  let code = 0;
  for (const source of graphs) {
    const { isSame, said } = checkOrigin(source);
    if (!isSame) code = 1;
    console.log(`${source.name} ${said}`);
  }
  return code;
}

/** Checks a graph against its origin. `said` is the result in words that follow the name of the graph. */
function checkOrigin({ origin, graph }: GraphSource): { isSame: boolean; said: string } {
  if (origin === undefined)
    return { isSame: false, said: 'has no origin, so it cannot be generated again' };
  try {
    const made = makeAgain(origin, graph);
    const isSame = made !== null && Buffer.from(contentHash(made.graph)).equals(contentHash(graph));
    const said = `${isSame ? 'equals' : 'differs from'} the ${origin.family} graph with seed ${origin.seed}`;
    return { isSame, said };
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    return { isSame: false, said: `cannot be generated again: ${error.words}` };
  }
}
