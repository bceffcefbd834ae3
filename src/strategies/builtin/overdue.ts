import { rateEqually } from '../importance.ts';
import { createOverdue } from '../overdue-rule.ts';

export default createOverdue(
  'calls the neighbor that has been silent the longest',
  [],
  rateEqually,
);
