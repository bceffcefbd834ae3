import * as z from 'zod';
import { inputError, joinMessages, type Message, msg, setting } from '../base/errors/index.ts';
import { isObject } from '../base/schema/record.ts';
import { nearest } from '../base/text/index.ts';
import { quoted } from './name.ts';
import { PARAMETER_FIELDS } from './parameter-fields.ts';
import type { ParameterSchema, Parameters } from './strategy.ts';

/**
 * The parameters that come first in a sweep, in this order, if the algorithm has them. As in nested loops, the first
 * parameter changes slowest from one execution to the next.
 */
const SWEPT = PARAMETER_FIELDS.filter((name) => name !== 'favor');

/** The maximum number of executions, so that a mistake in the parameter lists cannot exhaust memory. */
export const MAX_EXECUTIONS = 100_000;

/** Anything with parameters, such as a LoadedStrategy. */
export interface Parameterized {
  readonly name: string;
  readonly parameters: Readonly<Record<string, ParameterSchema>>;
}

/** Creates a zod schema for the values of a parameter. Its messages begin with "it must". */
export function createParameterSchema(schema: ParameterSchema): z.ZodType<number | string> {
  if (schema.type === 'string') {
    return z.enum(schema.enum, `it must be ${schema.enum.join(' or ')}`);
  }
  const { minimum, maximum, exclusiveMinimum } = schema;
  let number = z.number('it must be a finite number');
  if (minimum !== undefined) number = number.gte(minimum, `it must be at least ${minimum}`);
  if (maximum !== undefined) number = number.lte(maximum, `it must be at most ${maximum}`);
  if (exclusiveMinimum !== undefined) {
    number = number.gt(exclusiveMinimum, `it must be greater than ${exclusiveMinimum}`);
  }
  return number;
}

/**
 * Parses a parameter value. Converts the text to a number only if printing that number gives the same text again, so
 * "1.5" is converted but "1.50" is not. Any other text is returned unchanged, because the parameter may turn out to be
 * a string enum.
 */
export function parseParameterValue(text: string): number | string {
  const value = Number(text);
  return Number.isFinite(value) && String(value) === text ? value : text;
}

/** Values of parameters, each a single value or a list. */
type Given = Record<string, number | string | (number | string)[]>;

/**
 * Converts each value to the type that the algorithm declares for its parameter. For example, 1 becomes "1" for a
 * string parameter, and "1e3" becomes 1000 for a numeric parameter. Values that cannot be converted are returned
 * unchanged.
 */
export function typedParameters({ parameters }: Parameterized, given: Readonly<Given>): Given {
  const typed = (name: string) => (value: number | string) => {
    if (!Object.hasOwn(parameters, name)) return value;
    if (parameters[name].type === 'string') return String(value);
    const number = Number(value);
    return String(value).trim() !== '' && Number.isFinite(number) ? number : value;
  };
  return Object.fromEntries(
    Object.entries(given).map(([name, value]) => [
      name,
      Array.isArray(value) ? value.map(typed(name)) : typed(name)(value),
    ]),
  );
}

/**
 * Returns one value for each of a strategy's parameters: the given value, or the default if no value is given.
 *
 * @param strategyName the name to use in messages
 * @throws GossipError if a value is out of bounds, or a name is neither a parameter of the strategy nor a Simulation
 * field
 */
export function checkParameters(
  strategyName: string,
  parameters: Readonly<Record<string, ParameterSchema>>,
  given: Readonly<Record<string, unknown>>,
): Parameters {
  const lists = Object.entries(given).map(([name, value]) => [
    name,
    value === undefined ? [] : [value],
  ]);
  return executions({ name: strategyName, parameters }, Object.fromEntries(lists))[0];
}

/**
 * Expands lists of parameter values into executions: the cartesian product over the parameters that the algorithm uses.
 * The order is factor, priorPartnerFactor, weightingParamA, then the strategy's other parameters; the last one varies
 * fastest. An empty or missing list selects the default.
 *
 * @throws GossipError in the same cases as `checkParameters`, if `favor` has several values, or if there are more than
 * 100,000 executions
 */
export function executions(
  algorithm: Parameterized,
  lists: Readonly<Record<string, readonly unknown[]>>,
): Parameters[] {
  rejectUnknown(algorithm, Object.keys(lists));
  const others = Object.keys(algorithm.parameters).filter((name) => !SWEPT.includes(name));
  const names = [...SWEPT.filter((name) => Object.hasOwn(algorithm.parameters, name)), ...others];
  let product: Record<string, number | string>[] = [{}];
  for (const name of names) {
    const list = Object.hasOwn(lists, name) ? lists[name] : [];
    const values = resolveValues(algorithm, name, list);
    if (product.length * values.length > MAX_EXECUTIONS) {
      throw inputError(
        `the combinations of parameter values for ${algorithm.name} result in more than ${MAX_EXECUTIONS} executions; list fewer values`,
        { field: name },
      );
    }
    product = product.flatMap((partial) => values.map((value) => ({ ...partial, [name]: value })));
  }
  return product;
}

function resolveValues(
  { name: algorithm, parameters }: Parameterized,
  name: string,
  list: readonly unknown[],
): (number | string)[] {
  if (list.length === 0) return [parameters[name].default];
  if (name === 'favor' && list.length > 1) {
    throw inputError(
      msg`${setting('favor')} has ${list.length} values for the algorithm ${algorithm}: this setting must have a single value`,
      {
        field: name,
      },
    );
  }
  const schema = createParameterSchema(parameters[name]);
  return list.map((value) => {
    const result = schema.safeParse(value);
    if (result.success) return result.data;
    throw inputError(
      msg`${referTo(name)} is ${formatValue(value)} in ${algorithm}: ${result.error.issues[0].message}`,
      { field: name },
    );
  });
}

function rejectUnknown(algorithm: Parameterized, given: string[]): void {
  const declared = Object.keys(algorithm.parameters);
  // The fields of a Simulation can be passed to any algorithm, even one that does not use them.
  const wrong = given.find((name) => !declared.includes(name) && !PARAMETER_FIELDS.includes(name));
  if (wrong !== undefined) throw inputError(unknownParameter(wrong, algorithm), { field: wrong });
}

/** Returns the message for an unknown parameter. It lists the parameters that the algorithm has. */
export function unknownParameter(
  wrong: string,
  { name, parameters }: { readonly name: string; readonly parameters: object },
  noun = 'algorithm',
): Message {
  const known = Object.keys(parameters);
  const near = nearest(wrong, known);
  const meant = near === null ? '.' : msg`; did you mean ${referTo(near)}?`;
  const all =
    known.length === 0
      ? `: the ${noun} has none`
      : msg`${meant} Available: ${joinMessages(known.map(referTo), ', ')}`;
  return msg`${name} has no parameter ${quoted(wrong)}${all}`;
}

/** The parameters that are fields of a Simulation are settings. The others have the same name in every interface. */
function referTo(parameter: string): Message {
  return PARAMETER_FIELDS.includes(parameter) ? setting(parameter) : parameter;
}

function formatValue(value: unknown): string {
  if (typeof value === 'string') return quoted(value);
  if (Array.isArray(value)) return 'a list';
  return isObject(value) ? 'an object' : String(value);
}
