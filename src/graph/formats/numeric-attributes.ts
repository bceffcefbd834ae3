import { inputError } from '../../base/errors/index.ts';
import { excerpt, formatCount } from '../../base/text/index.ts';
import { type Graph, labelOf } from '../graph.ts';
import { ascendingEdges } from '../listed-edges.ts';
import type { GraphSource, NodeAttributes, NumericAttributes } from '../source.ts';
import { useAttributes } from '../source.ts';

const NUMBER = /^\s*[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?\s*$/i;

/** Checks whether the value of an attribute is a finite number. */
export function isNumeric(value: unknown): boolean {
  if (typeof value === 'number') return Number.isFinite(value);
  // Exclude objects first, because `String(value)` throws if a parsed object has a data field named "toString".
  return typeof value !== 'object' && NUMBER.test(String(value)) && Number.isFinite(Number(value));
}

/**
 * Returns the node attributes that are numeric for at least one node. If every node has a number, the attribute maps to
 * an array of these numbers, indexed by node. Otherwise it maps to the label of the first node that has no number.
 */
export function findNumericAttributes(graph: Graph, attributes: NodeAttributes): NumericAttributes {
  const found = new Map<string, Float64Array | string>();
  for (const [name, texts] of attributes) {
    if (!texts.values().some(isNumeric)) continue;
    // Allocate only as many entries as the attribute has values, to save memory if few nodes have it.
    const values = new Float64Array(Math.min(texts.size, graph.nodeCount));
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

/** The attributes in a Graph resource by name, each as a comma-separated list such as 0.5,1,0.25. */
export interface AttributeTexts {
  /** One value per node, in node order. */
  readonly nodeAttributes?: Readonly<Record<string, string>>;
  /** One value per edge, in the order of `ascendingEdges`. An empty entry means that the edge has no value. */
  readonly edgeAttributes?: Readonly<Record<string, string>>;
}

/**
 * Adds the attributes of a resource to its graph.
 *
 * @throws GossipError `input` if an edge attribute does not have one entry per edge, or has a non-numeric entry
 */
export function withAttributeTexts(
  source: GraphSource,
  { nodeAttributes, edgeAttributes }: AttributeTexts,
): GraphSource {
  return useAttributes(
    {
      ...source,
      ...(nodeAttributes && parseNodeAttributes(source, nodeAttributes)),
      ...(edgeAttributes && { listedEdges: parseEdgeAttributes(source, edgeAttributes) }),
    },
    {
      usedAttributes: Object.keys(nodeAttributes ?? {}),
      usedEdgeAttributes: Object.keys(edgeAttributes ?? {}),
    },
  );
}

function parseEdgeAttributes(
  { graph, file }: GraphSource,
  texts: Readonly<Record<string, string>>,
) {
  const found = Object.entries(texts).map(([name, text]) => {
    const place = { file, field: `spec.edgeAttributes.${excerpt(name)}` };
    const cells = text === '' && graph.edgeCount === 0 ? [] : text.split(',');
    if (cells.length !== graph.edgeCount) {
      throw inputError(
        `the list has ${formatCount(cells.length, 'entry', 'entries')}, but the graph has ${formatCount(graph.edgeCount, 'edge')}: give one number per edge, with the edges sorted by their smaller node id and then by their larger node id`,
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

function parseNodeAttributes(source: GraphSource, texts: Readonly<Record<string, string>>) {
  const { graph } = source;
  const attributes = new Map(source.attributes);
  const found = Object.entries(texts).map(([name, text]) => {
    const values = text.split(',');
    const wrong = values.findIndex((value) => !isNumeric(value));
    const first = wrong === -1 ? values.length : wrong;
    const isWhole = first === graph.nodeCount && values.length === first;
    const missing = Math.min(first, graph.nodeCount - 1);
    // Some nodes have no number. Keep the raw strings anyway, so that the attribute can still be used on a subgraph
    // that excludes those nodes.
    if (!isWhole && values.length === graph.nodeCount)
      attributes.set(name, new Map(values.map((value, node) => [labelOf(graph, node), value])));
    return [name, isWhole ? Float64Array.from(values, Number) : labelOf(graph, missing)] as const;
  });
  return {
    numericAttributes: new Map([...(source.numericAttributes ?? []), ...found]),
    ...(attributes.size > 0 && { attributes }),
  };
}
