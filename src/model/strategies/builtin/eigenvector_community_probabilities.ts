import { mix } from '../mix.ts';
import communityProbabilities from './community_probabilities.ts';

export default mix(
  'mixes community_probabilities with the eigenvector centrality of each neighbor',
  communityProbabilities,
  'eigenvector',
);
