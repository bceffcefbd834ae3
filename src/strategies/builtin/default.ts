import type { Strategy } from '../strategy.ts';

/** Gives every neighbor the same weight. This is the baseline for the other strategies. */
export default {
  summary: 'picks every neighbor with the same probability',
  parameters: {},
  measures: [],
  weigh(view, _parameters, out) {
    out.fill(1, 0, view.degree);
  },
} satisfies Strategy;
