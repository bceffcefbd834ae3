/**
 * What differs between built-in strategies because of when they were added. A new file in builtin/ needs no entry here.
 * The generator of their list uses this file, so it must not import that list.
 */

/** The strategies of the original Python implementation, in display order. */
export const ORIGINAL_STRATEGIES: readonly string[] = [
  'default',
  'weighted_factor',
  'community_probabilities',
  'betweenness_weighted',
  'eigenvector_weighted',
  'hub_score_weighted',
  'betweenness_community_probabilities',
  'eigenvector_community_probabilities',
  'hub_score_community_probabilities',
  'community_based',
];

/** The strategies whose names a custom strategy cannot have. */
export const RESERVED_STRATEGIES: readonly string[] = [
  ...ORIGINAL_STRATEGIES,
  'community_label_propagation',
];

/**
 * The strategies that keep their place in lists, and stay available beside a custom strategy whose name differs only in
 * its spelling. Any later one gives way to such a strategy, which users may have run under the new name all along.
 */
export const ESTABLISHED_STRATEGIES: readonly string[] = [...RESERVED_STRATEGIES, 'edge_weighted'];

const PREFERS_SILENT = 'it already avoids recent partners, and memory makes it slower';

/** The built-in strategies that have no versions with memory, each with the reason. */
export const WITHOUT_MEMORY: ReadonlyMap<string, string> = new Map([
  ['community_based', 'the original Python implementation has none'],
  ['overdue', PREFERS_SILENT],
  ['overdue_betweenness', PREFERS_SILENT],
  ['overdue_reach', PREFERS_SILENT],
  ['timetable', PREFERS_SILENT],
  ['untold', PREFERS_SILENT],
  ['untold_betweenness', PREFERS_SILENT],
]);
