/**
 * Predicts what `measureStart` measures, by simulating the same start in rounds: the same nodes are down, the same
 * sources get news, and the cluster is quiet for as long before each piece. A round stands for a period, and each run
 * keeps one random order of turns, which stands for the phases of the clocks.
 */
import { setImmediate } from 'node:timers/promises';
import { mean } from '../../base/statistics/index.ts';
import { createGeneral } from '../../simulator/engine/rounds/general.ts';
import type { FaultSettings } from '../../simulator/model/faults/settings.ts';
import type { HostConfiguration } from '../../simulator/model/index.ts';
import { forget } from '../../strategies/partners/memory.ts';
import type { MeasuredStart, TimedPiece } from './measure.ts';
import { countMaxPeriods, type Scenario } from './scenario.ts';

/** The runs of all starts of an algorithm together, unless they would cost more than `BUDGET`. */
const RUNS = 400;
/** In turns, which take some seconds. A turn that weighs `NEIGHBORS_PER_TURN` neighbors counts twice. */
const BUDGET = 1e7;
const NEIGHBORS_PER_TURN = 30;
/** With this many runs of each start, a prediction has half the standard error of its measurement. */
const MIN_RUNS = 4;

/** Returns how often to simulate each of an algorithm's starts. */
export function countRuns(
  { nodeCount, neighbors }: HostConfiguration['graph'],
  starts: readonly MeasuredStart[],
): number {
  const lastPieces = starts.map(({ pieces }) => pieces.at(-1)!);
  const rounds = mean(lastPieces.map(({ age, periods }) => age + periods));
  const costOfRun = rounds * (nodeCount + neighbors.length / NEIGHBORS_PER_TURN);
  return Math.max(MIN_RUNS, Math.ceil(Math.min(RUNS, BUDGET / costOfRun) / starts.length));
}

/**
 * Returns the mean periods that a piece of news needs in some simulated runs, or Infinity if one got stuck.
 *
 * @param configuration of a plan that node services can run
 * @param pieces as measured. Only the quiet times before them are used.
 * @throws an error if the signal aborts
 */
export async function predictStart(
  configuration: HostConfiguration,
  scenario: Scenario,
  pieces: readonly TimedPiece[],
  runs: number,
  signal?: AbortSignal,
): Promise<number> {
  const quietTimes = pieces.map(({ age }, piece) =>
    piece === 0 ? age : age - pieces[piece - 1].age - pieces[piece - 1].periods,
  );
  const cluster = createSimulatedCluster(configuration, scenario, signal);
  const times: number[] = [];
  for (let run = 1; run <= runs; run++) {
    await cluster.reset(run);
    for (const [piece, source] of scenario.sources.entries()) {
      await cluster.rest(quietTimes[piece]);
      const periods = await cluster.spread(source);
      if (periods === Infinity) return Infinity;
      times.push(periods);
    }
  }
  return mean(times);
}

function createSimulatedCluster(
  configuration: HostConfiguration,
  scenario: Scenario,
  signal?: AbortSignal,
) {
  const { seed, down, reachable } = scenario;
  let run = 0;
  let round = 0;
  /** The latest news, the nodes that still lack it, and the place in its round of the exchange that last passed it on. */
  let news = Number.NaN;
  let lacking = 0;
  let lastPlace = 0;
  /** When the latest news reached the last node, in rounds. */
  let agreedAt = 0;
  const engine = createGeneral(
    { ...configuration, seed, schedule: 'shuffled', runningFor: 0, faults: toFaults(down) },
    {
      onTurn() {},
      onExchange({ initiatorBefore, partnerBefore, fate, place }) {
        if (fate !== 'delivered' || (initiatorBefore === news) === (partnerBefore === news)) return;
        lacking--;
        lastPlace = place;
      },
    },
  );
  const { values, choice } = engine.nodes;

  /** Returns the number of turns in the round. */
  async function runRound(): Promise<number> {
    // Otherwise, Ctrl-C would have to wait.
    await setImmediate(undefined, { signal });
    return engine.runRound(++round).exchanges;
  }

  function offer(source: number): void {
    news = Math.min(...values) - 1;
    lacking = reachable.length - 1;
    engine.behavior.replaceValues(run, values.with(source, news), news);
    const { memory, offsets } = choice;
    if (memory !== null) forget(memory, offsets[source], offsets[source + 1]);
  }

  return {
    async reset(next: number): Promise<void> {
      run = next;
      round = 0;
      agreedAt = 0;
      await engine.reset(run);
    },
    async rest(periods: number): Promise<void> {
      while (round < Math.round(agreedAt + periods)) await runRound();
    },
    async spread(source: number): Promise<number> {
      const offeredAt = round;
      offer(source);
      while (round - offeredAt < countMaxPeriods(scenario)) {
        const turns = await runRound();
        if (lacking > 0) continue;
        // With uniform phases, the i-th of n turns comes after i / (n + 1) of a period on average.
        agreedAt = round - 1 + (lastPlace + 1) / (turns + 1);
        return agreedAt - offeredAt;
      }
      return Infinity;
    },
  };
}

function toFaults(down: readonly number[]): FaultSettings {
  const forever = { kind: 'fixed', rounds: Infinity } as const;
  const outage = {
    nodes: { kind: 'nodes', nodes: down },
    first: { kind: 'fixed', rounds: 0 },
    down: forever,
    up: forever,
    forgets: false,
  } as const;
  return { loss: 0, outages: [outage], partitions: [] };
}
