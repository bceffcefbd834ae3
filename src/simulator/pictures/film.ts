/** A frame of an animation. */
export interface GifFrame {
  /** The round of the frame; 2.4 is between rounds 2 and 3. */
  readonly at: number;
  readonly milliseconds: number;
}

/** Runs with fewer rounds than this get interpolated frames between rounds. */
const FEW_ROUNDS = 10;
/** The number of those frames between two rounds. */
export const FRAMES_BETWEEN = 4;
/** The maximum number of frames in an animation. Longer runs show only some of their rounds. */
const MAX_FRAMES = 100;

/**
 * Returns the frames of an animation: one for the start and one for each round. With fewer than 10 rounds, 4
 * interpolated frames are added between consecutive rounds, for a total of 5 * rounds + 1. With more than 99 rounds,
 * 100 evenly spaced rounds are shown, including the first and the last.
 */
export function listFrames(rounds: number): GifFrame[] {
  const frames: GifFrame[] = [];
  if (rounds < FEW_ROUNDS) {
    const steps = FRAMES_BETWEEN + 1;
    for (let step = 0; step <= rounds * steps; step++) {
      frames.push({ at: step / steps, milliseconds: step % steps === 0 ? 700 : 90 });
    }
  } else {
    for (const at of chosenRounds(rounds, MAX_FRAMES)) frames.push({ at, milliseconds: 400 });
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
export function formatFrameTitle(at: number, rounds: number): string {
  if (Number.isInteger(at)) return `round ${at} of ${rounds}`;
  return `round ${Math.floor(at)} to ${Math.ceil(at)} of ${rounds}`;
}

/** Formats a number with four significant digits, which is enough for a picture. */
export function shortNumber(value: number): string {
  return String(Number(value.toPrecision(4)));
}

/** Formats a node's value in few characters. Integers below a billion keep all their digits. */
export function formatValue(value: number): string {
  const size = Math.abs(value);
  if (size >= 1e9 || (size < 1e-3 && size > 0)) return Number(value.toPrecision(3)).toExponential();
  return size >= 1e4 ? String(Math.round(value)) : shortNumber(value);
}
