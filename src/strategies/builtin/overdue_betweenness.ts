import { rateByBetweenness } from '../importance.ts';
import { createOverdue } from '../overdue-rule.ts';

export default createOverdue(
  'calls the neighbor with the highest product of its silence and its betweenness centrality',
  ['betweenness'],
  rateByBetweenness,
);
