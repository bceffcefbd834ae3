import { mix } from '../mix.ts';
import weightedFactor from './weighted_factor.ts';

export default mix(
  'mixes the weights of weighted_factor with the eigenvector centrality of each neighbor',
  weightedFactor,
  'eigenvector',
);
