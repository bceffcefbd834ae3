import { visible } from '../text/quote.ts';
import {
  type Message,
  msg,
  partsOf,
  render,
  type Spelling,
  setting,
  withEntry,
} from './message.ts';
import { spellOption } from './spelling.ts';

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

/**
 * An error that is meant to be shown to users. Its message states the problem, its location and how to fix it, and
 * spells settings as options of the library.
 */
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
  /** The same text with its settings as data, so that other interfaces can spell them differently. */
  readonly text: Message;
  readonly field: string | null;
  readonly others: readonly GossipError[];

  constructor(code: ErrorCode, text: Message, options: GossipErrorOptions = {}) {
    const { place: given, reason = null, field, others = [], ...plain } = options;
    const place = typeof given === 'string' ? { file: given } : (given ?? null);
    // Escape the message, because it may quote untrusted input and is shown in terminals, logs and web pages.
    super(visible(render(withPlace({ place, text }), spellOption)), plain);
    this.name = 'GossipError';
    this.code = code;
    this.reason = reason;
    this.place = place;
    this.words = visible(render(text, spellOption));
    this.text = text;
    this.field = field ?? place?.field ?? null;
    this.others = others;
  }
}

/** Creates an error for invalid input, such as a file, a field or a flag. */
export function inputError(text: Message, options?: GossipErrorOptions): GossipError {
  return new GossipError('input', text, options);
}

/**
 * Creates the error for a field of a Simulation's spec. Its message starts with the setting.
 *
 * @param field the path below `spec`, such as faults.crash.at
 */
export function fieldError(field: string, problem: Message, place?: Place | string): GossipError {
  return inputError(msg`${setting(field)}: ${problem}`, { place, field: `spec.${field}` });
}

/** Returns an error's `message` with its settings as data, to show it or to quote it in another message. */
export function withPlace(error: Pick<GossipError, 'place' | 'text'>): Message {
  const place = placeText(shownPlace(error) ?? '');
  return place === '' ? error.text : msg`${place}: ${error.text}`;
}

/** Returns the message of anything that was thrown. That of a GossipError keeps its settings as data. */
export function errorText(error: unknown): Message {
  if (error instanceof GossipError) return withPlace(error);
  return error instanceof Error ? error.message : String(error);
}

/** Leaves out the field if the text starts with it, so that a message does not name it twice. */
function shownPlace({ place, text }: Pick<GossipError, 'place' | 'text'>): Place | null {
  const [first] = partsOf(text);
  if (place?.field === undefined || typeof first !== 'object') return place;
  const [named] = typeof first.setting === 'string' ? [first.setting] : Object.keys(first.setting);
  const path = place.field.replace(/^spec\.|\[\d+]/g, '');
  return named.replace(/\[\d+]/g, '') === path ? { ...place, field: undefined } : place;
}

/** Returns a copy of an error and its `others` in which the settings are spelled for one interface. */
export function spellError(error: GossipError, spell: Spelling): GossipError {
  return copyError(error, {
    text: render(error.text, spell),
    place: shownPlace(error),
    others: error.others.map((other) => spellError(other, spell)),
  });
}

/** Maximum number of errors to report for one input. */
export const MAX_ERRORS = 20;

/** Returns a copy of an error with some of its fields replaced. */
export function copyError(
  error: GossipError,
  changes: Partial<Pick<GossipError, 'text' | 'place' | 'field' | 'others'>>,
): GossipError {
  const { code, text, place, field, reason, others } = { ...error, ...changes };
  return new GossipError(code, text, {
    place: place ?? undefined,
    field: field ?? undefined,
    reason: reason ?? undefined,
    cause: error,
    others,
  });
}

/** Returns the result of `make`, which checks an entry of a list. Its GossipError gets the entry, as by `withEntry`. */
export function checkEntry<T>(entry: unknown, make: () => T): T {
  try {
    return make();
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    throw copyError(error, { text: withEntry(error.text, entry) });
  }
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
    errors.push(copyError(error, { others: [] }), ...error.others);
    return undefined;
  }
}

/**
 * Combines errors into one: returns the first error with the rest in `others`. Errors with the same message are
 * deduplicated.
 */
export function joinErrors(errors: readonly GossipError[]): GossipError {
  const [first, ...others] = new Map(errors.map((error) => [error.message, error])).values();
  return copyError(first, { others });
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
