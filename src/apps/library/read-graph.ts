import {
  GossipError,
  inputError,
  type Spelling,
  spellError,
  spellOption,
} from '../../base/errors/index.ts';
import { toRecord } from '../../base/schema/record.ts';
import { createCollector } from '../../graph/formats/collector.ts';
import {
  collectListed,
  type ListedEdge,
  type ListedNode,
} from '../../graph/formats/listed-graph.ts';
import type { Reading } from '../../graph/formats/reading.ts';
import { parseReading } from '../../graph/formats/reading-spec.ts';
import { type GraphSource as Source, spellSource } from '../../graph/source.ts';
import { validateName } from './check-options.ts';

/** A graph with its metadata, as `readGraph` returns it. */
export type GraphSource = Source<string>;

/** A graph in any form that `simulate` accepts: the result of `readGraph`, a graphology Graph, or the content of a file. */
export type GraphInput = Source | GraphologyGraph | string | Uint8Array;

/**
 * Reads a graph from a graphology Graph or from the content of a file.
 *
 * As on the command line, the file format is detected from the content. If the content is ambiguous, the extension of
 * the file name decides. Graph resources need the extension `.yaml` or `.json`.
 *
 * @param name the file name if `input` is the content of a file (default: `graph.txt`), and otherwise the name of the
 * graph
 * @param reading how to parse the content, such as `{ columns: [2, 3] }`. Default: detected from the content. Only
 * `direction` and `weight` apply to a graphology Graph.
 * @throws GossipError that names the line if the graph cannot be read
 */
export async function readGraph(
  input: GraphInput,
  name?: string,
  reading: Reading = {},
): Promise<GraphSource> {
  if (name !== undefined && typeof name !== 'string') throw inputError('name: it must be a string');
  const checked = parseReading(reading, 'reading');
  try {
    return spellSource(await readInput(input, name, checked), spellReadingOption);
  } catch (error) {
    throw error instanceof GossipError ? spellError(error, spellReadingOption) : error;
  }
}

/** Names the function, because `simulate` and `compare` also read graphs, but do not take these options. */
const spellReadingOption: Spelling = (option) => `the readGraph option ${spellOption(option)}`;

async function readInput(
  input: GraphInput,
  name: string | undefined,
  reading: Reading,
): Promise<Source> {
  if (typeof input === 'string' || input instanceof Uint8Array) {
    // Imported lazily, so that callers who pass a graph object do not load the parsers of all formats.
    const { readContent } = await import('./read-content.ts');
    return readContent(input, name ?? 'graph.txt', reading);
  }
  if (name !== undefined) validateName(name);
  const source = toGraphSource(input, reading, name);
  return name === undefined ? source : { ...source, name };
}

function toGraphSource(input: Source | GraphologyGraph, reading: Reading, name = 'graph'): Source {
  const isGraphology = typeof input === 'object' && input !== null && 'forEachEdge' in input;
  const usable = isGraphology ? ['direction', 'weight'] : [];
  const field = Object.keys(reading).find((option) => !usable.includes(option));
  if (field !== undefined)
    throw inputError(
      `reading: ${field}: it applies only when the graph is given as the content of a file`,
    );
  if (isGraphology) return readGraphology(input, name, reading);
  // Recognize a GraphSource by `graph.offsets`. The field `graph` alone is not enough, because networkx node-link
  // objects have it too.
  if ('offsets' in toRecord(toRecord(input).graph)) return input;
  throw inputError(
    'the graph must be a string, a Uint8Array, a graphology Graph, or the result of readGraph',
  );
}

/** The members of a graphology Graph that `readGraph` uses. They exist in all versions of graphology. */
export interface GraphologyGraph {
  /** Number of directed edges. */
  readonly directedSize: number;
  forEachNode(callback: (node: string, attributes: object) => void): void;
  forEachEdge(
    callback: (
      edge: string,
      attributes: object,
      source: string,
      target: string,
      sourceAttributes?: object,
      targetAttributes?: object,
      undirected?: boolean,
    ) => void,
  ): void;
}

/** Reads a graphology Graph. Throws GossipError `input` if it is empty. */
function readGraphology(graph: GraphologyGraph, name: string, reading?: Reading): Source {
  const place = { file: name };
  const nodes: ListedNode[] = [];
  const edges: ListedEdge[] = [];
  graph.forEachNode((id, attributes) => {
    nodes.push({ id, values: Object.entries(toRecord(attributes)), place });
  });
  graph.forEachEdge((_edge, attributes, source, target, _ofSource, _ofTarget, undirected) => {
    const isArc = graph.directedSize > 0 && !undirected;
    edges.push({ source, target, isArc, values: Object.entries(toRecord(attributes)), place });
  });
  const into = createCollector(name, reading);
  return into.finish({ format: collectListed(into, 'graphology', nodes, edges) });
}
