/** Decides among the finalists, by the rule with which `compare` names the fastest rows. */

import { OUTCOME } from '../../simulator/record/outcomes.ts';
import type { Knowledge } from '../../strategies/describe-strategy.ts';
import { bonferroniLevel, findLeaders } from '../compare/data/contrast.ts';
import {
  type ComparedGraph,
  type ComparedRow,
  differsInTable,
} from '../compare/questions/compared-graph.ts';
import { isDefault, isInPool, rateKnowledge } from './candidates.ts';
import type { BestRow, Race } from './public.ts';

interface Standing {
  readonly row: BestRow;
  readonly compared: ComparedRow;
  readonly level: number;
}

/** The row that a race recommends, and the others that the new runs do not show to be slower than any. */
export interface RacePick {
  readonly row: BestRow;
  readonly ties: readonly BestRow[];
}

/**
 * Returns the pick of each race. Of rows that tie, that is the one whose nodes must know the least, and then the winner
 * of the trials, which had far more runs.
 *
 * @param finalists one for each row of the table, in its order
 */
export function pickRows(
  table: ComparedGraph,
  finalists: readonly BestRow[],
): Record<Race, RacePick> {
  const standings = finalists
    .map((row, index) => ({
      row,
      compared: table.rows[index],
      level: rateKnowledge(row, row.knows as Knowledge),
    }))
    .sort((a, b) => a.row.rounds - b.row.rounds);
  const level = bonferroniLevel(table.comparisons);

  function beats({ row, compared }: Standing, other: Standing): boolean {
    if (row.rounds >= other.row.rounds || !compared.ranks || !other.compared.ranks) return false;
    return differsInTable(compared.sample, other.compared.sample, OUTCOME.num_rounds, level);
  }

  function pick(race: Race): RacePick {
    const pool = listEligible(standings.filter(({ row }) => isInPool(race, row, row.knows)));
    const leaders = findLeaders([...pool.keys()], (a, b) => beats(pool[a], pool[b])).map(
      (index) => pool[index],
    );
    const baseline = pool.find(({ row }) => isDefault(row));
    // A row can tie with the fastest and with `default`, and is then no reason to leave `default`.
    const isUnproven = (leader: Standing) =>
      Number(baseline !== undefined && leader !== baseline && !beats(leader, baseline));
    const hasLost = ({ row }: Standing) => Number(!row.won?.includes(race));
    const [first, ...others] = leaders.sort(
      (a, b) => isUnproven(a) - isUnproven(b) || a.level - b.level || hasLost(a) - hasLost(b),
    );
    return { row: first.row, ties: others.map(({ row }) => row) };
  }

  const best = pick('best');
  const pickAmong = (race: Race): RacePick =>
    isInPool(race, best.row, best.row.knows) ? best : pick(race);
  return {
    best,
    bestKnowingNothing: pickAmong('bestKnowingNothing'),
    bestOriginal: pickAmong('bestOriginal'),
  };
}

/** Leaves out the rows with unfinished runs, and then those with an objection, as far as others remain. */
function listEligible(pool: readonly Standing[]): readonly Standing[] {
  const { unfinished } = pool.find(({ row }) => isDefault(row))!.row;
  const conditions: ((standing: Standing) => boolean)[] = [
    ({ row }) => row.unfinished <= unfinished,
    ({ row }) => row.unfinished === 0,
    ({ compared }) => compared.objection === undefined,
  ];
  return conditions.reduce((kept, holds) => (kept.some(holds) ? kept.filter(holds) : kept), pool);
}
