import * as z from 'zod';
import { quoted } from '../text/index.ts';

/*
 * Schemas for environment variables. Each error message is a sentence fragment, such as "is missing: …", and the caller
 * puts the variable's name in front of it.
 */

/** Returns a schema for a required, non-empty string. `what` describes valid values in messages. */
export function required(what: string) {
  return z
    .string(`is missing: it must be ${what}`)
    .min(1, { error: `is empty: it must be ${what}`, abort: true });
}

/** Returns a zod transform that parses an integer within bounds. */
export function integerText(minimum: number, maximum: number) {
  return (text: string, context: z.RefinementCtx): number => {
    const value = Number(text);
    if (/^[+-]?\d+$/.test(text.trim()) && value >= minimum && value <= maximum) return value;
    return rejectText(context, text, `an integer from ${minimum} to ${maximum}`);
  };
}

/** Checks whether a string is a valid node name: a host name or address of at most 253 characters, without a colon. */
export function isName(text: string): boolean {
  return /^[A-Za-z0-9]([A-Za-z0-9._-]{0,251}[A-Za-z0-9])?$/.test(text);
}

/**
 * Returns a schema for an optional comma-separated list of numbers. An empty string is parsed as undefined.
 *
 * @param what describes valid numbers in messages
 * @param isValid checks whether a number is valid
 */
export function numberList(what: string, isValid: (value: number) => boolean) {
  return z
    .string()
    .optional()
    .transform((text, context): Float64Array | undefined => {
      if (text === undefined || text === '') return undefined;
      const items = text.split(',');
      const values = Float64Array.from(items, parseDecimal);
      const invalid = values.findIndex((value) => !Number.isFinite(value) || !isValid(value));
      if (invalid === -1) return values;
      context.addIssue(
        `has ${quoted(items[invalid])} at position ${invalid + 1}: the variable must contain ${what}, separated by commas`,
      );
      return z.NEVER;
    });
}

/** Parses a decimal number in Python's notation; returns NaN if it is invalid. */
export function parseDecimal(text: string): number {
  return /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(text.trim()) ? Number(text) : Number.NaN;
}

/** Adds a zod issue that quotes the invalid input and describes the valid values (`what`). */
export function rejectText(context: z.RefinementCtx, text: string, what: string): never {
  context.addIssue(
    text === '' ? `is empty: it must be ${what}` : `is ${quoted(text)}: it must be ${what}`,
  );
  return z.NEVER;
}
