import {
  collectErrors,
  type GossipError,
  inputError,
  joinErrors,
  MAX_ERRORS,
  type Message,
  msg,
  placeText,
  setting,
} from '../../base/errors/index.ts';
import { isObject, toRecord, type UnknownRecord } from '../../base/schema/record.ts';
import {
  fieldError,
  type Locate,
  locateField,
  type MemoryBudget,
  nameProblem,
  parseGraphResource,
  pickReading,
  type Reading,
} from '../../graph/formats/index.ts';
import { wholeText } from '../../graph/formats/text.ts';
import type { GraphSource } from '../../graph/index.ts';
import type { SimulationSource } from './simulation.ts';
import { simulationResource, splitResourceSpec } from './simulation-resource.ts';

/** The graphs, Simulations and warnings that have been collected from files. */
export interface FileContents {
  readonly graphs: GraphSource[];
  readonly simulations: SimulationSource[];
  readonly warnings: Message[];
}

const API_VERSION = 'gossip.io/v1';
const MAX_JSON_LENGTH = 256 * 2 ** 20;

/**
 * Checks by file name whether a file can contain resources. JSON counts because it is valid YAML, although a JSON file
 * can also be a plain graph.
 */
export function isYaml(file: string): boolean {
  return /\.(yaml|yml|json)(\.gz)?$/i.test(file);
}

/**
 * Reads a file of any format, and adds its graphs and resources to `found`.
 *
 * @param chunks the uncompressed bytes of the file
 * @throws GossipError `input` with file, line and field
 */
export async function readInputFile(
  file: string,
  chunks: AsyncGenerator<Uint8Array>,
  found: FileContents,
  reading: Reading,
  room?: MemoryBudget,
): Promise<void> {
  const { graphs, simulations, warnings } = found;
  // Load each format's reader only when a file needs it.
  const readGraph = async (bytes: typeof chunks) =>
    (await import('../../graph/formats/graph-chunks.ts')).readGraphChunks(file, bytes, reading);
  if (!isYaml(file)) {
    graphs.push(await readGraph(chunks));
    return;
  }
  let documents = chunks;
  if (isJson(file)) {
    const text = await wholeText(chunks, file, MAX_JSON_LENGTH);
    // With lines to skip, the start of the text does not tell the format.
    const isData =
      /^\s*[[{]/.test(text) && (reading.inputFormat ?? 'json') === 'json' && !reading.skipLines;
    const graph =
      isData || text.includes('apiVersion')
        ? (await import('../../graph/formats/node-link.ts')).parseNodeLink(file, text, reading)
        : await readGraph(encodeAsChunks(text));
    if (graph !== null) {
      graphs.push(graph);
      return;
    }
    documents = encodeAsChunks(text);
  }
  const { readYaml } = await import('./yaml/yaml.ts');
  const parsed = await readYaml(file, documents);
  if (parsed.length === 1 && isPlainData(parsed[0].value)) {
    const { readYamlGraph } = await import('../../graph/formats/node-link.ts');
    const graph = readYamlGraph(parsed[0].toTree(), reading);
    if (graph !== null) {
      graphs.push(graph);
      return;
    }
  }
  const errors: GossipError[] = [];
  for (const { value, locate, warnings: documentWarnings } of parsed) {
    warnings.push(...documentWarnings);
    await collectErrors(errors, () => {
      const kind = parseResourceKind(value, file, locate);
      if (kind === 'Graph') graphs.push(parseGraphResource(value, file, locate, room));
      else if (kind === 'Simulation') simulations.push(parseSimulation(value, file, locate));
      else
        warnings.push(
          `${placeText(locateField(file, [], locate))}: skipped, because its apiVersion is not ${API_VERSION}`,
        );
    });
    if (errors.length > MAX_ERRORS) break;
  }
  if (errors.length > 0) throw joinErrors(errors);
}

/**
 * Returns a warning if the user gave options for parsing graph files, but none of the graphs came from a file that
 * these options apply to.
 */
export function unusedReading(reading: Reading, graphs: readonly GraphSource[]): Message[] {
  const given = pickReading(reading);
  if (Object.keys(given).length === 0 || graphs.some((graph) => graph.reading !== undefined))
    return [];
  return [
    msg`${setting({ ...given })} has no effect: it applies only to plain graph files, not to Graph or Simulation resources`,
  ];
}

async function* encodeAsChunks(text: string): AsyncGenerator<Uint8Array> {
  yield new TextEncoder().encode(text);
}

function isJson(file: string): boolean {
  return /\.json(\.gz)?$/i.test(file);
}

/** Checks that a document is not meant as a resource or a study. */
function isPlainData(value: unknown): boolean {
  return isObject(value) && !['apiVersion', 'kind', 'spec', 'graphs'].some((key) => key in value);
}

function parseResourceKind(
  value: unknown,
  file: string,
  locate: Locate,
): 'Graph' | 'Simulation' | null {
  if (typeof value !== 'object' || Array.isArray(value)) {
    throw inputError(
      'a resource must be a map with the fields apiVersion, kind, metadata and spec',
      {
        place: locateField(file, [], locate),
      },
    );
  }
  const { apiVersion, kind } = value as Record<string, unknown>;
  if (apiVersion === undefined) {
    throw inputError(explainMissingVersion(toRecord(value)), {
      place: locateField(file, [], locate),
    });
  }
  if (apiVersion !== API_VERSION) return null;
  if (kind === 'Graph' || kind === 'Simulation') return kind;
  const place = locateField(file, ['kind'], locate);
  throw inputError('it must be "Graph" or "Simulation"', { place });
}

/** Explains a document without an apiVersion. Adding one helps only if the document is otherwise a resource. */
function explainMissingVersion(document: UnknownRecord): string {
  if ('graphs' in document)
    return 'apiVersion is missing: if this is a study, run it with "gossip study"';
  if (document.kind === 'Graph' || document.kind === 'Simulation' || 'spec' in document)
    return `apiVersion is missing: write apiVersion: ${API_VERSION}`;
  return 'this YAML is neither a graph nor a resource: a graph is one document, with "nodes" and "links", or edges with a "source" and a "target", or nodes whose "peers" are the ids of other nodes';
}

function parseSimulation(value: unknown, file: string, locate: Locate): SimulationSource {
  const parsed = simulationResource.safeParse(value);
  if (!parsed.success) throw fieldError(simulationResource, parsed.error, value, file, locate);
  const { name, labels } = parsed.data.metadata;
  const problem = nameProblem(name);
  const place = locateField(file, ['metadata', 'name'], locate);
  if (problem !== null) throw inputError(`${JSON.stringify(name)} ${problem}`, { place });
  return {
    name,
    ...splitResourceSpec(parsed.data.spec),
    ...(parsed.data.spec.repetitions === undefined && { hasDefaultRepetitions: true }),
    // The schema fills in this default, so only the input shows whether it was given.
    ...(toRecord(toRecord(value).spec).schedule !== undefined && { hasGivenSchedule: true }),
    ...(labels !== undefined && { labels }),
    place: { ...locateField(file, ['spec'], locate), field: undefined },
  };
}
