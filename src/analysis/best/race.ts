/**
 * Finds the entrant with the fewest rounds, and spends few runs on hopeless ones. As in irace (López-Ibáñez et al., "The
 * irace package: Iterated racing for automatic algorithm configuration", 2016), all entrants get the same instances, and
 * paired tests remove them as the evidence grows.
 */
import { mean, studentQuantile } from '../../base/statistics/index.ts';

/** Entrants within this share of the best mean count as equal. */
export const TIE = 0.01;
/** The share by which an entrant that the race has not ruled out may still be faster than the winner. */
export const PRECISION = 0.02;
/** The level of each one-sided test. There are many of them, so the pick has no confidence level. */
const LEVEL = 0.01;
/** The runs of each entrant in the first stage. */
export const FIRST_RUNS = { min: 2, max: 8 };

/** What a race needs to know about its entrants. */
export interface RaceRules<Entrant> {
  /** Returns the rounds of an entrant's first `runs` runs, or null if it cannot win. Runs are paired by position. */
  draw(entrants: readonly Entrant[], runs: number): Promise<(readonly number[] | null)[]>;
  /** Returns what a run costs, in the unit of the budget. Without `rounds`, returns an estimate. */
  cost(entrant: Entrant, rounds?: number): number;
  /** Of entrants that count as equal, the one with the lowest level wins. */
  level(entrant: Entrant): number;
}

/** The result of a race. */
export interface RaceResult<Entrant> {
  readonly winner: Entrant;
  /** The number of entrants that left for lack of budget, although they could still be faster by `PRECISION`. */
  readonly unresolved: number;
}

interface Standing<Entrant> {
  readonly entrant: Entrant;
  readonly rounds: readonly number[];
  readonly mean: number;
  readonly level: number;
}

/**
 * Doubles the runs of the remaining entrants until one is left. A stage may cost half of the remaining budget, or all
 * of it for the last two entrants. The first stage is always run.
 *
 * @param pool at least one of them must always be able to win. Of exactly equal entrants, the first wins
 */
export async function race<Entrant>(
  pool: readonly Entrant[],
  budget: number,
  rules: RaceRules<Entrant>,
): Promise<RaceResult<Entrant>> {
  const { draw, cost, level } = rules;
  const perRun = pool.reduce((sum, entrant) => sum + cost(entrant), 0);
  let runs = Math.max(FIRST_RUNS.min, Math.min(FIRST_RUNS.max, Math.floor(budget / 2 / perRun)));
  let newRuns = runs;
  let left = budget;
  let alive = pool;
  let unresolved = 0;
  for (;;) {
    const drawn = await draw(alive, runs);
    const standings = alive
      .flatMap((entrant, index) => {
        const rounds = drawn[index];
        return rounds === null
          ? []
          : { entrant, rounds, mean: mean(rounds), level: level(entrant) };
      })
      .sort((a, b) => a.mean - b.mean);
    // Those that had beaten all others have failed, so the others get another chance.
    if (standings.length === 0)
      return race(
        pool.filter((entrant) => !alive.includes(entrant)),
        budget,
        rules,
      );
    for (const { entrant, mean } of standings) left -= newRuns * cost(entrant, mean);

    const leader = pickLeader(standings);
    const mayLead = createLeadTest(leader);
    const rivals = standings.filter(
      (rival) => rival !== leader && mayLead(rival, rival.level < leader.level ? -TIE : TIE),
    );
    let planned = runs * cost(leader.entrant, leader.mean);
    const kept = rivals.filter(({ entrant, mean }, index) => {
      planned += runs * cost(entrant, mean);
      return planned <= (index === 0 ? left : left / 2);
    });
    unresolved += rivals.slice(kept.length).filter((rival) => mayLead(rival, PRECISION)).length;
    if (kept.length === 0) return { winner: leader.entrant, unresolved };
    alive = pool.filter((entrant) => [leader, ...kept].some((one) => one.entrant === entrant));
    newRuns = runs;
    runs *= 2;
  }
}

/** Of the standings within `TIE` of the first, returns the first with the lowest level. They must be sorted by mean. */
export function pickLeader<Row extends Pick<Standing<unknown>, 'mean' | 'level'>>(
  standings: readonly Row[],
): Row {
  const tied = standings.filter(({ mean }) => mean <= (1 + TIE) * standings[0].mean);
  return tied.sort((a, b) => a.level - b.level)[0];
}

/** Creates a paired t-test of whether a rival may need fewer rounds than the leader, by a share of the leader's. */
function createLeadTest(leader: Standing<unknown>) {
  const runs = leader.rounds.length;
  const quantile = studentQuantile(1 - LEVEL, runs - 1);
  return (rival: Standing<unknown>, share: number): boolean => {
    const gap = rival.mean - leader.mean;
    // Rounds are integers, so all differences can be equal by chance. This stands for one unseen difference of a round.
    let squares = 1;
    for (const [run, rounds] of rival.rounds.entries())
      squares += (rounds - leader.rounds[run] - gap) ** 2;
    return gap + share * leader.mean < quantile * Math.sqrt(squares / (runs - 1) / runs);
  };
}
