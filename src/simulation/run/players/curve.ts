/** Longer runs keep only the beginning of their curve. */
const MOST_ROUNDS = 100_000;

/** Collects a number per round that shows how far a value has spread. */
export interface Curve {
  /** Adds the number after a round. The first call takes the number before round 1. */
  add(value: number): void;
  /** The numbers by round from 0 to the last change: the last one holds until the run ends. At most 100,001 rounds. */
  readonly values: readonly number[];
}

/** Creates an empty curve. Rounds without a change take no memory at its end. */
export function createCurve(): Curve {
  const values: number[] = [];
  let round = 0;
  return {
    values,
    add(value) {
      const last = values.at(-1);
      if (value !== last && round <= MOST_ROUNDS) {
        while (values.length < round) values.push(last!);
        values.push(value);
      }
      round++;
    },
  };
}
