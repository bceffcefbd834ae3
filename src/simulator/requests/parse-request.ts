/**
 * Validates a request. Every interface translates its syntax to the same object and passes it here:
 *
 *     { nodes: 200, protocol: ['flood', 'gossipsub'], faults: { loss: [0, 0.1], crash: { count: '0..2', at: '5s' } } }
 *
 * It has the fields of a Simulation's spec and a `name`. A list or a range requests each of its values.
 */
import type * as z from 'zod';
import { GossipError, inputError, joinErrors, msg, setting } from '../../base/errors/index.ts';
import { isRecord, type Settings, toRecord } from '../../base/schema/record.ts';
import { quoted } from '../../base/text/index.ts';
import { nameProblem } from '../../graph/formats/name.ts';
import { PARAMETER_FIELDS } from '../../strategies/parameter-fields.ts';
import { expandRange, type Lists } from '../model/notation/lists.ts';
import {
  type NamesWith,
  namesWhere,
  SETTINGS,
  type Setting,
  type SettingName,
  SWEEPS,
  unwrapSchema,
} from '../model/settings.ts';
import {
  expandEach,
  findUnknownFields,
  inside,
  listRange,
  listValues,
  type Position,
  parseValue,
  settingError,
} from './list-values.ts';
import type { Overrides } from './overrides.ts';

/** A valid request. Its `fields` are the settings that have one value, and the parameters that are fields of a spec. */
export interface Request extends Omit<Overrides, 'algorithms'> {
  /** Replaces the names of the Simulations. */
  readonly name?: string;
  /** The values of the settings in `LISTABLE_SETTINGS`, in that order. Each combination is a simulation. */
  readonly lists: Lists;
  /** The algorithms, grouped by the parameters that only they get. There is at least one group. */
  readonly groups: readonly Overrides[];
}

/** How an interface differs from the plain request. */
export interface RequestSyntax {
  /** The names that the interface has. Those that are no settings are ignored. Default: all settings, and `name`. */
  readonly known?: readonly string[];
  /** Returns where the input has a path, for messages. */
  readonly locate?: Position['locate'];
}

/**
 * The settings whose values come first in a simulation's name, in this order. Do not reorder them, because that would
 * change the names of stored simulations. All other settings follow in the order of `SETTINGS`.
 */
const LEADING_SETTINGS = [
  'schedule',
  'aggregate',
  'start',
  'source',
  'redraw',
  'communities',
  'seed',
] as const;

/** The settings that accept a list of values. Each value becomes a separate simulation. */
export const LISTABLE_SETTINGS = [
  ...new Set([
    ...LEADING_SETTINGS,
    ...namesWhere(({ role, singleValueReason }) => role !== 'parameter' && !singleValueReason),
  ]),
] as Exclude<SettingName, NamesWith<{ role: 'parameter' } | { singleValueReason: string }>>[];

const SINGLE_SETTINGS = namesWhere(({ singleValueReason }) => singleValueReason);
const NO_OVERRIDES: Overrides = { fields: {}, parameters: {} };
const GROUP_FIELDS = ['algorithm', 'parameters', ...PARAMETER_FIELDS];

/**
 * Validates a request, and converts its values to their canonical form. In `source`, a list inside the list is the
 * nodes of one simulation. An item of `algorithm` may be a map of algorithms with parameters of their own, such as
 * `{ algorithm: 'weighted_factor', factor: 2 }`.
 *
 * @throws GossipError `input` with the first problem of each setting
 */
export function parseRequest(given: Settings, syntax: RequestSyntax = {}): Request {
  const { known = ['name', ...Object.keys(SETTINGS)], locate = () => undefined } = syntax;
  const top = { path: [], name: '', locate };
  const { live, ...others } = given;
  const errors = findUnknownFields(others, known, top);
  if (live !== undefined && !known.includes('live')) errors.push(liveError(top));

  /** Parses those of the settings that are given, and collects their errors. */
  function parseEach<T>(
    names: readonly string[],
    parse: (value: unknown, at: Position, declared: Setting) => T,
    from = given,
    at: Position = top,
  ): Record<string, T> {
    const parsed: Record<string, T> = {};
    for (const name of names.filter((name) => from[name] !== undefined && known.includes(name))) {
      // A parameter of a group has the same name as the one for all algorithms.
      const position = { ...inside(at, name), name };
      try {
        parsed[name] = parse(from[name], position, SETTINGS[name as SettingName]);
      } catch (error) {
        if (!(error instanceof GossipError)) throw error;
        errors.push(error);
      }
    }
    return parsed;
  }

  const parseParameters = (from: Settings, at: Position): Overrides => ({
    fields: parseEach(PARAMETER_FIELDS, parseParameterField, from, at),
    parameters: parseEach(['parameters'], parseNamedParameters, from, at).parameters ?? {},
  });

  function parseGroups(value: unknown, at: Position): Overrides[] {
    // An empty list is one item, so that it is reported.
    const items = Array.isArray(value) && value.length > 0 ? value : [value];
    const positionOf = (index: number) => (items === value ? inside(at, index) : at);
    const plain: string[] = [];
    const groups: Overrides[] = [];
    for (const [index, item] of items.entries()) {
      const position = positionOf(index);
      const entry = isRecord(item) ? item : { algorithm: item };
      errors.push(...findUnknownFields(entry, GROUP_FIELDS, position));
      const algorithms = listAlgorithms(entry.algorithm, position);
      const own = parseParameters(entry, position);
      if (Object.keys({ ...own.fields, ...own.parameters }).length === 0) plain.push(...algorithms);
      else groups.push({ algorithms, ...own });
    }
    return plain.length === 0 ? groups : [{ algorithms: plain, ...NO_OVERRIDES }, ...groups];
  }

  const { fields, parameters } = parseParameters(given, top);
  const request = {
    ...parseEach(['name'], parseName),
    groups: parseEach(['algorithm'], parseGroups).algorithm ?? [NO_OVERRIDES],
    parameters,
    fields: { ...fields, ...parseEach(SINGLE_SETTINGS, parseSingle) },
    lists: parseEach(LISTABLE_SETTINGS, parseList),
  };
  if (errors.length > 0) throw joinErrors(errors);
  return request;
}

function liveError({ locate }: Position): GossipError {
  return inputError(
    '"live": live runs need hosts, and cannot be reproduced from a seed: remove it, or use gossip run --live --on processes',
    { place: locate(['live']) },
  );
}

function parseName(value: unknown, at: Position): string {
  if (typeof value !== 'string') throw settingError(at, 'it must be a string');
  const problem = nameProblem(value);
  if (problem !== null) throw settingError(at, `${quoted(value)} ${problem}`);
  return value;
}

function listAlgorithms(value: unknown, at: Position): string[] {
  return listValues(unwrapSchema(SETTINGS.algorithm), value, at) as string[];
}

function parseSingle(value: unknown, at: Position, declared: Setting): unknown {
  if (!Array.isArray(value) && expandRange(value) === null)
    return parseValue(unwrapSchema(declared), value, at);
  throw settingError(at, `it takes one value: ${declared.singleValueReason}`);
}

function parseList(given: unknown, at: Position, declared: Setting): unknown[] {
  const values = listValues(unwrapSchema(declared), given, at);
  const seen = new Set<string>();
  return values.filter((value) => {
    const { loss: _, ...others } = toRecord(value);
    const isNew = seen.size < seen.add(JSON.stringify(value)).size;
    // A fault of size 0 is the control of a sweep. Its other fields do not matter, so it may occur several times.
    if (isNew || (at.name === 'faults' && Object.values(others).includes(0))) return isNew;
    const text = msg`${setting({ [at.name]: value })} is given twice: list each value only once`;
    throw inputError(text, { place: at.locate(at.path), field: `spec.${at.name}` });
  });
}

function parseParameterField(value: unknown, at: Position, { schema }: Setting): unknown[] {
  if (!SWEEPS.includes(at.name as SettingName)) return listValues(schema, value, at);
  const { element } = (schema as typeof SETTINGS.factor.schema).out;
  return parseValue(schema as z.ZodType<unknown[]>, listValues(element, value, at), at);
}

function parseNamedParameters(value: unknown, at: Position): Settings {
  const { schema } = SETTINGS.parameters;
  const parsed = Object.entries(parseValue(schema.unwrap(), value, at)).map(([name, given]) => {
    const position = inside(at, name);
    const values = expandEach([given].flat(), position, (item) => listRange(item, position));
    // A single value stays one, because manifests record it as it was given.
    return parseValue(schema, { [name]: values[0] === given ? given : values }, at);
  });
  return Object.assign({}, ...parsed);
}

/**
 * Returns the `start` of a request that gives start values for the nodes.
 *
 * @throws GossipError `input` if the simulations would not use those values
 */
export function startWithValues<Start>(start: Start | undefined): Start | 'values' {
  if (start === undefined) return 'values';
  if ([start as unknown].flat().includes('values')) return start;
  throw inputError(
    msg`${setting('values')} cannot be combined with ${setting({ start })}: remove one of them`,
  );
}
