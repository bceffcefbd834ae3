/** What answers say about running clusters. */
import { msg, setting } from '../../../base/errors/index.ts';
import { type DraftNote, warnings } from '../../answer/answer.ts';
import type { OutcomeRow } from './columns.ts';

/** The earlier rounds per neighbor after which most speed-ups change little. docs/concepts/rounds.md has the measurement. */
const ROUNDS_PER_NEIGHBOR = 4;

/** Warns if nodes with state have had few turns for their number of neighbors before the start values appear. */
export function warnOfYoungClusters(rows: readonly OutcomeRow[]): DraftNote[] {
  const advised = rows.flatMap(({ earlierRounds, conditions: { nodes, edges } }) => {
    const rounds = Math.ceil((ROUNDS_PER_NEIGHBOR * 2 * edges!) / nodes!);
    return earlierRounds !== undefined && earlierRounds < rounds ? [rounds] : [];
  });
  if (advised.length === 0) return [];
  const runningFor = advised.reduce((most, rounds) => Math.max(most, rounds));
  return warnings(
    'young-cluster',
    msg`After fewer rounds than ${ROUNDS_PER_NEIGHBOR} times the mean degree, strategies that remember or learn may not have settled: for a cluster that has run for long, use ${setting({ runningFor })} or more.`,
  );
}
