/**
 * Converts and validates the parameters of a timed protocol. Protocol code receives numbers and booleans. Specs and
 * executions store the values as users write them: numbers, duration strings such as `700ms`, and the strings `true`
 * and `false`.
 */

import { inputError, msg, setting } from '../../../base/errors/index.ts';
import { suggestion } from '../../../base/plugins/registry.ts';
import { amountProblem } from '../../../base/schema/amount.ts';
import { toRecord } from '../../../base/schema/record.ts';
import { durationText, microseconds } from '../../../base/schema/units.ts';
import { quoted } from '../../../base/text/index.ts';
import { MAX_TIME_MICROS } from '../time/settings.ts';
import type { TimedParameter, TimedProtocol, TimedValues } from './timed-protocol.ts';

type Written = number | string;

/** A timed protocol, with the name and file to use in error messages. */
interface NamedProtocol {
  readonly name: string;
  readonly file: string;
  readonly protocol: TimedProtocol;
}

/** Validates a parameter value. Returns a message that begins with "it must", or null if the value is valid. */
export function parameterProblem(parameter: TimedParameter, value: unknown): string | null {
  if (parameter.type === 'boolean') {
    return typeof value === 'boolean' ? null : 'it must be true or false';
  }
  if (typeof value !== 'number' || !Number.isFinite(value)) return 'it must be a finite number';
  if (parameter.type === 'integer' && !Number.isSafeInteger(value)) return 'it must be an integer';
  const { minimum, maximum } = resolveBounds(parameter);
  // Durations are stored rounded to whole microseconds. A value that equals a bound can end up slightly outside the
  // bound after rounding, so accept the rounded bound too.
  const isAt = (bound: number) =>
    parameter.type === 'duration' && value === Math.round(bound * 1000) / 1000;
  if (value < minimum && !isAt(minimum))
    return `it must be at least ${writtenValue(parameter, minimum)}`;
  if (value > maximum && !isAt(maximum))
    return `it must be at most ${writtenValue(parameter, maximum)}`;
  return null;
}

function resolveBounds({ type, minimum, maximum }: Exclude<TimedParameter, { type: 'boolean' }>) {
  const [lowest, highest] =
    type === 'duration' ? [0, MAX_TIME_MICROS / 1000] : [-Infinity, Infinity];
  return {
    minimum: Math.max(lowest, minimum ?? lowest),
    maximum: Math.min(highest, maximum ?? highest),
  };
}

/**
 * Converts a parameter value to the format in which executions store it: a number, a duration string such as `700ms`,
 * or the string `true` or `false`.
 */
export function writtenValue({ type }: TimedParameter, value: number | boolean): Written {
  if (typeof value === 'boolean') return String(value);
  return type === 'duration' ? durationText(value * 1000) : value;
}

const BOOLEANS = new Map(Object.entries({ true: true, false: false, 1: true, 0: false }));

/**
 * Parses a user-written value into the value that the protocol receives. Returns an error message if the value is
 * invalid.
 */
function readValue(parameter: TimedParameter, written: Written): number | boolean | string {
  const text = String(written).trim();
  if (parameter.type === 'boolean')
    return BOOLEANS.get(text.toLowerCase()) ?? 'it must be true or false';
  if (parameter.type !== 'duration') {
    const number = text === '' ? NaN : Number(text);
    return parameterProblem(parameter, number) ?? number;
  }
  const { minimum, maximum } = resolveBounds(parameter);
  const range = { least: Math.round(minimum * 1000), most: Math.round(maximum * 1000) };
  return amountProblem(text, 'duration', range) ?? microseconds(text) / 1000;
}

/** Parses an execution's parameters into the values that the protocol receives. */
export function parseTimedValues(
  { parameters = {} }: TimedProtocol,
  execution: Readonly<Record<string, Written>>,
): TimedValues {
  return Object.fromEntries(
    Object.entries(parameters).map(([name, parameter]) => [
      name,
      name in execution ? readValue(parameter, execution[name]) : parameter.default,
    ]),
  ) as TimedValues;
}

/**
 * Returns the parameter values that apply when the user sets none: the preset's values, falling back to the protocol's
 * defaults.
 */
export function presetValues(
  { parameters = {}, presets = {} }: TimedProtocol,
  preset?: string,
): TimedValues {
  const overrides = presets[preset ?? ''];
  return Object.fromEntries(
    Object.entries(parameters).map(([name, parameter]) => [
      name,
      overrides?.[name] ?? parameter.default,
    ]),
  );
}

/**
 * Returns every combination of the given parameter values. Each combination is passed through the protocol's `settle`
 * hook, which can adjust or reject it. Parameters that are not given come from the preset or the defaults. The last
 * parameter varies fastest.
 *
 * @param given a value or a list of values per name; names that are not parameters of the protocol are ignored
 * @param maxExecutions the maximum number of combinations
 * @throws GossipError `input`, naming the spec field, if the preset is unknown or a value is invalid
 */
export function timedExecutions(
  named: NamedProtocol,
  preset: string | undefined,
  given: Readonly<Record<string, Written | readonly Written[]>>,
  maxExecutions: number,
): Record<string, Written>[] {
  const { parameters = {} } = named.protocol;
  const overrides = resolvePreset(named, preset);
  let all: TimedValues[] = [{}];
  for (const [name, parameter] of Object.entries(parameters)) {
    const field = `spec.parameters.${name}`;
    const values = !Object.hasOwn(given, name)
      ? [overrides[name] ?? parameter.default]
      : [given[name]].flat().map((written) => {
          const value = readValue(parameter, written);
          if (typeof value !== 'string') return value;
          const shown = typeof written === 'string' ? quoted(written) : written;
          throw inputError(`${name} is ${shown} in ${named.name}: ${value}`, { field });
        });
    if (all.length * values.length > maxExecutions) {
      throw inputError(
        `the combinations of parameter values for ${named.name} result in more than ${maxExecutions} executions; list fewer values`,
        { field },
      );
    }
    all = all.flatMap((partial) => values.map((value) => ({ ...partial, [name]: value })));
  }
  const names = new Set(Object.keys(parameters).filter((name) => Object.hasOwn(given, name)));
  const executions = all.map((values) => applySettle(named, values, names));
  for (const [name, parameter] of Object.entries(parameters)) {
    if (!parameter.optional || names.has(name)) continue;
    const unset = writtenValue(parameter, parameter.default);
    if (executions.every((execution) => execution[name] === unset))
      for (const execution of executions) delete execution[name];
  }
  return executions;
}

function resolvePreset(
  { name, protocol }: NamedProtocol,
  preset: string | undefined,
): Partial<TimedValues> {
  const { presets = {} } = protocol;
  if (preset === undefined) return {};
  if (Object.hasOwn(presets, preset)) return presets[preset];
  const known = Object.keys(presets);
  throw inputError(
    known.length === 0
      ? msg`${name} has no presets: remove ${setting('preset')}`
      : `${name} has no preset ${quoted(preset)}${suggestion(preset, known)} Available: ${known.join(', ')}`,
    { field: 'spec.preset' },
  );
}

function applySettle(
  { name, file, protocol }: NamedProtocol,
  values: TimedValues,
  given: ReadonlySet<string>,
) {
  const { parameters = {} } = protocol;
  let result: TimedValues | string;
  try {
    result = protocol.settle === undefined ? values : protocol.settle(values, given);
  } catch (cause) {
    throw inputError(`${file}: settle threw ${cause}`, { cause });
  }
  if (typeof result === 'string') {
    throw inputError(`${name}: ${result}`, { field: 'spec.parameters' });
  }
  const written = Object.entries(parameters).map(([key, parameter]): [string, Written] => {
    const value = toRecord(result)[key];
    const problem = parameterProblem(parameter, value);
    if (problem === null) return [key, writtenValue(parameter, value as number | boolean)];
    throw inputError(`${file}: settle returned ${value} for ${key}: ${problem}`);
  });
  return Object.fromEntries(written);
}
