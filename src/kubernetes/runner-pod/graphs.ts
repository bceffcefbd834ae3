import pMap from 'p-map';
import {
  GossipError,
  inputError,
  type Spelling,
  spellError,
  spellYaml,
} from '../../base/errors/index.ts';
import { sourceHash } from '../../graph/content-hash.ts';
import { readGraphChunks } from '../../graph/formats/graph-chunks.ts';
import {
  graphFromObject,
  parseGraphResource,
  type UnlistedGraph,
  unlistedGraph,
} from '../../graph/formats/index.ts';
import { readChunksFromBytes } from '../../graph/formats/read-chunks.ts';
import { type GraphSource, spellSource, useAttributes } from '../../graph/index.ts';
import type { Assignment } from '../../simulator/manifests/index.ts';
import { prepareSimulatedGraph } from '../../simulator/networks/index.ts';
import { latencyAttributes } from '../../simulator/networks/latency/latency.ts';
import { namedAttributes } from '../../simulator/networks/node-attributes.ts';
import { openStrategies } from '../../simulator/plugins/index.ts';
import type { Storage } from '../../storage/index.ts';
import { isEstablished, resolveAlgorithmName, type Strategy } from '../../strategies/index.ts';

export type ReadGraph = (namespace: string, name: string) => Promise<unknown>;

const READ_CONCURRENCY = 8;

/**
 * Reads the graphs of an assignment, in the order in which it lists them. Graphs with `spec.source.object` are read
 * from the results storage.
 *
 * @throws GossipError `input` if a graph has changed since the operator accepted the Simulation
 */
export async function readAssignedGraphs(
  { simulation: { namespace }, spec, graphs, strategies: hasCustomStrategies }: Assignment,
  readGraph: ReadGraph,
  storage: Storage,
): Promise<GraphSource[]> {
  // Compute the graph's hash in the same way as the operator. The operator's hash includes the graph attributes that
  // the Simulation uses. It leaves out attributes that only a custom strategy declares, because the operator never
  // loads custom code.
  const builtin = openStrategies();
  const algorithm = hasCustomStrategies
    ? spec.algorithm
    : resolveAlgorithmName(spec.algorithm, builtin.names());
  const isBuiltin = hasCustomStrategies
    ? isEstablished(algorithm)
    : builtin.names().includes(algorithm);
  const strategy: Partial<Strategy> = isBuiltin ? (await builtin.load(algorithm)).strategy : {};
  const used = {
    usedAttributes: namedAttributes(spec, strategy).map(({ name }) => name),
    usedEdgeAttributes: strategy.edgeAttributes,
  };
  const computeHash = (graphSource: GraphSource) =>
    sourceHash(useAttributes(graphSource, used, latencyAttributes(spec, graphSource)));
  const read = async ({ name, sha256 }: Assignment['graphs'][number]): Promise<GraphSource> => {
    const place = `Graph ${namespace}/${name}`;
    const resource = await readGraph(namespace, name);
    const noLocation = () => undefined;
    const unlisted = unlistedGraph(resource, place, noLocation);
    const source =
      unlisted?.object == null
        ? parseGraphResource(resource, place, noLocation)
        : graphFromObject(unlisted, await readObject(unlisted.object, unlisted, storage));
    const matchesHash = (connect: typeof spec.connect) =>
      computeHash(prepareSimulatedGraph(source, { ...spec, connect }).source) === sha256;
    // `sha256` is null for graphs that the operator has not read. The hash may also match the graph as prepared with
    // `connect: none`, because a membership protocol runs on all connected components.
    if (sha256 !== null && !matchesHash('none') && !matchesHash(spec.connect)) {
      throw inputError(
        `${place} was edited after the Simulation was accepted: the graph's SHA-256 differs. Undo the edit or create a new Simulation, so that the results do not mix two versions of the graph`,
      );
    }
    return source;
  };
  return pMap(graphs, read, { concurrency: READ_CONCURRENCY });
}

/** Reads a graph from a storage object. The format is inferred from the object's extension, as for a file. */
async function readObject(
  object: string,
  { file, reading }: UnlistedGraph,
  storage: Storage,
): Promise<GraphSource> {
  const place = `${storage.describe()}/${object}`;
  const bytes = await storage.get(object);
  if (bytes === null) throw inputError(`${file}: spec.source.object: ${place} does not exist`);
  // This file name is made up. Only its extension matters, because the graph's name comes from the Graph resource.
  const name = `${place}/graph${/\.[^./]+(\.gz)?$/i.exec(object)?.[0] ?? ''}`;
  const named = (text: string) => text.replaceAll(name, place);
  try {
    const source = await readGraphChunks(name, readChunksFromBytes(name, bytes), reading);
    return { ...source, warnings: spellSource(source, spellInSource).warnings.map(named) };
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    const { message } = spellError(error, spellInSource);
    throw new GossipError(error.code, `${file}: ${named(message)}`, { cause: error });
  }
}

/** Spells reading options as fields of a Graph resource. */
const spellInSource: Spelling = (option) =>
  typeof option === 'string' ? `spec.source.${option}` : `${spellYaml(option)} in spec.source`;
