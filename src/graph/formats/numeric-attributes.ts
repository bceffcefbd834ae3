import { type Graph, labelOf } from '../graph.ts';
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

/** Adds the attributes of a resource to its graph: lists such as 0.5,1,0.25 in the order of the nodes, by name. */
export function withAttributeTexts(
  source: GraphSource,
  texts: Readonly<Record<string, string>> | undefined,
): GraphSource {
  if (texts === undefined) return source;
  const { graph } = source;
  const found = Object.entries(texts).map(([name, text]) => {
    const values = text.split(',');
    const wrong = values.findIndex((value) => !isNumeric(value));
    const first = wrong === -1 ? values.length : wrong;
    const isWhole = first === graph.nodeCount && values.length === first;
    const missing = Math.min(first, graph.nodeCount - 1);
    return [name, isWhole ? Float64Array.from(values, Number) : labelOf(graph, missing)] as const;
  });
  const numericAttributes = new Map([...(source.numericAttributes ?? []), ...found]);
  return useAttributes({ ...source, numericAttributes }, Object.keys(texts));
}
