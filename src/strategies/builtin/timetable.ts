import type { Strategy } from '../strategy.ts';
import overdueReach from './overdue_reach.ts';

/** A weight above all that overdue_reach gives. Users see it as "planned". */
export const PLANNED = 1e100;

/** Calls the neighbor that is planned for this round. Without one, it acts as overdue_reach. */
export default {
  ...overdueReach,
  summary: 'follows a timetable of calls that is planned for rumors from all nodes at once',
  measures: [...overdueReach.measures, 'plannedRounds'],
  weigh(view, parameters, out) {
    overdueReach.weigh(view, parameters, out);
    const { degree, measures, node } = view;
    // Each round is one bit of an int32, and a longer shift would wrap around.
    if (node.round > 32) return;
    for (let k = 0; k < degree; k++) {
      if (measures.plannedRounds[k] & (1 << (node.round - 1))) out[k] = PLANNED;
    }
  },
} satisfies Strategy;
