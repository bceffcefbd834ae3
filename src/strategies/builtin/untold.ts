import { rateEqually } from '../importance.ts';
import { createUntold } from '../untold-rule.ts';

export default createUntold(
  "favors neighbors that may lack the node's value, and those that have been silent the longest",
  [],
  rateEqually,
);
