import { rateByReach } from '../importance.ts';
import { createOverdue } from '../overdue-rule.ts';

export default createOverdue(
  'calls the neighbor with the highest product of its silence and the new nodes that it reaches',
  ['degree', 'commonNeighbors'],
  rateByReach,
);
