import { rateByBetweenness } from '../importance.ts';
import { createUntold } from '../untold-rule.ts';

export default createUntold(
  'like untold, but also favors neighbors with a high betweenness centrality',
  ['betweenness'],
  rateByBetweenness,
);
