import type { Engine } from './engine.ts';

/** For tests: returns all that an engine shows in each round of two runs. */
export async function traceRuns(engine: Engine, rounds: number): Promise<unknown[]> {
  const { values, participations } = engine.nodes;
  const trace: unknown[] = [];
  for (const repetition of [1, 7]) {
    trace.push(await engine.reset(repetition));
    for (let round = 1; round <= rounds; round++)
      trace.push(engine.runRound(round), values.slice(), participations.slice());
  }
  return trace;
}
