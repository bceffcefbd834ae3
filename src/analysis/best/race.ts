/**
 * Finds the entrant with the fewest rounds, and spends few runs on hopeless ones. As in irace (López-Ibáñez et al., "The
 * irace package: Iterated racing for automatic algorithm configuration", 2016), all entrants get the same instances, and
 * paired tests remove them as the evidence grows.
 */
import { mean, studentQuantile } from '../../base/statistics/index.ts';

/** Entrants within this share of the best mean count as equal. */
const TIE = 0.01;
/** The share by which an entrant that the race has not ruled out may still be faster than the winner. */
export const PRECISION = 0.02;
/** The level of each one-sided test. There are many of them, so the pick has no confidence level. */
export const LEVEL = 0.01;
/** The runs of each entrant in the first stage. */
export const FIRST_RUNS = { min: 2, max: 8 };

/** What a race needs to know about its entrants. */
export interface RaceRules<Entrant> {
  /** Runs have their `cost` only if they are drawn in multiples of this number. Default: 1. */
  readonly batch?: number;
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
 * If an entrant fails after it has led, the race is repeated without it, so that those it removed return. Runs that
 * were drawn before cost nothing then.
 *
 * @param pool at least one of them must always be able to win. Of exactly equal entrants, the first wins
 */
export async function race<Entrant>(
  pool: readonly Entrant[],
  budget: number,
  rules: RaceRules<Entrant>,
): Promise<RaceResult<Entrant>> {
  const { batch = 1, draw, cost, level } = rules;
  const perRun = pool.reduce((sum, entrant) => sum + cost(entrant), 0);
  const affordable = Math.floor(budget / 2 / perRun);
  const wanted = Math.max(FIRST_RUNS.min, Math.min(FIRST_RUNS.max, affordable));
  const firstRuns = Math.max(batch, wanted - (wanted % batch));
  const paidRuns = new Map<Entrant, number>();
  const failed = new Set<Entrant>();
  let left = budget;

  /** Returns what it costs to bring an entrant to this many runs. */
  function price(entrant: Entrant, runs: number, rounds?: number): number {
    return Math.max(runs - (paidRuns.get(entrant) ?? 0), 0) * cost(entrant, rounds);
  }

  /** Returns the standings of those that have not failed, the fastest first. */
  async function runStage(alive: readonly Entrant[], runs: number): Promise<Standing<Entrant>[]> {
    const drawn = await draw(alive, runs);
    const standings: Standing<Entrant>[] = [];
    for (const [index, entrant] of alive.entries()) {
      const rounds = drawn[index];
      left -= price(entrant, runs, rounds === null ? undefined : mean(rounds));
      paidRuns.set(entrant, Math.max(runs, paidRuns.get(entrant) ?? 0));
      if (rounds === null) failed.add(entrant);
      else standings.push({ entrant, rounds, mean: mean(rounds), level: level(entrant) });
    }
    return standings.sort((a, b) => a.mean - b.mean);
  }

  /** Returns null if one of its leaders has failed. */
  async function runStages(): Promise<RaceResult<Entrant> | null> {
    const leaders: Entrant[] = [];
    let alive = pool.filter((entrant) => !failed.has(entrant));
    let unresolved = 0;
    for (let runs = firstRuns; ; runs *= 2) {
      const standings = await runStage(alive, runs);
      if (leaders.some((entrant) => failed.has(entrant))) return null;
      const leader = pickLeader(standings);
      leaders.push(leader.entrant);
      const mayLead = createLeadTest(leader);
      // A rival with a lower level wins even if it is slightly slower.
      const rivals = standings.filter(
        (rival) => rival !== leader && mayLead(rival, rival.level < leader.level ? -TIE : TIE),
      );
      let planned = price(leader.entrant, 2 * runs, leader.mean);
      const kept = rivals.filter(({ entrant, mean }, index) => {
        planned += price(entrant, 2 * runs, mean);
        return planned <= Math.max(index === 0 ? left : left / 2, 0);
      });
      unresolved += rivals.slice(kept.length).filter((rival) => mayLead(rival, PRECISION)).length;
      if (kept.length === 0) return { winner: leader.entrant, unresolved };
      alive = pool.filter((entrant) => [leader, ...kept].some((one) => one.entrant === entrant));
    }
  }

  for (;;) {
    const result = await runStages();
    if (result !== null) return result;
  }
}

/** Of the standings within `TIE` of the first, returns the first with the lowest level. They must be sorted by mean. */
function pickLeader<Row extends Pick<Standing<unknown>, 'mean' | 'level'>>(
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
