import { InvalidArgumentError, Option } from 'commander';

/* Hundreds of hosts may start at once, and each loads this module: import nothing slow here. */

/** Returns a parser for a flag whose value is an integer within bounds. */
export function integerFlag(minimum: number, maximum: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (/^\d+$/.test(text) && value >= minimum && value <= maximum) return value;
    throw new InvalidArgumentError(`It must be an integer from ${minimum} to ${maximum}.`);
  };
}

/** Parses the value of a flag `--seed`. */
export const seedFlag: (text: string) => number = integerFlag(0, Number.MAX_SAFE_INTEGER);

/**
 * Returns a parser for a flag whose value is one of `words`. The parser has the choices in its `words` property, so
 * that they can be included in the generated listing of Gossip's public interface.
 */
export function wordFlag(words: readonly string[]): (text: string) => string {
  const parse = (text: string) => {
    if (words.includes(text)) return text;
    throw new InvalidArgumentError(`It must be one of ${words.join(', ')}.`);
  };
  return Object.assign(parse, { words });
}

/**
 * Creates an option whose value is one of `allowed`. The help lists the choices after the description.
 *
 * @param fallback the default to show in the help, for an option whose default is not set through commander
 */
export function createChoiceOption(
  flags: string,
  description: string,
  allowed: readonly string[],
  fallback?: string,
): Option {
  const shown = fallback === undefined ? '' : ` (default: ${fallback})`;
  return new Option(flags, `${description}: ${allowed.join(', ')}${shown}`).argParser(
    wordFlag(allowed),
  );
}

/** Parses a flag whose value is a comma-separated list of strings. A repeated flag adds to the list. */
export function listFlag(text: string, before: readonly string[] = []): string[] {
  return [...before, ...text.split(',').map((item) => item.trim())];
}

/** Parses a flag whose value is one number. */
export function numberFlag(text: string): number {
  const value = Number(text);
  if (text.trim() !== '' && Number.isFinite(value)) return value;
  throw new InvalidArgumentError('It must be one number.');
}

/** Parses a number. Other text, such as a range or a mistake, is left to `parseRequest`. */
export function toNumber(text: string): number | string {
  return Number.isFinite(Number(text)) ? Number(text) : text;
}

/** The default results folder. */
export const DEFAULT_RESULTS = './results';

/**
 * The --results flag, shared by all commands that write results. Its default is only mentioned in the help text, so the
 * parsed value is undefined if the flag is omitted.
 */
export const RESULTS_FLAG = [
  '--results <where>',
  `results folder or s3://bucket[/prefix]; the MINIO_* or AWS_* environment variables configure access to the bucket (default: ${DEFAULT_RESULTS})`,
] as const;

/** The flag of all commands that load custom measures. */
export const MEASURES_FLAG = ['--measures <dir>', 'load custom measures from this folder'] as const;
