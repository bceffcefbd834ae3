import { inputError } from '../../base/errors/index.ts';
import { deriveKey, Purpose, seedWords } from '../../base/random/index.ts';
import { byName } from '../../base/schema/index.ts';
import { nearest } from '../../base/text/index.ts';
import { fieldError } from '../formats/field-error.ts';
import type { Graph } from '../graph.ts';
import type { GraphSource, Origin } from '../source.ts';
import { type Connect, type Connected, connect } from './connect.ts';
import { FAMILIES } from './families/index.ts';
import type { Family, Size } from './family.ts';
import { MAX_NODES } from './parameters.ts';

/** Values of parameters, by name. */
export type FamilyParameters = Readonly<Record<string, number | string | boolean>>;

/** A request for a graph. The same request gives the same graph on every JavaScript engine. */
export interface GraphRequest {
  /** A name in FAMILIES. */
  readonly family: string;
  /** Values by name. Missing parameters have the family's defaults. */
  readonly parameters: FamilyParameters;
  /** An integer from 0 to 2^53 - 1. */
  readonly seed: number;
  readonly connect: Connect;
}

/** Ids of the random streams derived from a graph's key. */
const MAKE = 1;
const CONNECT = 2;

/**
 * Generates the requested graph.
 *
 * @throws GossipError `input` if no graph has these parameters. The error's `field` names the offending parameter.
 */
export function generate(request: GraphRequest): Connected {
  return generateWith(getFamily(request.family), request);
}

/** Like `generate` and `toGraphSource`, for a known family. A bundle that calls only this contains no other family. */
export function generateSource(
  maker: Family,
  request: GraphRequest,
  naming: GraphNaming,
): GraphSource {
  return toSourceWith(maker, request, generateWith(maker, request), naming);
}

function generateWith(
  maker: Family,
  { family, parameters, seed, connect: how }: GraphRequest,
): Connected {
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
export function estimateGraphSize({ family, parameters }: GraphRequest): Size {
  const maker = getFamily(family);
  return checkedSize(maker, checkParameters(maker, parameters, family));
}

/** Returns the size of a graph, after checking that its node indices fit in 32 bits. */
function checkedSize(maker: Family, parameters: FamilyParameters): Size {
  const size = maker.sizeOf(parameters);
  if (size.nodes <= MAX_NODES) return size;
  throw inputError(`${size.nodes} nodes are too many: a graph has at most ${MAX_NODES}`);
}

/**
 * Finds a family by its name.
 *
 * @throws GossipError `input` if it does not exist
 */
export function getFamily(name: string): Family {
  if (Object.hasOwn(FAMILIES, name)) return FAMILIES[name];
  const names = Object.keys(FAMILIES);
  const near = nearest(name, names);
  const right = near === null ? `choose one of ${names.join(', ')}` : `did you mean ${near}?`;
  throw inputError(`unknown family ${JSON.stringify(name)}: ${right}`, { field: 'family' });
}

/**
 * Validates a family's parameters and fills in defaults.
 *
 * @param place where the parameters come from, such as a file, for messages
 * @throws GossipError `input` if a parameter is unknown, missing or out of bounds. The error's `field` names that
 * parameter.
 */
export function checkParameters(
  family: Family,
  given: Readonly<Record<string, unknown>>,
  place: string,
): FamilyParameters {
  const { success, data, error } = family.parameters.safeParse(given);
  if (success) return data as FamilyParameters;
  throw fieldError(family.parameters, error, given, place, () => undefined);
}

/**
 * Returns the default name of a graph: the name used by the original Python implementation if there is one, and
 * otherwise the family's name and all parameter values.
 */
export function defaultGraphName(family: string, given: Readonly<Record<string, unknown>>): string {
  const maker = getFamily(family);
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

/** The version of the generators. Increase it whenever the same request starts to produce a different graph. */
const GENERATOR_VERSION = 1;

/** The name, labels and start values of a graph. Communities given here replace those from the generator. */
export type GraphNaming = Pick<
  GraphSource,
  'name' | 'labels' | 'valueList' | 'communities' | 'file'
>;

/**
 * Wraps a generated graph in a `GraphSource`. The source's `properties` are the family's parameters, except that
 * `nodeCount` and `numEdges` are replaced by the actual counts.
 */
export function toGraphSource(
  request: GraphRequest & Pick<Origin, 'near'>,
  connected: Connected,
  naming: GraphNaming,
): GraphSource {
  return toSourceWith(getFamily(request.family), request, connected, naming);
}

function toSourceWith(
  maker: Family,
  { family, parameters: given, seed, connect, near }: GraphRequest & Pick<Origin, 'near'>,
  { graph, communities }: Connected,
  naming: GraphNaming,
): GraphSource {
  const parameters = byName(checkParameters(maker, given, family));
  // Like the original Python implementation, report the actual counts instead of the requested counts. They can differ
  // because making the graph connected adds edges or removes nodes.
  const counted = { nodeCount: graph.nodeCount, numEdges: graph.edgeCount };
  const properties = Object.fromEntries(
    Object.entries({ ...parameters, ...counted }).filter(([name]) => name in parameters),
  );
  return {
    ...(communities !== undefined && { communities: communities.join() }),
    ...naming,
    graph,
    graphType: family,
    properties,
    origin: {
      family,
      parameters,
      seed,
      connect,
      generator: GENERATOR_VERSION,
      ...(near !== undefined && { near }),
    },
    adjacencyText: null,
    warnings: [],
  };
}

/** An origin may describe this many times the nodes and edges of its file, or up to `SMALL_SIZE` of them. */
const MAX_LEFT_OUT_RATIO = 100;
const SMALL_SIZE = 1e6;

/**
 * Regenerates the graph that an `Origin` describes. Returns null, without generating anything, if the result cannot have
 * the node count of the given graph: the origin in an untrusted file may describe a huge graph.
 *
 * @throws GossipError `input` if a different generator version produced the graph, if its parameters are invalid, or if
 * the given graph is said to be the largest component of a far larger one
 */
export function regenerate(
  { generator, ...request }: Origin,
  { nodeCount, edgeCount }: Graph,
): Connected | null {
  if (generator !== GENERATOR_VERSION) {
    throw inputError(
      `this graph was made with generator version ${generator}, but this release of gossip has generator version ${GENERATOR_VERSION}`,
    );
  }
  const { nodes, edges } = estimateGraphSize(request);
  if (request.connect === 'largest' ? nodes < nodeCount : nodes !== nodeCount) return null;
  const limit = Math.max(SMALL_SIZE, MAX_LEFT_OUT_RATIO * (nodeCount + edgeCount));
  if (nodes + edges <= limit) return generate(request);
  throw inputError(
    `its origin describes ${nodes} nodes and about ${Math.round(edges)} edges, over ${MAX_LEFT_OUT_RATIO} times what the file has: if that is right, generate the graph with the parameters of its origin, and compare the files`,
  );
}
