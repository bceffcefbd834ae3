/** A frame of a film. */
export interface GifFrame {
  /** The round of the frame; 2.4 is between rounds 2 and 3. */
  readonly at: number;
  readonly milliseconds: number;
}

/** Runs with fewer rounds than this have frames between two rounds. */
const FEW_ROUNDS = 10;
const FRAMES_BETWEEN = 4;
/** Maximum number of frames of longer runs. */
const MOST_FRAMES = 100;

/**
 * Returns the frames of a film: one for the start and one for each round. With fewer than 10 rounds, there are 4 more
 * between two rounds, so 5 * rounds + 1 in total. With more than 99 rounds, the film has 100 evenly spaced frames,
 * including the first and the last.
 */
export function filmOf(rounds: number): GifFrame[] {
  const frames: GifFrame[] = [];
  if (rounds < FEW_ROUNDS) {
    const steps = FRAMES_BETWEEN + 1;
    for (let step = 0; step <= rounds * steps; step++) {
      frames.push({ at: step / steps, milliseconds: step % steps === 0 ? 700 : 90 });
    }
  } else {
    for (const at of chosenRounds(rounds, MOST_FRAMES)) frames.push({ at, milliseconds: 400 });
  }
  frames.push({ ...frames.pop()!, milliseconds: 2000 });
  return frames;
}

/** Returns at most `count` (2 or more) evenly spaced rounds from 0 to `rounds`, including both ends. */
export function chosenRounds(rounds: number, count: number): number[] {
  const steps = Math.min(rounds, count - 1);
  return Array.from({ length: steps + 1 }, (_, step) => Math.round((step * rounds) / steps));
}

/** Returns the title of a frame. */
export function titleOf(at: number, rounds: number): string {
  if (Number.isInteger(at)) return `round ${at} of ${rounds}`;
  return `round ${Math.floor(at)} to ${Math.ceil(at)} of ${rounds}`;
}

/** Returns the values of a frame: those after its round, or linearly interpolated between two rounds. */
export function valuesAt(values: readonly Float64Array[], at: number): Float64Array {
  const before = values[Math.floor(at)];
  const after = values[Math.ceil(at)];
  const share = at - Math.floor(at);
  return before.map((value, node) => value * (1 - share) + after[node] * share);
}

/** Returns the final value of all nodes, or null if they have different values at the end. */
export function finalOf(values: readonly Float64Array[]): number | null {
  const last = values[values.length - 1];
  return last.every((value) => value === last[0]) ? last[0] : null;
}

/** Returns the number of nodes with the final value as text, or '' if there is no final value. */
export function holdingText(values: Float64Array, final: number | null): string {
  if (final === null) return '';
  const holding = values.filter((value) => value === final).length;
  return `${holding} of ${values.length} nodes hold ${shortNumber(final)}`;
}

/** Formats a number with four digits, which are enough in a picture. */
export function shortNumber(value: number): string {
  return String(Number(value.toPrecision(4)));
}
