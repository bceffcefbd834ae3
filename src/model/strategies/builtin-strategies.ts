import betweennessCommunityProbabilities from './builtin/betweenness_community_probabilities.ts';
import betweennessWeighted from './builtin/betweenness_weighted.ts';
import communityBased from './builtin/community_based.ts';
import communityLabelPropagation from './builtin/community_label_propagation.ts';
import communityProbabilities from './builtin/community_probabilities.ts';
import anyNeighbor from './builtin/default.ts';
import edgeWeighted from './builtin/edge_weighted.ts';
import eigenvectorCommunityProbabilities from './builtin/eigenvector_community_probabilities.ts';
import eigenvectorWeighted from './builtin/eigenvector_weighted.ts';
import hubScoreCommunityProbabilities from './builtin/hub_score_community_probabilities.ts';
import hubScoreWeighted from './builtin/hub_score_weighted.ts';
import weightedFactor from './builtin/weighted_factor.ts';
import type { Strategy } from './strategy.ts';

/** The built-in strategies, in display order. Each key is the name of the strategy's file in builtin/. */
export const BUILTIN_STRATEGIES: Readonly<Record<string, Strategy>> = {
  default: anyNeighbor,
  weighted_factor: weightedFactor,
  community_probabilities: communityProbabilities,
  betweenness_weighted: betweennessWeighted,
  eigenvector_weighted: eigenvectorWeighted,
  hub_score_weighted: hubScoreWeighted,
  betweenness_community_probabilities: betweennessCommunityProbabilities,
  eigenvector_community_probabilities: eigenvectorCommunityProbabilities,
  hub_score_community_probabilities: hubScoreCommunityProbabilities,
  community_based: communityBased,
  community_label_propagation: communityLabelPropagation,
  edge_weighted: edgeWeighted,
};
