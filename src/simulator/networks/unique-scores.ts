/** The measures that strategies can read, but that are not unique on every graph. */
import { inputError } from '../../base/errors/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import type { Scores } from '../../graph/measures/finding.ts';
import { hubScore } from '../../graph/measures/hub-score.ts';

/** What messages call these measures. */
export const SCORE_NAMES = { eigenvector: 'eigenvector centrality', hubScore: 'the hub score' };

/**
 * Returns the scores of a graph's nodes.
 *
 * @param leading the graph's eigenvector centrality
 * @throws GossipError `input` if the measure is not defined on the graph
 */
export function requireScores(
  { name, graph }: Pick<GraphSource, 'name' | 'graph'>,
  measure: keyof typeof SCORE_NAMES,
  leading: Scores,
): Float64Array {
  const { scores } = measure === 'hubScore' ? hubScore(graph, leading) : leading;
  if (scores !== null) return scores;
  const why =
    leading.scores === null
      ? `${leading.reason}; choose an algorithm that does not need this measure`
      : 'it is not unique on a bipartite component; use an algorithm with eigenvector centralities, which equal hub scores up to scaling wherever those are defined';
  throw inputError(`${name}: ${SCORE_NAMES[measure]} is not defined on this graph: ${why}`);
}
