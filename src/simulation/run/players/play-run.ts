import type { Host } from '../../../engine/index.ts';
import { type Aggregate, finalValue, spread } from '../../../model/index.ts';
import type { CountedNumbers } from '../../plan/model/counted.ts';
import { createFurther } from './further-numbers.ts';
import { isPauseDue, pause } from './pause.ts';
import { createTally, type RunResult } from './tally.ts';

/** Settings that all runs of an execution share, in addition to the host's configuration. */
export interface RunSettings {
  readonly maxRounds: number;
  readonly aggregate: Aggregate;
  /** Numbers to count that only some simulations have. */
  readonly counted?: CountedNumbers;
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
  const further = createFurther(host, settings, values.length, holding);
  const tally = createTally(values.length, holding, isMean ? shortSpread(values) : holding);
  do {
    const round = tally.rounds + 1;
    const played = await host.play(round);
    progress = played;
    await further.add(round, played);
    tally.add(played, isMean ? shortSpread(await host.values()) : played.holding);
    const over = progress.converged || round === settings.maxRounds;
    onRound?.(round, await host.values(), over);
    if (isPauseDue()) await pause(signal);
  } while (!progress.converged && tally.rounds < settings.maxRounds);
  const damage = settings.counted?.faults ? await host.damage!() : null;
  values = await host.values();
  if (damage !== null) values = values.filter((_, node) => !damage.isDown(node));
  // A run can end before all nodes agree: if they lose interest in a rumor, or by another rule.
  const agree = isMean || spread(values) === 0;
  let busiest = 0;
  for (const count of await host.participations()) busiest = Math.max(busiest, count);
  return tally.end(busiest, {
    converged: progress.converged,
    value: progress.converged && agree ? finalValue(settings.aggregate, values) : null,
    further: further.numbers(damage),
  });
}

function shortSpread(values: Float64Array): number {
  return Number(spread(values).toPrecision(4));
}
