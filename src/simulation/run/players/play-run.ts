import type { Host } from '../../../engine/index.ts';
import { type Aggregate, type Damage, finalValue, spread } from '../../../model/index.ts';
import { addCounts, NO_COUNTS } from '../../../model/node/counters.ts';
import { isPauseDue, pause } from './pause.ts';
import { createTally, type RunResult } from './tally.ts';

/** Settings that all runs of an execution share, in addition to the host's configuration. */
export interface RunSettings {
  readonly maxRounds: number;
  readonly aggregate: Aggregate;
}

/**
 * Listener for the rounds of a run, from 0. The values are valid until it returns, and the run waits for it. If it gets
 * round 0 again, the run has failed and starts over.
 *
 * @param over whether this round is the last
 */
export type OnRound = (round: number, values: Float64Array, over: boolean) => void;

/**
 * Plays one repetition on a configured host: rounds until the values agree, or maxRounds. A run has at least one round.
 *
 * @throws the signal's reason if it aborts
 */
export async function playRun(
  host: Pick<Host, 'reset' | 'play' | 'values' | 'participations' | 'timeOf' | 'damage'>,
  settings: RunSettings,
  repetition: number,
  signal?: AbortSignal,
  onRound?: OnRound,
): Promise<RunResult> {
  let progress = await host.reset(repetition);
  let values = await host.values();
  onRound?.(0, values, false);
  const isMean = settings.aggregate === 'mean';
  const { holding } = progress;
  const counts = { ...NO_COUNTS };
  const tally = createTally(values.length, holding, isMean ? shortSpread(values) : holding);
  do {
    const round = tally.rounds + 1;
    const played = await host.play(round);
    progress = played;
    addCounts(counts, played);
    tally.add(played.holding, isMean ? shortSpread(await host.values()) : played.holding);
    if (played.arrivals.length > 0) {
      await tally.addTimes(played.arrivals, (place) => host.timeOf!(round, place));
    }
    const over = progress.converged || round === settings.maxRounds;
    onRound?.(round, await host.values(), over);
    if (isPauseDue()) await pause(signal);
  } while (!progress.converged && tally.rounds < settings.maxRounds);
  const damage = await host.damage?.();
  values = await host.values();
  if (damage) values = valuesUp(values, damage);
  // A run can end before all nodes agree: if they lose interest in a rumor, or by another rule.
  const agree = isMean || spread(values) === 0;
  let busiest = 0;
  for (const count of await host.participations()) busiest = Math.max(busiest, count);
  return tally.end({
    converged: progress.converged,
    value: progress.converged && agree ? finalValue(settings.aggregate, values) : null,
    counts,
    busiest,
    damage,
  });
}

/** Returns the values of the nodes that are up. It copies them only if a node is down. */
function valuesUp(values: Float64Array, { isDown }: Damage): Float64Array {
  for (let node = 0; node < values.length; node++) {
    if (isDown(node)) return values.filter((_, other) => !isDown(other));
  }
  return values;
}

function shortSpread(values: Float64Array): number {
  return Number(spread(values).toPrecision(4));
}
