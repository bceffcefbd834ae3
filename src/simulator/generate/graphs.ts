/** Generates the graphs that `gossip generate` or a study asks for. */
import { availableParallelism } from 'node:os';
import { inputError, msg, setting } from '../../base/errors/index.ts';
import { deriveKey, integer, Purpose, seedWords } from '../../base/random/index.ts';
import { nameProblem } from '../../graph/formats/index.ts';
import {
  type Connect,
  checkParameters,
  defaultGraphName,
  type GraphRequest,
  generate,
  getFamily,
  toGraphSource,
} from '../../graph/generators/index.ts';
import type { GraphSource, Origin } from '../../graph/index.ts';
import {
  knownMeasures,
  loadMeasures,
  type Measures,
  measureBy,
  parseMeasureNames,
} from '../../graph/measures/index.ts';
import { type GivenParameters, parameterSets, parseCount } from './parameter-sets.ts';

/** The options for generating graphs that are the same for every graph family. */
interface GraphOptions {
  /** The number of graphs: N, MxN, K/N or K/MxN (see `parseCount`). Default: 1. */
  readonly count?: string;
  /** A measure and a value, such as transitivity=0.3. */
  readonly near?: string;
  /** The folder with custom measures. */
  readonly measures?: string;
  /** The seed of the first graph. Each later graph uses the next seed. */
  readonly seed: number;
  readonly connect: Connect;
}

/**
 * Returns a request for each graph to generate, and the `near` criterion that selected the graphs, if any.
 *
 * @throws GossipError `input` if parameters, count or measure are invalid or contradict each other
 */
export async function createGraphRequests(
  family: string,
  given: GivenParameters,
  { count: written = '1', near, measures, seed, connect }: GraphOptions,
): Promise<{ readonly requests: readonly GraphRequest[]; readonly near: Near | null }> {
  const count = parseCount(written);
  const sets = parameterSets(getFamily(family), given, count, seed);
  for (const set of sets) checkParameters(getFamily(family), set, family);
  const all = sets.map((parameters, i) => ({ family, parameters, seed: seed + i, connect }));
  if (count.keep !== null && near === undefined)
    throw inputError(
      msg`${setting('count')} ${written} requires ${setting('near')}, which selects the graphs to keep`,
    );
  if (count.keep !== null && count.keep > all.length)
    throw inputError(
      msg`${setting('count')} ${written} would keep ${count.keep} of only ${all.length} graphs: keep fewer graphs, or generate more`,
    );
  if (measures !== undefined && near === undefined)
    throw inputError(
      msg`${setting('measures')} requires ${setting('near')}, which selects a measure`,
    );
  if (near === undefined) return { requests: all, near: null };
  const chosenBy = await parseNear(near, measures);
  return { requests: await chooseNearest(all, count.keep ?? 1, chosenBy), near: chosenBy };
}

/** A measure, and the target value that the selected graphs should be close to. */
interface Near {
  readonly measure: string;
  readonly value: number;
  /** The loaded measure, keyed by its name. */
  readonly by: Measures;
}

/**
 * Parses `near`: a measure and a value, such as transitivity=0.3.
 *
 * @param directory the folder with custom measures
 */
async function parseNear(text: string, directory?: string): Promise<Near> {
  const [name, value, ...more] = text.split('=');
  const known = knownMeasures(directory, [name]);
  const [measure] = parseMeasureNames(setting('near'), [name], known);
  if (value?.trim() && Number.isFinite(Number(value)) && more.length === 0)
    return { measure, value: Number(value), by: await loadMeasures(known, [measure]) };
  throw inputError(
    msg`${setting('near')} ${text}: it must be a measure and a number, such as ${measure}=0.3`,
  );
}

/**
 * Returns the requests whose graphs are nearest to the target value, in their original order. Ties go to the earlier
 * request. Graphs for which the measure has no value are never selected. Each graph is generated and measured once, and
 * is not kept in memory.
 *
 * @throws GossipError `input` if the measure has no value for any graph
 */
async function chooseNearest(
  requests: readonly GraphRequest[],
  count: number,
  { measure, value, by }: Near,
): Promise<readonly GraphRequest[]> {
  const found: { readonly request: GraphRequest; readonly distance: number }[] = [];
  for (const request of requests) {
    const { findings } = await measureBy(
      generate(request).graph,
      { seed: 0, jobs: availableParallelism() },
      by,
    );
    const measuredValue = findings.get(measure)?.value ?? null;
    if (measuredValue !== null) found.push({ request, distance: Math.abs(measuredValue - value) });
  }
  if (found.length === 0)
    throw inputError(
      msg`${setting('near')} ${measure}=${value}: this measure has no value for any of the generated graphs`,
    );
  const chosen = new Set(
    found
      .toSorted((a, b) => a.distance - b.distance)
      .slice(0, count)
      .map(({ request }) => request),
  );
  return requests.filter((request) => chosen.has(request));
}

/** The names, labels and start values of generated graphs. */
export interface NamingOptions {
  /** The base name of all graphs. Default: derived from the parameters. */
  readonly name?: string;
  readonly series?: string;
  /** Whether the graphs have start values. */
  readonly values?: boolean;
}

/** A generated graph, with the number of edges added and nodes removed to make it connected. */
export interface GeneratedGraphSource {
  readonly source: GraphSource;
  readonly addedEdges: number;
  readonly removedNodes: number;
}

/** Maximum length of a graph name. Kubernetes limits labels and pod names to this length. */
const MAX_NAME_LENGTH = 63;

/** Throws GossipError `input` for an invalid graph name. */
export function validateGraphName(name: string | undefined): void {
  if (name === undefined) return;
  const problem = nameProblem(name);
  if (problem !== null)
    throw inputError(msg`${setting('name')}: ${JSON.stringify(name)} ${problem}`);
  if (name.length > MAX_NAME_LENGTH)
    throw inputError(
      msg`${setting('name')} has ${name.length} characters: use at most ${MAX_NAME_LENGTH}`,
    );
}

/**
 * Generates graphs one after the other. If several graphs would have the same name, they are named `NAME`, `NAME-1`,
 * `NAME-2` and so on, as in the original Python implementation.
 *
 * @param near the `near` criterion by which the graphs were selected. It is recorded in each graph's `origin`.
 */
export function* makeGraphs(
  requests: readonly GraphRequest[],
  { name: given, series, values = false }: NamingOptions,
  near: Near | null,
): Generator<GeneratedGraphSource> {
  const times = new Map<string, number>();
  for (const request of requests) {
    const made = generate(request);
    const base = truncateName(given ?? defaultGraphName(request.family, request.parameters), 0);
    const before = times.get(base) ?? 0;
    times.set(base, before + 1);
    const name = before === 0 ? base : `${truncateName(base, `-${before}`.length)}-${before}`;
    const source = toGraphSource({ ...request, ...toOriginFields(near) }, made, {
      name,
      labels: series === undefined ? {} : { series },
      valueList: values ? drawValues(made.graph.nodeCount, request.seed) : null,
      file: name,
    });
    yield { source, addedEdges: made.addedEdges, removedNodes: made.removedNodes };
  }
}

function toOriginFields(near: Near | null): Pick<Origin, 'near'> {
  if (near === null) return {};
  const { measure, value, by } = near;
  const { file } = by[measure];
  return { near: { measure, value, ...(file && { sha256: file.sha256 }) } };
}

/**
 * Shortens a long name by dropping characters from its start, and ensures that the result starts with a letter or
 * digit. `reserved` is the number of characters to leave free for a suffix.
 */
function truncateName(name: string, reserved: number): string {
  return name.slice(-(MAX_NAME_LENGTH - reserved)).replace(/^[^a-z0-9]+/, '');
}

/** Draws start values uniformly from 1 to the number of nodes, as the original Python implementation does. */
function drawValues(nodeCount: number, seed: number): string {
  const { k0, k1 } = deriveKey([Purpose.start, ...seedWords(seed)]);
  return Array.from({ length: nodeCount }, (_, node) =>
    (1 + integer(k0, k1, node, nodeCount)).toString(),
  ).join();
}
