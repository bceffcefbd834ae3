import { type Message, render, type Spelling } from '../base/errors/index.ts';
import type { LatencyUnit } from './formats/latency-names.ts';
import type { Agreement } from './formats/qualifiers.ts';
import type { Reading } from './formats/reading.ts';
import { type Graph, labelOf } from './graph.ts';
import {
  ascendingEdges,
  LATENCY_PREFIX,
  type ListedEdges,
  latenciesByEntry,
  valuesByEntry,
} from './listed-edges.ts';

/**
 * Records how a graph was generated, so that it can be regenerated. This is only metadata: the graph is defined by its
 * edges, even if they differ from what this record would generate.
 */
export interface Origin {
  readonly family: string;
  readonly parameters: Readonly<Record<string, number | string | boolean>>;
  readonly seed: number;
  readonly connect: 'edges' | 'largest' | 'none';
  /** The version of the generators. A different version may produce a different graph. */
  readonly generator: number;
  /** Set if this graph was selected from several generated candidates for having a measure near a target value. */
  readonly near?: {
    readonly measure: string;
    readonly value: number;
    /** SHA-256 of the measure's file in hex, for a custom measure. */
    readonly sha256?: string;
  };
}

/** String values by attribute name, then by node label. */
export type NodeAttributes = ReadonlyMap<string, ReadonlyMap<string, string>>;

/**
 * Numeric values by attribute name, in node order. If some nodes have no numeric value, the entry is instead the label
 * of the first such node.
 */
export type NumericAttributes = ReadonlyMap<string, Float64Array | string>;

/** The `read.format` of a graph that was read from a resource's adjacency list. */
export const RESOURCE_FORMAT = 'Graph resource';

/** A graph with its metadata, read from a Graph resource or from a file in another format. */
export interface GraphSource<Text extends Message = Message> {
  /**
   * metadata.name, or the file's name without extension. It must be a DNS-1123 subdomain, because it is used as a
   * folder name and as a Kubernetes name.
   */
  readonly name: string;
  /** metadata.labels. Simulations select graphs by the label `series`. */
  readonly labels: Readonly<Record<string, string>>;
  readonly graph: Graph;
  /** Set if the graph is complete but its edges are implicit: `graph` then stores no edges. */
  readonly isComplete?: true;
  /** The resource's `graphType`, or the string `undefined` if it has none. */
  readonly graphType: string;
  /** Start values in the order of the nodes, as written ("51,14,98"); null if there are none. */
  readonly valueList: string | null;
  /**
   * Set if the start values come from a table or a node attribute, so that reading the graph's file alone would not
   * restore them.
   */
  readonly hasAddedValues?: true;
  /** The community of each node, in the order of the nodes, as written ("0,0,1"). Missing if the file has none. */
  readonly communities?: string;
  /**
   * The node attributes in the file, such as names and communities. If the file gives nodes both ids and labels, and
   * the labels are used as node names, the ids are kept in the attribute `id`. An empty string means no value. These
   * attributes are not part of any hash.
   */
  readonly attributes?: NodeAttributes;
  /** Numeric node attributes. Only the attributes in `usedAttributes` are included in hashes and resources. */
  readonly numericAttributes?: NumericAttributes;
  /** The numeric node attributes that a Simulation uses, in alphabetical order; absent if it uses none. */
  readonly usedAttributes?: readonly string[];
  /**
   * Set if a node table has added attributes. `text` is the table as CSV, with nodes identified by label, and `columns`
   * lists the added attributes. These attributes never appear in `usedAttributes`, because the Simulation's spec
   * already contains the whole table.
   */
  readonly nodeTable?: { readonly text: string; readonly columns: readonly string[] };
  /** The edges with their numeric attributes, such as `weight`; absent if they have none. */
  readonly listedEdges?: ListedEdges;
  /**
   * The edge attributes that a Simulation uses, in alphabetical order. Other edge attributes are left out of hashes and
   * Graph resources.
   */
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
  /** The user's options for reading the file; absent if everything was inferred from its content. */
  readonly reading?: Reading;
  /** A summary of how the file was read: the format and its columns, and phrases such as "dropped 2 self-loops". */
  readonly read?: { readonly format: string; readonly details: readonly Text[] };
  /** Set if arcs without a reverse became edges, although the user chose no `direction`. */
  readonly hasOneWayArcs?: true;
  /** The titles and comments above an edge list with numeric attributes, which may explain those attributes. */
  readonly title?: string;
  /** The units of the edge attributes that the file writes as durations, such as "30 ms", or with a unit for each edge. */
  readonly cellUnits?: ReadonlyMap<string, CellUnit>;
  /**
   * The edge attributes whose latencies the reader has converted, because the edges differ in their metric, or in what is
   * listed here. The converted values are in the attribute with `LATENCY_PREFIX`, unless they are the same.
   */
  readonly converted?: ReadonlyMap<string, Agreement['varying']>;
  /** Warnings that the graph may differ from what the user intended, one sentence each. */
  readonly warnings: readonly Text[];
}

/** Describes how the durations in an edge attribute were converted to numbers. */
export interface CellUnit {
  /** The unit of the converted values. */
  readonly unit: LatencyUnit;
  /** Whether some edges have a value without a unit for this attribute. */
  readonly hasPlainNumbers: boolean;
}

/** Returns a source whose notes and warnings are plain text, with the reading options spelled for one interface. */
export function spellSource(source: GraphSource, spell: Spelling): GraphSource<string> {
  const { read, warnings, ...rest } = source;
  const toText = (message: Message) => render(message, spell);
  return {
    ...rest,
    ...(read && { read: { ...read, details: read.details.map(toText) } }),
    warnings: warnings.map(toText),
  };
}

/** Returns the number of edges, including the implicit edges of a complete graph. */
export function edgeCountOf({ graph, isComplete }: GraphSource): number {
  return isComplete ? (graph.nodeCount * (graph.nodeCount - 1)) / 2 : graph.edgeCount;
}

/** Whether some edge has a weight other than 1. */
export function hasWeights({ listedEdges }: GraphSource): boolean {
  return listedEdges?.attributes.get('weight')?.some((weight) => weight !== 1) ?? false;
}

/** The names of the numeric attributes of nodes and of edges that a Simulation uses. */
export type UsedAttributes = Pick<GraphSource, 'usedAttributes' | 'usedEdgeAttributes'>;

/**
 * Returns a source in which exactly the attributes named in `uses` are marked as used. Returns `source` itself if
 * nothing changes.
 */
export function useAttributes(source: GraphSource, ...uses: UsedAttributes[]): GraphSource {
  let result = source;
  for (const kind of ['usedAttributes', 'usedEdgeAttributes'] as const) {
    const tableColumns = kind === 'usedAttributes' ? source.nodeTable?.columns : [];
    const names = [...new Set(uses.flatMap((use) => use[kind] ?? []))]
      .filter((name) => !tableColumns?.includes(name))
      .sort();
    if (JSON.stringify(names) === JSON.stringify(source[kind] ?? [])) continue;
    const { [kind]: _, ...rest } = result;
    result = names.length > 0 ? { ...rest, [kind]: names } : rest;
  }
  return result;
}

/** Returns the values of each used node attribute as a comma-separated string such as 0.5,1,0.25, by name. */
export function usedTexts(source: GraphSource) {
  const { graph, usedAttributes = [], numericAttributes, attributes } = source;
  const formatValues = (name: string): string => {
    const values = numericAttributes?.get(name) ?? '';
    if (typeof values !== 'string') return String(values);
    // Some nodes have no number for this attribute. Write the raw values anyway, because the simulation may use a
    // subgraph that excludes those nodes.
    const getText = (node: number) => attributes?.get(name)?.get(labelOf(graph, node)) ?? '';
    return Array.from({ length: graph.nodeCount }, (_, node) =>
      getText(node).replaceAll(',', ';'),
    ).join();
  };
  return Object.fromEntries(usedAttributes.map((name) => [name, formatValues(name)]));
}

/**
 * Returns the used edge attributes, each with one value per edge in the order of `ascendingEdges`; NaN for a missing
 * value.
 */
export function usedEdgeValues(source: GraphSource): [name: string, values: Float64Array][] {
  const { graph, listedEdges, usedEdgeAttributes = [] } = source;
  if (listedEdges === undefined || usedEdgeAttributes.length === 0) return [];
  const { entries } = ascendingEdges(graph);
  return usedEdgeAttributes.map((name) => {
    const latencies = name.startsWith(LATENCY_PREFIX)
      ? latenciesByEntry(graph, listedEdges, name.slice(LATENCY_PREFIX.length))
      : null;
    const { values } = latencies ?? valuesByEntry(graph, listedEdges, name);
    return [name, new Float64Array(entries.length).map((_, edge) => values[entries[edge]])];
  });
}
