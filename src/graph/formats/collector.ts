import { inputError, type Message, msg, setting } from '../../base/errors/index.ts';
import { excerpt, quoted } from '../../base/text/index.ts';
import { createGraphBuilder, type Label } from '../builder.ts';
import { growArray } from '../edge-list.ts';
import type { Graph } from '../graph.ts';
import type { CellUnit, GraphSource } from '../source.ts';
import { buildUndirected } from './direction.ts';
import { checkSimilarLabels } from './label.ts';
import { LATENCY_UNITS, parseLatency, unitInName } from './latency-names.ts';
import { nameFromGraphFile } from './name.ts';
import { findNumericAttributes } from './numeric-attributes.ts';
import type { Reading } from './reading.ts';

/**
 * Receives the nodes and edges that a reader finds in a file, and builds a graph from them. It handles everything that
 * is common to all formats: self-loops, repeated edges, direction, weights and attributes.
 */
export interface Collector {
  /** The name of the file, for messages. */
  readonly file: string;
  readonly reading: Reading;
  node(label: Label): void;
  /**
   * Sets an attribute of a node. If the same attribute is set more than once for a node, as happens in graphs that
   * change over time, its value is left empty.
   */
  nodeAttribute(label: string, name: string, text: string): void;
  /** Adds an edge, and its nodes if they are new. */
  edge(source: Label, target: Label, isArc?: boolean): void;
  /** Sets a numeric attribute of the last edge added. Only the first 32 distinct attribute names are kept. */
  edgeAttribute(name: string, value: number): void;
  /**
   * Sets an attribute of the most recently added edge to a duration such as "30 ms". If the attribute's name mentions a
   * unit, as in `delay_s`, the value is converted to that unit, otherwise to milliseconds. Strings that are not
   * durations are ignored.
   */
  edgeDuration(name: string, text: string): void;
  /** Adds a warning that the graph may differ from what the user intended. */
  readonly warn: (sentence: Message) => void;
  /**
   * Builds the graph.
   *
   * @throws GossipError `input` if the graph is empty, or lacks the attribute that `reading.weight` names
   */
  finish(about: FileMetadata): GraphSource;
}

/** The metadata that a reader returns about a file. */
export interface FileMetadata {
  /** The format and how it was read, such as "edge list, columns 2 and 3". */
  readonly format: string;
  /** The titles and comments above a table. They may explain the table's values, for example by naming the unit. */
  readonly title?: string;
  /** The edge attribute with the weights, if the reader has chosen it. */
  readonly weight?: string;
  /** True if the file does not specify whether its edges are directed. */
  readonly mayBeArcs?: boolean;
  /** Inspects the finished graph, to warn about problems that are only visible once it is built. */
  review?(graph: Graph): void;
}

/** Reads the uncompressed bytes of a file. Throws GossipError `input` with file and line. */
export type Reader = (chunks: AsyncGenerator<Uint8Array>, into: Collector) => Promise<FileMetadata>;

/** The number of edge attributes is limited, because each attribute takes 8 bytes per edge. */
const MAX_EDGE_ATTRIBUTES = 32;

/** The values of one numeric attribute for the first `length` edges. */
interface Column {
  values: Float64Array;
  length: number;
}

/** Creates a collector for one file. */
export function createCollector(file: string, reading: Reading = {}): Collector {
  const builder = createGraphBuilder();
  const attributes = new Map<string, Map<string, string>>();
  const columns = new Map<string, Column>();
  /**
   * Per attribute: how many of its values were written with a time unit, such as "30 ms". Attributes without such
   * values are omitted.
   */
  const durations = new Map<string, number>();
  const warnings: Message[] = [];
  let arcs: Uint8Array = new Uint8Array(0);
  let count = 0;

  const warn = (sentence: Message): void => void warnings.push(msg`${file}: ${sentence}`);

  function edgeAttribute(name: string, value: number): void {
    let column = columns.get(name);
    if (column === undefined) {
      if (columns.size === MAX_EDGE_ATTRIBUTES) return;
      column = { values: new Float64Array(0), length: 0 };
      columns.set(name, column);
    }
    extend(column, count, 2 * count);
    column.values[count - 1] = value;
  }

  return {
    file,
    reading,
    warn,
    node: builder.addNode,
    nodeAttribute(label, name, text) {
      const texts = attributes.get(name) ?? new Map<string, string>();
      attributes.set(name, texts.set(label, texts.has(label) ? '' : text.trim()));
    },
    edge(source, target, isArc = false) {
      builder.addEdge(source, target);
      if (isArc) {
        if (count >= arcs.length) arcs = growArray(arcs, 2 * count + 16);
        arcs[count] = 1;
      }
      count++;
    },
    edgeAttribute,
    edgeDuration(name, text) {
      const ms = parseLatency(text);
      if (Number.isNaN(ms)) return;
      edgeAttribute(name, ms / LATENCY_UNITS[unitInName(name) ?? 'ms']);
      if (columns.has(name)) durations.set(name, (durations.get(name) ?? 0) + 1);
    },
    finish(about) {
      const { nodes, sources, targets } = builder.list();
      if (nodes.nodeCount === 0)
        throw inputError('the graph is empty: it has no nodes and no edges', { place: file });
      const numbers = new Map<string, Float64Array>();
      for (const [name, column] of columns) {
        extend(column, count, count);
        numbers.set(name, column.values.subarray(0, count));
      }
      const weight = chooseWeight(file, numbers, count, about.weight ?? reading.weight);
      const listed = { sources, targets, attributes: numbers };
      const isArc = arcs.length > 0 ? arcs : null;
      const direction = { isArc, mayBeArcs: about.mayBeArcs, direction: reading.direction, warn };
      const { edges, details, ...built } = buildUndirected(nodes.nodeCount, listed, direction);
      if (weight !== undefined)
        details.push(...describeWeights(weight, numbers, columns.has(weight)));
      const graph = { ...built.graph, ...nodes };
      about.review?.(graph);
      zeroWarning(graph, numbers).forEach(warn);
      const numericAttributes = findNumericAttributes(graph, attributes);
      return {
        name: nameFromGraphFile(file),
        labels: {},
        graph,
        graphType: 'undefined',
        valueList: null,
        ...(attributes.size > 0 && { attributes }),
        ...(numericAttributes.size > 0 && { numericAttributes }),
        ...(numbers.size > 0 && { listedEdges: edges }),
        properties: {},
        adjacencyText: null,
        file,
        ...(Object.keys(reading).length > 0 && { reading }),
        read: { format: about.format, details },
        ...(about.title && numbers.size > 0 && { title: about.title }),
        ...(durations.size > 0 && { cellUnits: findCellUnits(durations, numbers, weight) }),
        warnings: [...warnings, ...checkSimilarLabels(file, graph.labels)],
      };
    },
  };
}

/**
 * Returns the unit of each attribute that contains durations.
 *
 * @param weight the name that the file uses for the weight attribute
 */
function findCellUnits(
  durations: ReadonlyMap<string, number>,
  numbers: ReadonlyMap<string, Float64Array>,
  weight: string | undefined,
): Map<string, CellUnit> {
  const units = new Map<string, CellUnit>();
  for (const [name, count] of durations) {
    const all = numbers.get(name)!.reduce((sum, value) => sum + Number(!Number.isNaN(value)), 0);
    units.set(name, { unit: unitInName(name) ?? 'ms', hasPlainNumbers: count < all });
  }
  if (weight !== undefined) {
    const ofWeight = units.get(weight);
    if (ofWeight === undefined) units.delete('weight');
    else units.set('weight', ofWeight);
  }
  return units;
}

/**
 * Chooses the attribute that holds the edge weights, and stores its values in `numbers` under the key `weight`. Returns
 * the attribute's original name, or undefined if there are no weights.
 */
function chooseWeight(
  file: string,
  numbers: Map<string, Float64Array>,
  edges: number,
  requested: string | number | undefined,
): string | undefined {
  const names = [...numbers.keys()];
  // Newman's GML files and d3 call the weight "value", and R's tables call it "Freq".
  const name =
    requested?.toString() ??
    names.find((candidate) => /^weight$/i.test(candidate)) ??
    names.find((candidate) => candidate === 'value' || candidate === 'Freq');
  if (name === undefined) return undefined;
  const values = numbers.get(name) ?? (name === 'count' ? new Float64Array(edges).fill(1) : null);
  if (values === null) {
    throw inputError(
      msg`${setting({ weight: excerpt(name) })}: the edges have no such numeric attribute; choose from ${[...names, 'count'].map(excerpt).join(', ')}`,
      { place: file },
    );
  }
  numbers.set('weight', values);
  return name;
}

/** Pads a column with NaN up to `length` edges. If its array is too short, first grows it to `capacity` entries. */
function extend(column: Column, length: number, capacity: number): void {
  if (length > column.values.length) column.values = growArray(column.values, capacity);
  while (column.length < length) column.values[column.length++] = Number.NaN;
}

/** Describes where the weights come from. Returns an empty list if all weights in the file are 1. */
function describeWeights(
  name: string,
  numbers: ReadonlyMap<string, Float64Array>,
  isInFile: boolean,
): string[] {
  if (!isInFile) return ['weighted by how often an edge is listed'];
  if (numbers.get(name)!.every((weight) => weight === 1)) return [];
  const column = /^column(\d+)$/.exec(name)?.[1];
  return [
    name === 'weight' ? 'weighted' : `weighted by ${column ? `column ${column}` : quoted(name)}`,
  ];
}

/**
 * Returns a warning if some edges have the value 0, which may mean "no edge", for example in a table that lists every
 * pair of nodes.
 */
function zeroWarning(
  { nodeCount, edgeCount }: Graph,
  numbers: ReadonlyMap<string, Float64Array>,
): string[] {
  const isComplete = nodeCount > 3 && 2 * edgeCount === nodeCount * (nodeCount - 1);
  const [name] =
    [...numbers].find(
      ([attribute, values]) =>
        (isComplete || attribute === 'weight') &&
        values.includes(0) &&
        values.some((value) => value > 0),
    ) ?? [];
  if (name === undefined) return [];
  return [
    `${quoted(name)} is 0 for some edges. If 0 means that there is no edge, remove those edges from the file.`,
  ];
}
