/** Validates what a request gives for one setting, and lists the values that it stands for. */
import * as z from 'zod';
import {
  checkEntry,
  type GossipError,
  inputError,
  MAX_ERRORS,
  type Message,
  msg,
  type Place,
  setting,
} from '../../base/errors/index.ts';
import { isList, UNCOMPILED } from '../../base/schema/index.ts';
import { isObject, isRecord } from '../../base/schema/record.ts';
import { nearest, quoted, suggestWithoutComma } from '../../base/text/index.ts';
import { findNumberSchema } from '../model/faults/fault-fields.ts';
import {
  EXAMPLE_ENTRY,
  faultSpec,
  MAX_SCHEDULE_LENGTH,
  ONE_FAULT_PER_ENTRY,
  scheduleEntry,
  TOO_MANY_ENTRIES,
} from '../model/faults/fault-spec.ts';
import { AMOUNTS, isControl } from '../model/notation/amounts.ts';
import {
  cartesianProduct,
  countCombinations,
  expandRange,
  MAX_VALUES,
  splitValues,
} from '../model/notation/lists.ts';
import { unwrapSchema } from '../model/settings.ts';

/** The maximum number of entries in all schedules of a request together. Each is validated and planned separately. */
const MAX_SWEPT_ENTRIES = 200_000;

/** A position in a request. */
export interface Position {
  /** The names of fields, and the indices in lists. */
  readonly path: readonly (string | number)[];
  /** The setting at this position, such as `faults.crash.at`. Empty at the top of a request. */
  readonly name: string;
  /** Returns where the interface's input has a path. */
  readonly locate: (path: Position['path']) => Place | undefined;
}

/** Returns the position of a field, or of an item of a list. */
export function inside(at: Position, key: string | number): Position {
  const name = typeof key === 'number' ? at.name : [at.name, key].filter(Boolean).join('.');
  return { ...at, name, path: [...at.path, key] };
}

/** Creates the error for the setting at a position. */
export function settingError({ path, name, locate }: Position, problem: Message): GossipError {
  return inputError(msg`${setting(name)}: ${problem}`, {
    place: locate(path),
    field: name === 'name' ? 'metadata.name' : `spec.${name}`,
  });
}

/** Returns an error for each field of a map that is not known. */
export function findUnknownFields(
  given: object,
  known: readonly string[],
  at: Position,
): GossipError[] {
  const unknown = Object.keys(given).filter((key) => !known.includes(key));
  return unknown.slice(0, MAX_ERRORS).map((key) => {
    const options = {
      place: at.locate([...at.path, key]),
      field: at.name ? `spec.${at.name}` : undefined,
    };
    if (at.name === '' && Object.hasOwn(faultSpec.shape, key))
      return inputError(msg`${key} is a fault: move it into "faults"`, options);
    const near = nearest(key, known);
    const fix = near === null ? `choose from ${known.join(', ')}` : `did you mean ${near}?`;
    const problem = at.name ? msg`${setting(at.name)} has no field` : 'there is no setting';
    return inputError(msg`${problem} ${quoted(key)}: ${fix}`, options);
  });
}

/**
 * Returns the values of a setting in their canonical form. It may be given as one value or a list, and a number also as
 * a range such as 1..3. So may each field of a map, which then stands for every combination. A fault whose size is 0
 * becomes the number 0.
 *
 * @throws GossipError `input` for the first invalid value
 */
export function listValues(schema: z.ZodType, given: unknown, at: Position): unknown[] {
  if (at.name === 'faults.schedule') return listSchedules(given, at);
  // If one value is itself a list, only a list of lists is several values.
  if (!Array.isArray(given) || (isList(schema) && !given.some(Array.isArray)))
    return expandItem(schema, given, at);
  if (given.length === 0) throw settingError(at, 'the list is empty: give at least one value');
  return expandEach(given, at, (item, index) =>
    expandItem(schema, item, inside(at, index), given[index - 1]),
  );
}

/** Like `flatMap`, but throws as soon as there are too many values: a short list of ranges can stand for millions. */
export function expandEach(
  items: readonly unknown[],
  at: Position,
  expand: (item: unknown, index: number) => unknown[],
): unknown[] {
  const values: unknown[] = [];
  for (const [index, item] of items.entries()) {
    values.push(...expand(item, index));
    rejectTooMany(values.length, at);
  }
  return values;
}

function expandItem(
  schema: z.ZodType,
  given: unknown,
  at: Position,
  previous?: unknown,
): unknown[] {
  if (schema instanceof z.ZodObject)
    return given === 0 && isFault(at) ? [0] : listMaps(schema.shape, given, at);
  const isNumber = (findNumberSchema(schema) ?? schema) instanceof z.ZodNumber;
  const isAmount = AMOUNTS.includes(FAULT_PATH.exec(at.name)?.[1] ?? '');
  const hint = isNumber ? suggestNumber(schema, given, previous, isAmount) : '';
  return (isNumber ? listRange(given, at) : [given]).map((value) =>
    isAmount && value === 0 ? 0 : parseValue(schema, value, at, hint + describeList(value)),
  );
}

/**
 * Says how to write the valid number that a value probably stands for. Returns '' if there is none.
 *
 * @param previous the item before the value in a list, since a decimal comma splits a number in two
 * @param isAmount whether the value says how many nodes a fault affects, where 10 may mean 10 %
 */
function suggestNumber(
  schema: z.ZodType,
  given: unknown,
  previous: unknown,
  isAmount: boolean,
): string {
  if (typeof given !== 'string' && typeof given !== 'number') return '';
  const isValid = (number: number) => schema.safeParse(number, UNCOMPILED).success;
  const text =
    typeof given === 'number' && Number.isInteger(previous) ? `${previous},${given}` : `${given}`;
  const [, whole, rest, percent] = /^(\d{1,16})[,.]?(\d{0,16})( ?%)?$/.exec(text) ?? [];
  const number = Number(`${whole}.${rest}`);
  const share = Number(`${whole}.${rest}e-2`);
  if (text.includes(',') && percent === undefined) return suggestWithoutComma(text, isValid);
  return (percent !== undefined || isAmount) && share < 1 && isValid(share)
    ? `; if you mean ${number} %, write ${share}`
    : '';
}

/** Says how to write a list, if a value looks like the comma-separated one of a flag. Otherwise returns ''. */
export function describeList(value: unknown): string {
  const isJoined = typeof value === 'string' && /^[^,]{1,40}(,[^,]{1,40}){1,9}$/.test(value);
  const items = isJoined ? splitValues(value) : [];
  return items.length > 1 ? `; write a list as [${items.join(', ')}]` : '';
}

/** Returns the integers of a range such as 1..3. Any other value is returned as a list of one. */
export function listRange(given: unknown, at: Position): unknown[] {
  const range = expandRange(given) ?? [given];
  if (typeof range === 'string') throw settingError(at, range);
  return range;
}

function listMaps(
  shape: Readonly<Record<string, z.ZodType>>,
  given: unknown,
  at: Position,
): unknown[] {
  const names = Object.keys(shape);
  if (!isRecord(given))
    throw invalidValueError(at, given, `it must be an object with the fields ${names.join(', ')}`);
  const [unknown] = findUnknownFields(given, names, at);
  if (unknown !== undefined) throw unknown;
  const lists = Object.fromEntries(
    names
      .filter((name) => given[name] !== undefined)
      .map((name) => [
        name,
        listValues(unwrapSchema({ schema: shape[name] }), given[name], inside(at, name)),
      ]),
  );
  rejectTooMany(countCombinations(lists), at);
  return cartesianProduct(lists).map((fields) => {
    if (isFault(at) && isControl(fields)) return 0;
    const filled = names.map((name) => [
      name,
      fields[name] ?? parseValue(shape[name], undefined, inside(at, name)),
    ]);
    return Object.fromEntries(filled.filter(([, value]) => value !== undefined));
  });
}

/** Matches the name of a single fault or of one in a schedule, and captures the rest of the name of one of its fields. */
const FAULT_PATH = /^faults(?:\.schedule\[\d+])?\.\w+(?:\.(.+))?$/;

function isFault({ name }: Position): boolean {
  const match = FAULT_PATH.exec(name);
  return match !== null && match[1] === undefined;
}

/** Lists the schedules of a list of entries, or of a list of such lists. A list inside an entry is a sweep. */
function listSchedules(given: unknown, at: Position): unknown[] {
  if (!Array.isArray(given))
    throw invalidValueError(at, given, `it must be a list of faults, such as [${EXAMPLE_ENTRY}]`);
  if (given.length === 0 || !given.every(Array.isArray)) return listSchedule(given, at);
  return expandEach(given, at, (entries, index) =>
    listSchedule(entries as unknown[], inside(at, index)),
  );
}

function listSchedule(entries: readonly unknown[], at: Position): unknown[][] {
  if (entries.length > MAX_SCHEDULE_LENGTH) throw settingError(at, TOO_MANY_ENTRIES);
  let schedules: unknown[][] = [[]];
  for (const [index, entry] of entries.entries()) {
    const values = listEntry(entry, { ...inside(at, index), name: `${at.name}[${index}]` });
    rejectTooMany(schedules.length * values.length, at);
    if (schedules.length * values.length * entries.length > MAX_SWEPT_ENTRIES)
      throw settingError(
        at,
        `its sweep has more than ${MAX_SWEPT_ENTRIES} entries in all: use fewer values`,
      );
    schedules = schedules.flatMap((schedule) => values.map((value) => [...schedule, value]));
  }
  return schedules;
}

function listEntry(entry: unknown, at: Position): unknown[] {
  const faults = Object.values(isRecord(entry) ? entry : {}).filter((fault) => fault !== undefined);
  if (faults.length !== 1) throw settingError(at, ONE_FAULT_PER_ENTRY);
  const values = checkEntry(faults[0], () => listMaps(scheduleEntry.shape, entry, at));
  // The other fields of a control do not matter, so it may occur several times.
  const control = values.findIndex((value) => Object.values(value as object)[0] === 0);
  return values.filter(
    (value, index) => index === control || Object.values(value as object)[0] !== 0,
  );
}

function rejectTooMany(count: number, at: Position): void {
  if (count > MAX_VALUES)
    throw settingError(at, `it has more than ${MAX_VALUES} values: use fewer`);
}

/** Validates one value, and returns its canonical form. Throws GossipError `input` if it is invalid. */
export function parseValue<T>(schema: z.ZodType<T>, given: unknown, at: Position, hint = ''): T {
  const { data, error } = schema.safeParse(given, {
    ...UNCOMPILED,
    // zod uses this only if the schema has no message of its own. It says nothing about the value's fields.
    error: ({ path }) => (path?.length ? undefined : describeValues(schema, given)),
  });
  if (error === undefined) return data;
  if (given === undefined || given === null) throw settingError(at, 'a value is missing: add one');
  const [{ path, message }] = error.issues;
  if (path.length === 0) throw invalidValueError(at, given, message + hint);
  const fields = path.every((key) => typeof key === 'string') ? path : [];
  throw settingError(fields.reduce(inside, at), message);
}

function invalidValueError(at: Position, given: unknown, expected: string): GossipError {
  return settingError(at, `${showValue(given)} is not valid: ${expected}`);
}

function showValue(value: unknown): string {
  if (typeof value === 'string') return quoted(value);
  if (typeof value === 'bigint') return `${value}n`;
  return isObject(value) || typeof value === 'function' ? 'this value' : String(value);
}

/** Describes the values that a schema accepts. Returns undefined to leave that to zod. */
function describeValues(schema: z.ZodType, given: unknown): string | undefined {
  if (schema instanceof z.ZodEnum) return `it must be one of ${schema.options.join(', ')}`;
  if (schema instanceof z.ZodRecord) return 'it must be an object';
  if (schema instanceof z.ZodBoolean) return 'it must be true or false';
  if (schema instanceof z.ZodString && typeof given !== 'string') return 'it must be a name';
  const numbers = (typeof given === 'number' && findNumberSchema(schema)) || schema;
  if (!(numbers instanceof z.ZodNumber)) return undefined;
  if (typeof given === 'string' && numbers.safeParse(Number(given)).success)
    return 'it must be a number, not text: remove the quotes';
  const { minValue: min, maxValue: max, isInt } = numbers;
  const [hasMin, hasMax] = [min, max].map((bound) => numbers.safeParse(bound).success);
  const kind = isInt ? 'an integer' : 'a number';
  const isBounded = max! < Number.MAX_SAFE_INTEGER || (typeof given === 'number' && given > max!);
  if (isBounded && hasMin && hasMax) return `it must be ${kind} from ${min} to ${max}`;
  const upper = isBounded ? ` and ${hasMax ? 'at most' : 'below'} ${max}` : '';
  return `it must be ${kind} ${hasMin ? 'of at least' : 'above'} ${min}${upper}`;
}
