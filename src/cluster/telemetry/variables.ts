/**
 * OpenTelemetry's environment variables, by the rules of its specification: an empty value counts as unset, names of choices
 * ignore case, and an invalid value is reported and ignored. This file loads no library.
 */
import { quoted } from '../../base/errors/index.ts';
import { LONGEST_DELAY } from '../../base/runtime/longest-delay.ts';

/** A variable that is set. */
export interface Variable {
  readonly name: string;
  readonly value: string;
}

/** The values that a variable accepts. */
export interface Syntax<T> {
  /** Completes "it must be …". */
  readonly expected: string;
  /** Returns undefined for an invalid value. */
  readonly parse: (text: string) => T | undefined;
}

/** Returns the names of an option of the exporter. The first one, which is only for traces, takes precedence. */
export function otlpNames(option: string): string[] {
  return [`OTEL_EXPORTER_OTLP_TRACES_${option}`, `OTEL_EXPORTER_OTLP_${option}`];
}

/** Returns those of these variables that are set. */
export function setVariables(names: readonly string[]): Variable[] {
  return names
    .map((name) => ({ name, value: process.env[name]?.trim() ?? '' }))
    .filter(({ value }) => value !== '');
}

/** Returns the first valid value of these variables, and reports invalid ones before it. Not for secrets, since it shows them. */
export function readVariable<T>(
  names: readonly string[],
  { expected, parse }: Syntax<T>,
  notice: (text: string) => void,
): T | undefined {
  for (const { name, value } of setVariables(names)) {
    const parsed = parse(value);
    if (parsed !== undefined) return parsed;
    notice(`${name} is ignored: it must be ${expected}, not ${quoted(value)}`);
  }
  return undefined;
}

/** One of several words. */
export function oneOf<const T extends string>(...words: T[]): Syntax<T> {
  return {
    expected: `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`,
    parse: (text) => words.find((word) => word === text.toLowerCase()),
  };
}

/** A count, or a time in milliseconds, up to the longest delay of a timer. */
export function integerFrom(least: number): Syntax<number> {
  return {
    expected: `an integer from ${least} to ${LONGEST_DELAY}`,
    parse: (text) =>
      /^\d+$/.test(text) && +text >= least && +text <= LONGEST_DELAY ? +text : undefined,
  };
}
