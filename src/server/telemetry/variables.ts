/**
 * Reads OpenTelemetry's environment variables according to the OpenTelemetry specification. An empty value counts as
 * unset, enum values are case-insensitive, and an invalid value is reported and ignored. This file does not import any
 * OpenTelemetry library.
 */

import { MAX_TIMER_DELAY_MS } from '../../base/runtime/max-timer-delay.ts';
import { quoted } from '../../base/text/index.ts';

export interface Variable {
  readonly name: string;
  readonly value: string;
}

/** The values that a variable accepts. */
export interface Syntax<T> {
  /** Describes the valid values, to complete the message "it must be …". */
  readonly expected: string;
  /** Returns undefined for an invalid value. */
  readonly parse: (text: string) => T | undefined;
}

/** Returns the two variable names for an exporter option. The first name is specific to traces and takes precedence. */
export function otlpNames(option: string): string[] {
  return [`OTEL_EXPORTER_OTLP_TRACES_${option}`, `OTEL_EXPORTER_OTLP_${option}`];
}

/** Returns the names and values of the given variables, omitting any that are unset. */
export function listSetVariables(names: readonly string[]): Variable[] {
  return names
    .map((name) => ({ name, value: process.env[name]?.trim() ?? '' }))
    .filter(({ value }) => value !== '');
}

/**
 * Returns the first valid value among the given variables, and reports any invalid values that precede it. Do not use
 * this for secrets, because the report includes the value.
 */
export function readVariable<T>(
  names: readonly string[],
  { expected, parse }: Syntax<T>,
  notice: (text: string) => void,
): T | undefined {
  for (const { name, value } of listSetVariables(names)) {
    const parsed = parse(value);
    if (parsed !== undefined) return parsed;
    notice(`${name} is ignored: it must be ${expected}, not ${quoted(value)}`);
  }
  return undefined;
}

/** A syntax that accepts any of the given words, ignoring case. */
export function oneOf<const T extends string>(...words: T[]): Syntax<T> {
  return {
    expected: `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`,
    parse: (text) => words.find((word) => word === text.toLowerCase()),
  };
}

/**
 * A syntax for a count or a duration in milliseconds. It accepts integers from `min` up to the longest delay that
 * `setTimeout` supports.
 */
export function integerFrom(min: number): Syntax<number> {
  return {
    expected: `an integer from ${min} to ${MAX_TIMER_DELAY_MS}`,
    parse: (text) =>
      /^\d+$/.test(text) && +text >= min && +text <= MAX_TIMER_DELAY_MS ? +text : undefined,
  };
}
