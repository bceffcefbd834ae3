import { mix } from '../mix.ts';
import communityProbabilities from './community_probabilities.ts';

export default mix(
  'mixes the weights of community_probabilities with the betweenness centrality of each neighbor',
  communityProbabilities,
  'betweenness',
);
