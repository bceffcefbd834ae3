import { mix } from '../mix.ts';
import weightedFactor from './weighted_factor.ts';

export default mix(
  'mixes weighted_factor with the HITS hub score of each neighbor',
  weightedFactor,
  'hubScore',
);
