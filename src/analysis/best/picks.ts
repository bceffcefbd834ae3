/** Decides among the finalists. The trials have far more runs than the table, so their winners stand unless refuted. */

import { OUTCOME } from '../../simulator/record/outcomes.ts';
import type { Knowledge } from '../../strategies/describe-strategy.ts';
import { bonferroniLevel } from '../compare/data/contrast.ts';
import {
  type ComparedGraph,
  type ComparedRow,
  differsInTable,
} from '../compare/questions/compared-graph.ts';
import { isDefault, isInPool, rateKnowledge } from './candidates.ts';
import type { BestRow, Race } from './public.ts';
import { pickLeader } from './race.ts';

interface Standing {
  readonly row: BestRow;
  readonly compared: ComparedRow;
  readonly mean: number;
  readonly level: number;
}

/**
 * Returns the pick of each race.
 *
 * @param finalists one for each row of the table, in its order
 */
export function pickRows(
  table: ComparedGraph,
  finalists: readonly BestRow[],
): Record<Race, BestRow> {
  const standings = finalists
    .map((row, index) => ({
      row,
      compared: table.rows[index],
      mean: row.rounds,
      level: rateKnowledge(row, row.knows as Knowledge),
    }))
    .sort((a, b) => a.mean - b.mean);
  const level = bonferroniLevel(table.comparisons);

  function refutes(rival: Standing, winner: Standing): boolean {
    if (rival.mean >= winner.mean || pickLeader([rival, winner]) !== rival) return false;
    if (rival.compared.ranks === null || winner.compared.ranks === null) return false;
    return differsInTable(rival.compared.sample, winner.compared.sample, OUTCOME.num_rounds, level);
  }

  function pick(race: Race): BestRow {
    const pool = listEligible(standings.filter(({ row }) => isInPool(race, row, row.knows)));
    const winner = pool.find(({ row }) => row.won?.includes(race));
    if (winner === undefined) return pickLeader(pool).row;
    const faster = pool.filter((rival) => refutes(rival, winner));
    return faster.length === 0 ? winner.row : pickLeader(faster).row;
  }

  const best = pick('best');
  const pickAmong = (race: Race): BestRow => (isInPool(race, best, best.knows) ? best : pick(race));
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
