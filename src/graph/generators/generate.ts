import { inputError, nearest } from '../../base/errors/index.ts';
import { deriveKey, Purpose, seedWords } from '../../base/random/index.ts';
import { fieldError } from '../formats/field-error.ts';
import { type Connect, type Connected, connect } from './connect.ts';
import { FAMILIES } from './families/index.ts';
import type { Family, Size } from './family.ts';
import { MOST_NODES } from './parameters.ts';

/** Values of parameters, by name. */
export type Parameters = Readonly<Record<string, number | string | boolean>>;

/** A request for a graph. The same request gives the same graph on every engine. */
export interface Request {
  /** A name in FAMILIES. */
  readonly family: string;
  /** Values by name. Missing parameters have the family's defaults. */
  readonly parameters: Parameters;
  /** An integer from 0 to 2^53 - 1. */
  readonly seed: number;
  readonly connect: Connect;
}

/** Streams of draws under a graph's key. */
const MAKE = 1;
const CONNECT = 2;

/**
 * Generates the graph of a request.
 *
 * @throws GossipError `input`, with the parameter as its field, if there is no such graph
 */
export function generate({ family, parameters, seed, connect: how }: Request): Connected {
  const maker = familyNamed(family);
  const checked = checkParameters(maker, parameters, family);
  checkedSize(maker, checked);
  const key = deriveKey([Purpose.graph, ...seedWords(seed)]);
  const made = maker.make(checked, deriveKey([MAKE], key));
  return connect(made, how, deriveKey([CONNECT], key));
}

/**
 * Estimates the size of a request's graph.
 *
 * @throws GossipError as `generate` does, if parameters are invalid
 */
export function sizeOf({ family, parameters }: Request): Size {
  const maker = familyNamed(family);
  return checkedSize(maker, checkParameters(maker, parameters, family));
}

/** Returns the size of a graph and checks that its nodes can be indexed by 32 bits. */
function checkedSize(maker: Family, parameters: Parameters): Size {
  const size = maker.sizeOf(parameters);
  if (size.nodes <= MOST_NODES) return size;
  throw inputError(`${size.nodes} nodes are too many: a graph has at most ${MOST_NODES}`);
}

/**
 * Finds a family by its name.
 *
 * @throws GossipError `input` if it does not exist
 */
export function familyNamed(name: string): Family {
  if (Object.hasOwn(FAMILIES, name)) return FAMILIES[name];
  const names = Object.keys(FAMILIES);
  const near = nearest(name, names);
  const right = near === null ? `choose one of ${names.join(', ')}` : `did you mean ${near}?`;
  throw inputError(`unknown family ${JSON.stringify(name)}: ${right}`, { field: 'family' });
}

/**
 * Checks a family's parameters and adds defaults for missing ones.
 *
 * @param place the source of the parameters for messages, such as a file
 * @throws GossipError `input`, with the parameter as its field, if one is unknown, missing or out of bounds
 */
export function checkParameters(
  family: Family,
  given: Readonly<Record<string, unknown>>,
  place: string,
): Parameters {
  const { success, data, error } = family.parameters.safeParse(given);
  if (success) return data as Parameters;
  throw fieldError(family.parameters, error, given, place, () => undefined);
}

/** Returns the default name of a graph: the published system's name, or the family's name and all values. */
export function nameOf(family: string, given: Readonly<Record<string, unknown>>): string {
  const maker = familyNamed(family);
  const parameters = checkParameters(maker, given, family);
  if (maker.nameOf !== undefined) return maker.nameOf(parameters);
  const words = Object.entries(parameters).map(([name, value]) => {
    if (typeof value === 'boolean') return value ? name.toLowerCase() : '';
    return typeof value === 'number' ? Math.round(value * 1e4) / 1e4 : `${value}`.toLowerCase();
  });
  return [family, ...words]
    .join('-')
    .replace(/[^a-z0-9.]+/g, '-')
    .replace(/-*\.[.-]*/g, '.')
    .replace(/[.-]+$/, '');
}
