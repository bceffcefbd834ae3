import { inputError, type Message, msg, setting } from '../../base/errors/index.ts';
import { excerpt, quoted } from '../../base/text/index.ts';
import { createGraphBuilder, type Label } from '../builder.ts';
import { growArray } from '../edge-list.ts';
import type { Graph } from '../graph.ts';
import type { GraphSource } from '../source.ts';
import { buildUndirected } from './direction.ts';
import { createEdgeTexts } from './edge-texts.ts';
import { checkSimilarLabels } from './label.ts';
import {
  findLatencyNames,
  LATENCY_UNITS,
  namesLatency,
  parseLatency,
  unitInName,
} from './latency-names.ts';
import { nameFromGraphFile } from './name.ts';
import { findNumericAttributes } from './numeric-attributes.ts';
import type { ReaderOptions } from './reading.ts';
import { MAX_COLUMNS } from './tables/cells.ts';

/**
 * Receives the nodes and edges that a reader finds in a file, and builds a graph from them. It handles everything that
 * is common to all formats: self-loops, repeated edges, direction, weights and attributes.
 */
export interface Collector {
  /** The name of the file, for messages. */
  readonly file: string;
  readonly reading: ReaderOptions;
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
   * Sets a field of the last edge added that is not a number. A duration such as "30 ms" becomes an attribute, in the
   * unit that its name mentions, as in `delay_s`, or else in milliseconds. Other texts may qualify the edge's numbers.
   */
  edgeText(name: string, text: string): void;
  /** Adds a warning that the graph may differ from what the user intended. */
  readonly warn: (sentence: Message) => void;
  /**
   * Refuses a file that has two plausible readings. `sentence` names the option for each. It returns only for the graph
   * of stored results.
   */
  readonly doubt: (sentence: Message) => void;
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
  /** Inspects the finished graph, for problems that are only visible once it is built. */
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
export function createCollector(file: string, reading: ReaderOptions = {}): Collector {
  const builder = createGraphBuilder();
  const attributes = new Map<string, Map<string, string>>();
  const columns = new Map<string, Column>();
  const texts = createEdgeTexts(reading.isEarlier);
  /** The first value of each field that has a number, but is not among the attributes with it. */
  const unread = new Map<string, string>();
  const warnings: Message[] = [];
  let arcs: Uint8Array = new Uint8Array(0);
  let count = 0;

  const warn = (sentence: Message): void => void warnings.push(msg`${file}: ${sentence}`);

  function leaveOut(name: string, text: string): void {
    if (!unread.has(name) && unread.size < MAX_COLUMNS) unread.set(name, text);
  }

  function edgeAttribute(name: string, value: number): void {
    let column = columns.get(name);
    if (column === undefined) {
      if (columns.size === MAX_EDGE_ATTRIBUTES) {
        leaveOut(name, `${value}`);
        return;
      }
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
    doubt(sentence) {
      if (!reading.isStored) throw inputError(sentence, { place: file });
    },
    node: builder.addNode,
    nodeAttribute(label, name, text) {
      const values = attributes.get(name) ?? new Map<string, string>();
      attributes.set(name, values.set(label, values.has(label) ? '' : text.trim()));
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
    edgeText(name, text) {
      const ms = parseLatency(text);
      if (Number.isNaN(ms)) {
        texts.addText(count - 1, name, text.trim());
        if (/\d/.test(text)) leaveOut(name, text);
        return;
      }
      edgeAttribute(name, ms / LATENCY_UNITS[unitInName(name) ?? 'ms']);
      if (columns.has(name)) texts.addDuration(count - 1, name);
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
      const plainNumbers = new Map(numbers);
      const { cellUnits, converted, ...said } = texts.apply(numbers, weight, about.title);
      const title = [about.title, said.title].filter(Boolean).join('\n');
      const listed = { sources, targets, attributes: numbers };
      const isArc = arcs.length > 0 ? arcs : null;
      const direction = { isArc, mayBeArcs: about.mayBeArcs, direction: reading.direction };
      const { edges, details, hasOneWayArcs, ...built } = buildUndirected(
        nodes.nodeCount,
        listed,
        direction,
      );
      if (weight !== undefined)
        details.push(...describeWeights(weight, numbers, columns.has(weight)));
      const graph = { ...built.graph, ...nodes };
      about.review?.(graph);
      [...zeroWarning(graph, plainNumbers), ...said.warnings].forEach(warn);
      for (const [name, text] of unread) {
        if (!namesLatency(name) || columns.has(name)) continue;
        warn(
          `left out the edge attribute ${quoted(name)}, such as ${quoted(text)}. If it is the latency, write it as in 30 or "30 ms", among the first ${MAX_EDGE_ATTRIBUTES} numbers of an edge.`,
        );
      }
      const { isStored: _, isEarlier: __, ...options } = reading;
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
        ...(Object.keys(options).length > 0 && { reading: options }),
        read: { format: about.format, details },
        ...(hasOneWayArcs && { hasOneWayArcs }),
        ...(title && numbers.size > 0 && { title }),
        ...(cellUnits.size > 0 && { cellUnits }),
        ...(converted.size > 0 && { converted }),
        warnings: [...warnings, ...checkSimilarLabels(file, graph.labels)],
      };
    },
  };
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
 * pair of nodes. If edges have weights or latencies, a 0 in another attribute such as the jitter says nothing about that.
 */
function zeroWarning(
  { nodeCount, edgeCount }: Graph,
  numbers: ReadonlyMap<string, Float64Array>,
): string[] {
  const isComplete = nodeCount > 3 && 2 * edgeCount === nodeCount * (nodeCount - 1);
  const all = [...numbers.keys()];
  const weights = all.filter((name) => name === 'weight');
  const main = [...weights, ...findLatencyNames(all)];
  const name = (isComplete ? (main.length > 0 ? main : all) : weights).find((attribute) => {
    const values = numbers.get(attribute)!;
    return values.includes(0) && values.some((value) => value > 0);
  });
  if (name === undefined) return [];
  return [
    `${quoted(name)} is 0 for some edges. If 0 means that there is no edge, remove those edges from the file.`,
  ];
}
