import { type GossipError, inputError } from '../../../base/errors/index.ts';
import { createGraphBuilder } from '../../builder.ts';
import { createNodeAttributes, mayBeCommunity } from '../../communities/attributes.ts';
import type { GraphSource } from '../../source.ts';
import { fileSource } from '../file-source.ts';
import { checkLabel } from '../label.ts';
import { createNumericAttributes } from '../numeric-attributes.ts';
import type { XmlFormat } from './format.ts';
import { readXmlPlaces } from './format.ts';
import { createXmlUnused } from './unused.ts';
import type { XmlElement } from './xml.ts';

/**
 * Reads the graph in an XML file. The warnings list other content that simulations do not use.
 *
 * @throws GossipError `input` with the line for directed edges, hyperedges, second graphs and edges to missing nodes
 */
export async function readXmlGraph(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
  format: XmlFormat,
): Promise<GraphSource> {
  const nodes = new Set<string>();
  // Edges may precede their nodes.
  const edges: { source: string; target: string; line: number }[] = [];
  const attributes = createNodeAttributes();
  const numeric = createNumericAttributes();
  // The last node, and its attribute whose text follows.
  let last = '';
  let begun: string | null = null;
  const unused = createXmlUnused(file, format, (name, text) => {
    if (text === undefined) begun = name;
    else addValue(name, text);
    return mayBeCommunity(name);
  });
  function addValue(name: string, text: string): void {
    if (mayBeCommunity(name)) attributes.add(last, name, text);
    numeric.add(nodes.size - 1, name, text);
  }
  const onData = (text: string): void => {
    if (begun !== null) addValue(begun, text);
    begun = null;
  };
  let directed = false;

  const onElement = (element: XmlElement, around: string): void => {
    unused.count(element, around);
    const { local, line } = element;
    if (local === 'graph') {
      directed = isDirected(file, element, format.graphType, format) ?? false;
    } else if (local === 'node') {
      const id = checkLabel(attributeOf(file, element, 'id'), { file, line });
      if (nodes.has(id)) throw inputError(`duplicate node "${id}"`, { place: { file, line } });
      nodes.add(id);
      last = id;
    } else if (local === 'edge') {
      const own = isDirected(file, element, format.edgeType, format);
      if (own ?? directed) {
        const reason = own ? '' : ` because of ${format.graphType} in its <graph>`;
        throw refuse(
          file,
          element,
          `is directed${reason}, but exchanges go in both directions: convert the graph to an undirected one (networkx: graph.to_undirected())`,
        );
      }
      const source = attributeOf(file, element, 'source');
      edges.push({ source, target: attributeOf(file, element, 'target'), line });
    } else if (local === 'hyperedge') {
      throw refuse(
        file,
        element,
        'may join more than two nodes, but an exchange has only two: write an <edge> for each pair',
      );
    }
  };
  await readXmlPlaces(file, chunks, format, onElement, unused.countOther, onData);
  const warnings = unused.warnings();
  if (nodes.size === 0) {
    const words = ['the graph is empty: it has no nodes.', ...warnings].join(' ');
    throw inputError(words, { place: file });
  }

  const builder = createGraphBuilder();
  for (const node of nodes) builder.addNode(node);
  for (const { source, target, line } of edges) {
    const missing = nodes.has(source) ? (nodes.has(target) ? '' : 'target') : 'source';
    if (missing !== '') {
      const node = JSON.stringify((missing === 'source' ? source : target).slice(0, 60));
      throw inputError(`the edge's ${missing} ${node} does not exist: add a <node> for it`, {
        place: { file, line },
      });
    }
    builder.addEdge(source, target);
  }
  const built = builder.build();
  const numbers = numeric.finish(built.graph, [...nodes]);
  const source = fileSource(file, built, unused.counts, attributes.found, numbers);
  return { ...source, warnings: [...warnings, ...source.warnings] };
}

/** Reads whether a <graph> or <edge> is directed. Returns undefined if the attribute is missing. */
function isDirected(
  file: string,
  element: XmlElement,
  attribute: string,
  { directed }: XmlFormat,
): boolean | undefined {
  const value = element.attributes[attribute]?.trim().toLowerCase();
  if (!value) return undefined;
  if (directed.has(value)) return directed.get(value);
  throw refuse(
    file,
    element,
    `has ${attribute}=${JSON.stringify(value.slice(0, 40))}; use one of ${[...directed.keys()].join(', ')}`,
  );
}

function attributeOf(file: string, element: XmlElement, attribute: string): string {
  const value = element.attributes[attribute];
  if (value !== undefined) return value;
  throw refuse(file, element, `has no attribute "${attribute}"`);
}

function refuse(file: string, { local, line }: XmlElement, problem: string): GossipError {
  return inputError(`this <${local}> ${problem}`, { place: { file, line } });
}
