import type { Lanes } from '../../../engine/index.ts';
import { NO_COUNTS } from '../../../model/node/counters.ts';
import { isPauseDue, pause } from './pause.ts';
import type { OnRound, RunSettings } from './play-run.ts';
import { createTally, type RunResult, type RunTally } from './tally.ts';

/** Takes the outcome of a repetition. The player waits for it. */
export type OnOutcome<Outcome> = (repetition: number, outcome: Outcome) => Promise<void>;
/** Returns the listener for the rounds of a repetition that begins. */
export type ListenTo = (repetition: number) => OnRound | undefined;

/** A run in a lane. */
interface LaneRun {
  readonly repetition: number;
  readonly tally: RunTally;
  readonly onRound: OnRound | undefined;
  /** Exchanges so far that changed a value. */
  useful: number;
}

/**
 * Plays repetitions in lanes, as playRun does on a host. When a run ends, its lane gets the next repetition.
 *
 * @throws the signal's reason if it aborts
 */
export async function playLanes(
  lanes: Lanes,
  { maxRounds }: Pick<RunSettings, 'maxRounds'>,
  repetitions: readonly number[],
  done: OnOutcome<RunResult>,
  listenTo?: ListenTo,
  signal?: AbortSignal,
): Promise<void> {
  const { nodeCount } = lanes;
  const waiting = [...repetitions].reverse();

  function begin(lane: number): LaneRun | null {
    const repetition = waiting.pop();
    if (repetition === undefined) return null;
    const holding = lanes.begin(lane, repetition);
    const onRound = listenTo?.(repetition);
    onRound?.(0, lanes.valuesOf(lane), false);
    return { repetition, onRound, useful: 0, tally: createTally(nodeCount, holding, holding) };
  }

  const runs = Array.from({ length: lanes.count }, (_, lane) => begin(lane));
  while (runs.some((run) => run !== null)) {
    const rounds = lanes.play();
    const over: number[] = [];
    for (let lane = 0; lane < runs.length; lane++) {
      const run = runs[lane];
      if (run === null) continue;
      const holding = rounds.holding[lane];
      run.useful += rounds.useful[lane];
      run.tally.add(holding, holding);
      const isOver = holding === nodeCount || run.tally.rounds === maxRounds;
      run.onRound?.(run.tally.rounds, lanes.valuesOf(lane), isOver);
      if (isOver) over.push(lane);
    }
    const busiest = over.length > 0 ? lanes.busiest(over) : [];
    for (const [index, lane] of over.entries()) {
      const { repetition, tally, useful } = runs[lane]!;
      const converged = rounds.holding[lane] === nodeCount;
      const value = converged ? lanes.finalOf(lane) : null;
      const exchanges = tally.rounds * lanes.exchanges;
      const counts = { ...NO_COUNTS, exchanges, useful, messages: 2 * exchanges };
      const outcome = tally.end({ converged, value, counts, busiest: busiest[index] });
      lanes.end(lane);
      runs[lane] = begin(lane);
      await done(repetition, outcome);
    }
    if (isPauseDue()) await pause(signal);
  }
}
