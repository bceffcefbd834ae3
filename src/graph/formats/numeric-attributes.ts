import { excerpt, inputError } from '../../base/errors/index.ts';
import { type Graph, labelOf } from '../graph.ts';
import { ascendingEdges } from '../listed-edges.ts';
import type { GraphSource, NodeAttributes, NumericAttributes } from '../source.ts';
import { useAttributes } from '../source.ts';

/** Collects the node attributes in a file whose values are numbers. */
export interface NumericCollector {
  /** Adds the value of an attribute for a node, counted from 0 in the order of the file. Ignores other texts. */
  add(node: number, name: string, text: string): void;
  /** Returns all attributes for the nodes of the graph, whose labels are given in the order of the file. */
  finish(graph: Graph, labels: readonly string[]): NumericAttributes;
}

const NUMBER = /^\s*[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?\s*$/i;

/** Checks whether the value of an attribute is a finite number. */
export function isNumeric(value: unknown): boolean {
  // `String` throws for an object with a field "toString".
  return typeof value !== 'object' && NUMBER.test(String(value)) && Number.isFinite(Number(value));
}

/** Returns the node attributes that are a number for some node of a graph. */
export function numericAttributesOf(graph: Graph, attributes: NodeAttributes): NumericAttributes {
  const found = new Map<string, Float64Array | string>();
  for (const [name, texts] of attributes) {
    if (!texts.values().some(isNumeric)) continue;
    const values = new Float64Array(graph.nodeCount);
    let node = 0;
    for (; node < graph.nodeCount; node++) {
      const text = texts.get(labelOf(graph, node));
      if (!isNumeric(text)) break;
      values[node] = Number(text);
    }
    found.set(name, node === graph.nodeCount ? values : labelOf(graph, node));
  }
  return found;
}

/** Creates a collector for one file. It keeps values only up to the first node that has no number, or several. */
export function createNumericAttributes(): NumericCollector {
  const found = new Map<string, number[]>();
  return {
    add(node, name, text) {
      if (!isNumeric(text)) return;
      const values = found.get(name) ?? [];
      found.set(name, values);
      if (values.length === node) values.push(Number(text));
      else if (values.length === node + 1) values[node] = Number.NaN;
    },
    finish(graph, labels) {
      const attributes = new Map<string, Float64Array | string>();
      if (found.size === 0) return attributes;
      const order = Uint32Array.from(labels.keys());
      // Integers are the numbers of the nodes, which are in ascending order.
      if (graph.labels === null) order.sort((a, b) => Number(labels[a]) - Number(labels[b]));
      for (const [name, values] of found) {
        const missing = values.findIndex(Number.isNaN);
        const first = missing === -1 ? values.length : missing;
        attributes.set(
          name,
          first < labels.length ? labels[first] : Float64Array.from(order, (node) => values[node]),
        );
      }
      return attributes;
    },
  };
}

/** The attributes in a Graph resource: lists such as 0.5,1,0.25, by name. */
export interface AttributeTexts {
  /** In the order of the nodes. */
  readonly nodeAttributes?: Readonly<Record<string, string>>;
  /** In the order of `ascendingEdges`. An empty entry means no number. */
  readonly edgeAttributes?: Readonly<Record<string, string>>;
}

/**
 * Adds the attributes of a resource to its graph.
 *
 * @throws GossipError `input` if a list of edges has another length than the graph, or other texts than numbers
 */
export function withAttributeTexts(
  source: GraphSource,
  { nodeAttributes, edgeAttributes }: AttributeTexts,
): GraphSource {
  return useAttributes(
    {
      ...source,
      ...(nodeAttributes && nodeNumbers(source, nodeAttributes)),
      ...(edgeAttributes && { listedEdges: edgeNumbers(source, edgeAttributes) }),
    },
    {
      usedAttributes: Object.keys(nodeAttributes ?? {}),
      usedEdgeAttributes: Object.keys(edgeAttributes ?? {}),
    },
  );
}

function edgeNumbers({ graph, file }: GraphSource, texts: Readonly<Record<string, string>>) {
  const found = Object.entries(texts).map(([name, text]) => {
    const place = { file, field: `spec.edgeAttributes.${excerpt(name)}` };
    const cells = text === '' && graph.edgeCount === 0 ? [] : text.split(',');
    if (cells.length !== graph.edgeCount) {
      throw inputError(
        `it has ${cells.length} entries, but the graph has ${graph.edgeCount} edges: give each edge one number, sorted by its smaller node and then by its larger one`,
        { place },
      );
    }
    const values = Float64Array.from(cells, (cell) => {
      if (isNumeric(cell)) return Number(cell);
      if (cell.trim() === '') return Number.NaN;
      throw inputError(`${JSON.stringify(excerpt(cell))} is not a number`, { place });
    });
    return [name, values] as const;
  });
  const { sources, targets } = ascendingEdges(graph);
  return { sources, targets, attributes: new Map(found) };
}

function nodeNumbers(source: GraphSource, texts: Readonly<Record<string, string>>) {
  const { graph } = source;
  const attributes = new Map(source.attributes);
  const found = Object.entries(texts).map(([name, text]) => {
    const values = text.split(',');
    const wrong = values.findIndex((value) => !isNumeric(value));
    const first = wrong === -1 ? values.length : wrong;
    const isWhole = first === graph.nodeCount && values.length === first;
    const missing = Math.min(first, graph.nodeCount - 1);
    // The texts give the numbers of a part that has no gaps.
    if (!isWhole && values.length === graph.nodeCount)
      attributes.set(name, new Map(values.map((value, node) => [labelOf(graph, node), value])));
    return [name, isWhole ? Float64Array.from(values, Number) : labelOf(graph, missing)] as const;
  });
  return {
    numericAttributes: new Map([...(source.numericAttributes ?? []), ...found]),
    ...(attributes.size > 0 && { attributes }),
  };
}
