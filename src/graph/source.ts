import type { LatencyUnit } from './formats/latency-names.ts';
import type { Reading } from './formats/reading.ts';
import { type Graph, labelOf } from './graph.ts';
import {
  ascendingEdges,
  LATENCY_OF,
  type ListedEdges,
  latenciesByEntry,
  valuesByEntry,
} from './listed-edges.ts';

/** How a graph was generated, so that it can be generated again. The graph itself is defined by its edges. */
export interface Origin {
  readonly family: string;
  readonly parameters: Readonly<Record<string, number | string | boolean>>;
  readonly seed: number;
  readonly connect: 'edges' | 'largest' | 'none';
  /** The version of the generators. Another version may give another graph. */
  readonly generator: number;
  /** The measure and target value that chose this graph among others. */
  readonly near?: {
    readonly measure: string;
    readonly value: number;
    /** SHA-256 of the measure's file in hex, for a custom measure. */
    readonly sha256?: string;
  };
}

/** Texts by attribute name, then by node label. */
export type NodeAttributes = ReadonlyMap<string, ReadonlyMap<string, string>>;

/**
 * Numbers by attribute name, in the order of the nodes. If some nodes have no number, the label of the first of them
 * instead.
 */
export type NumericAttributes = ReadonlyMap<string, Float64Array | string>;

/** The `read.format` of a graph that a resource lists. */
export const RESOURCE_FORMAT = 'Graph resource';

/** A graph and its description in a Graph resource or in a file of another format. */
export interface GraphSource {
  /**
   * metadata.name, or the file's name without extension. It must be a DNS-1123 subdomain, because it becomes a folder
   * and a Kubernetes name.
   */
  readonly name: string;
  /** metadata.labels. Simulations select graphs by the label `series`. */
  readonly labels: Readonly<Record<string, string>>;
  readonly graph: Graph;
  /** Set if all nodes are neighbors of each other, although `graph` lists no edge. */
  readonly isComplete?: true;
  /** The resource's graphType; the text `undefined` if there is none. */
  readonly graphType: string;
  /** Start values in the order of the nodes, as written ("51,14,98"); null if there are none. */
  readonly valueList: string | null;
  /** Set if the start values are from a table or a node attribute, so that the file alone does not give them. */
  readonly hasAddedValues?: true;
  /** The community of each node, in the order of the nodes, as written ("0,0,1"). Missing if the file has none. */
  readonly communities?: string;
  /**
   * The attributes of nodes in the file, such as names and communities. If nodes are named by their labels, their ids
   * are the attribute `id`. An empty text means no value. They are not part of any hash.
   */
  readonly attributes?: NodeAttributes;
  /** Numeric node attributes. Only those in `usedAttributes` are part of hashes and resources. */
  readonly numericAttributes?: NumericAttributes;
  /** The numeric node attributes that a Simulation uses, in alphabetical order; absent: none. */
  readonly usedAttributes?: readonly string[];
  /**
   * Set if a node table has added attributes: its text, which names nodes by their labels, and these attributes. They are
   * never used ones, since the spec has the table.
   */
  readonly nodeTable?: { readonly text: string; readonly columns: readonly string[] };
  /** The edges with their numeric attributes, such as `weight`; absent if they have none. */
  readonly listedEdges?: ListedEdges;
  /** The edge attributes that a Simulation uses, in alphabetical order. Only these are part of hashes and resources. */
  readonly usedEdgeAttributes?: readonly string[];
  /** How the graph was generated, if it was. */
  readonly origin?: Origin;
  /** The graphProperties as written. */
  readonly properties: Readonly<Record<string, string | number | boolean>>;
  /**
   * The adjacency list as written in the resource, with its lines joined and without a comma at the end; null for other
   * formats.
   */
  readonly adjacencyText: string | null;
  /** The file that the source was read from, as the caller named it. */
  readonly file: string;
  /** How the user asked to read the file; absent if all was found from its content. */
  readonly reading?: Reading;
  /** What was read: the format with its columns, and phrases such as "dropped 2 self-loops". */
  readonly read?: { readonly format: string; readonly details: readonly string[] };
  /** The titles and comments above an edge list with numbers, which may say what these are. */
  readonly title?: string;
  /** The edge attributes that the file has as durations, such as "30 ms". */
  readonly cellUnits?: ReadonlyMap<string, CellUnit>;
  /** Warnings that the graph may differ from what the user means, one sentence each. */
  readonly warnings: readonly string[];
}

/** How the durations of an edge attribute became numbers. */
export interface CellUnit {
  /** The unit of the numbers. */
  readonly unit: LatencyUnit;
  /** Whether other edges have the attribute without a unit. */
  readonly hasPlainNumbers: boolean;
}

/** Returns the number of edges, including those that are not listed. */
export function edgeCountOf({ graph, isComplete }: GraphSource): number {
  return isComplete ? (graph.nodeCount * (graph.nodeCount - 1)) / 2 : graph.edgeCount;
}

/** The names of the numeric attributes of nodes and of edges that a Simulation uses. */
export type UsedAttributes = Pick<GraphSource, 'usedAttributes' | 'usedEdgeAttributes'>;

/** Returns a source of which just the attributes that any of `uses` names are used; the same one if possible. */
export function useAttributes(source: GraphSource, ...uses: UsedAttributes[]): GraphSource {
  let result = source;
  for (const kind of ['usedAttributes', 'usedEdgeAttributes'] as const) {
    const ofTable = kind === 'usedAttributes' ? source.nodeTable?.columns : [];
    const names = [...new Set(uses.flatMap((use) => use[kind] ?? []))]
      .filter((name) => !ofTable?.includes(name))
      .sort();
    if (JSON.stringify(names) === JSON.stringify(source[kind] ?? [])) continue;
    const { [kind]: _, ...rest } = result;
    result = names.length > 0 ? { ...rest, [kind]: names } : rest;
  }
  return result;
}

/** Returns the values of the used node attributes as texts such as 0.5,1,0.25, by name. */
export function usedTexts(source: GraphSource) {
  const { graph, usedAttributes = [], numericAttributes, attributes } = source;
  const listOf = (name: string): string => {
    const values = numericAttributes?.get(name) ?? '';
    if (typeof values !== 'string') return String(values);
    // The nodes without a number may be outside the part that is played.
    const textOf = (node: number) => attributes?.get(name)?.get(labelOf(graph, node)) ?? '';
    return Array.from({ length: graph.nodeCount }, (_, node) =>
      textOf(node).replaceAll(',', ';'),
    ).join();
  };
  return Object.fromEntries(usedAttributes.map((name) => [name, listOf(name)]));
}

/** Returns the used edge attributes, each with a number per edge in the order of `ascendingEdges`; NaN for none. */
export function usedEdgeValues(source: GraphSource): [name: string, values: Float64Array][] {
  const { graph, listedEdges, usedEdgeAttributes = [] } = source;
  if (listedEdges === undefined || usedEdgeAttributes.length === 0) return [];
  const { entries } = ascendingEdges(graph);
  return usedEdgeAttributes.map((name) => {
    const latencies = name.startsWith(LATENCY_OF)
      ? latenciesByEntry(graph, listedEdges, name.slice(LATENCY_OF.length))
      : null;
    const { values } = latencies ?? valuesByEntry(graph, listedEdges, name);
    return [name, new Float64Array(entries.length).map((_, edge) => values[entries[edge]])];
  });
}
