// Generated from the files in builtin/ by `npm run generate`. Do not edit.

import default_strategy from './builtin/default.ts';
import weighted_factor_strategy from './builtin/weighted_factor.ts';
import community_probabilities_strategy from './builtin/community_probabilities.ts';
import betweenness_weighted_strategy from './builtin/betweenness_weighted.ts';
import eigenvector_weighted_strategy from './builtin/eigenvector_weighted.ts';
import hub_score_weighted_strategy from './builtin/hub_score_weighted.ts';
import betweenness_community_probabilities_strategy from './builtin/betweenness_community_probabilities.ts';
import eigenvector_community_probabilities_strategy from './builtin/eigenvector_community_probabilities.ts';
import hub_score_community_probabilities_strategy from './builtin/hub_score_community_probabilities.ts';
import community_based_strategy from './builtin/community_based.ts';
import community_label_propagation_strategy from './builtin/community_label_propagation.ts';
import edge_weighted_strategy from './builtin/edge_weighted.ts';
import overdue_strategy from './builtin/overdue.ts';
import overdue_betweenness_strategy from './builtin/overdue_betweenness.ts';
import overdue_reach_strategy from './builtin/overdue_reach.ts';
import timetable_strategy from './builtin/timetable.ts';
import untold_strategy from './builtin/untold.ts';
import untold_betweenness_strategy from './builtin/untold_betweenness.ts';
import type { Strategy } from './strategy.ts';

/** The built-in strategies, in display order. Each key is the name of the strategy's file in builtin/. */
export const BUILTIN_STRATEGIES: Readonly<Record<string, Strategy>> = {
  default: default_strategy,
  weighted_factor: weighted_factor_strategy,
  community_probabilities: community_probabilities_strategy,
  betweenness_weighted: betweenness_weighted_strategy,
  eigenvector_weighted: eigenvector_weighted_strategy,
  hub_score_weighted: hub_score_weighted_strategy,
  betweenness_community_probabilities: betweenness_community_probabilities_strategy,
  eigenvector_community_probabilities: eigenvector_community_probabilities_strategy,
  hub_score_community_probabilities: hub_score_community_probabilities_strategy,
  community_based: community_based_strategy,
  community_label_propagation: community_label_propagation_strategy,
  edge_weighted: edge_weighted_strategy,
  overdue: overdue_strategy,
  overdue_betweenness: overdue_betweenness_strategy,
  overdue_reach: overdue_reach_strategy,
  timetable: timetable_strategy,
  untold: untold_strategy,
  untold_betweenness: untold_betweenness_strategy,
};
