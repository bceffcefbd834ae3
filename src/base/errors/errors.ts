import { visible } from './quote.ts';

/**
 * The kind of an error. `input` means that the input is invalid (exit code 2). `failed` means that a run, or the
 * writing of its results, did not finish (exit code 1).
 */
export type ErrorCode = 'input' | 'failed';

/** Additional data of an error. */
interface GossipErrorOptions extends ErrorOptions {
  /**
   * The location of the invalid input, which is prepended to the message. A string is taken as the name of a file or
   * other source.
   */
  readonly place?: Place | string;
  /** A machine-readable identifier of the problem, such as NoGraph. */
  readonly reason?: string;
  /**
   * The path of the invalid field, such as spec.factor[1], so that forms can highlight it. Defaults to the field of
   * `place`.
   */
  readonly field?: string;
  /** Further errors in the same input. */
  readonly others?: readonly GossipError[];
}

/** An error that is meant to be shown to users. Its message states the problem, its location and how to fix it. */
export class GossipError extends Error {
  readonly code: ErrorCode;
  /**
   * A machine-readable identifier of the problem, so that programs do not have to parse messages. Null for errors that
   * no program needs to recognize.
   */
  readonly reason: string | null;
  readonly place: Place | null;
  /** The message without the location prefix. */
  readonly words: string;
  readonly field: string | null;
  readonly others: readonly GossipError[];

  constructor(code: ErrorCode, words: string, options: GossipErrorOptions = {}) {
    const { place: given, reason = null, field, others = [], ...plain } = options;
    const place = typeof given === 'string' ? { file: given } : (given ?? null);
    // Escape the message, because it may quote untrusted input and is shown in terminals, logs and web pages.
    super(visible(place === null ? words : `${placeText(place)}: ${words}`), plain);
    this.name = 'GossipError';
    this.code = code;
    this.reason = reason;
    this.place = place;
    this.words = visible(words);
    this.field = field ?? place?.field ?? null;
    this.others = others;
  }
}

/** Creates an error for invalid input, such as a file, a field or a flag. */
export function inputError(words: string, options?: GossipErrorOptions): GossipError {
  return new GossipError('input', words, options);
}

/** Maximum number of errors to report for one input. */
export const MAX_ERRORS = 20;

/** Returns a copy of an error with `others` replaced. */
function withOthers(error: GossipError, others: readonly GossipError[]): GossipError {
  const { code, words, place, field, reason } = error;
  return new GossipError(code, words, {
    place: place ?? undefined,
    field: field ?? undefined,
    reason: reason ?? undefined,
    cause: error,
    others,
  });
}

/**
 * Returns the result of `make`. If `make` throws a GossipError, appends that error and each of its `others` to
 * `errors`, and returns undefined.
 */
export async function collectErrors<T>(
  errors: GossipError[],
  make: () => T | Promise<T>,
): Promise<T | undefined> {
  try {
    return await make();
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    errors.push(withOthers(error, []), ...error.others);
    return undefined;
  }
}

/**
 * Combines errors into one: returns the first error with the rest in `others`. Errors with the same message are
 * deduplicated.
 */
export function joinErrors(errors: readonly GossipError[]): GossipError {
  const [first, ...others] = new Map(errors.map((error) => [error.message, error])).values();
  return withOthers(first, others);
}

/** A location in the input. */
export interface Place {
  /** The path of the file, or the name of the source if it is not a file. */
  readonly file: string;
  /** Line and column start at 1. */
  readonly line?: number;
  readonly column?: number;
  /** Path of a field, such as spec.factor[1]. */
  readonly field?: string;
}

/** Formats a location for messages: "graphs.yaml, line 12: spec.factor[1]". A string is returned unchanged. */
export function placeText(place: Place | string): string {
  if (typeof place === 'string') return place;
  const { file, line, column, field } = place;
  const inFile = [
    file,
    ...(line === undefined ? [] : [`line ${line}`]),
    ...(column === undefined ? [] : [`column ${column}`]),
  ].join(', ');
  return [inFile, field ?? ''].filter((part) => part !== '').join(': ');
}
