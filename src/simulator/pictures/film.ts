/** A frame of an animation. */
interface GifFrame {
  readonly round: number;
  readonly milliseconds: number;
}

/** Runs with fewer rounds than this show each for longer. */
const FEW_ROUNDS = 10;
/** The maximum number of frames in an animation. Longer runs show only some of their rounds. */
export const MAX_FRAMES = 100;

/** Returns the frames of an animation: the start and each round, or else 100 evenly spaced ones. */
export function listFrames(rounds: number): GifFrame[] {
  const usual = rounds < FEW_ROUNDS ? 1000 : 400;
  return chosenRounds(rounds, MAX_FRAMES).map((round) => ({
    round,
    milliseconds: round === rounds ? 2000 : usual,
  }));
}

/** Returns at most `count` (2 or more) evenly spaced rounds from 0 to `rounds`, including both ends. */
export function chosenRounds(rounds: number, count: number): number[] {
  const steps = Math.min(rounds, count - 1);
  return Array.from({ length: steps + 1 }, (_, step) => Math.round((step * rounds) / steps));
}

/** Returns the title of a frame. */
export function formatFrameTitle(round: number, rounds: number): string {
  return `round ${round} of ${rounds}`;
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
