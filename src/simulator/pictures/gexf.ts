import { type Graph, numberOf } from '../../graph/index.ts';
import { xmlText } from './xml.ts';

/** The data that all GEXF files of a graph share. */
export interface GexfSettings {
  readonly graph: Graph;
  /**
   * The adjacency list exactly as it is written in the Graph resource. It determines the order of nodes and edges in
   * the GEXF files.
   */
  readonly adjacencyText: string;
  /** Each node's community; null if communities are not used. */
  readonly communities: ArrayLike<number> | null;
  /** YYYY-MM-DD. */
  readonly date: string;
  readonly creator: string;
}

/**
 * Creates a function that serializes the node values of one round as a GEXF file, in UTF-8 chunks. Pass the same `type`
 * for all rounds of a run.
 *
 * The output matches that of the original Python implementation (GEXF 1.2 as written by networkx 3.0). The library
 * graphology-gexf cannot be used, because it names attributes and types differently.
 */
export function createGexf(
  settings: GexfSettings,
): (values: ArrayLike<number>, type: 'long' | 'double') => Uint8Array[] {
  const { graph, communities } = settings;
  const encoder = new TextEncoder();
  const neighbors = parseAdjacency(settings.adjacencyText);
  const indexById = new Map<number, number>();
  for (let node = 0; node < graph.nodeCount; node++) indexById.set(numberOf(graph, node), node);
  const valueAttribute = communities === null ? 0 : 1;
  const nodes = Array.from(neighbors.keys(), (number) => {
    const node = indexById.get(number)!;
    const label = graph.labels === null ? String(number) : xmlText(graph.labels[node]);
    const community =
      communities === null ? '' : `\n          <attvalue for="0" value="${communities[node]}" />`;
    const before = `      <node id="${number}" label="${label}">
        <attvalues>${community}
          <attvalue for="${valueAttribute}" value="`;
    return { node, before };
  });
  const edges = encoder.encode(edgesText(neighbors));
  return (values, type) => {
    let text = head(settings, type);
    for (const { node, before } of nodes) {
      text += `${before}${values[node]}" />
        </attvalues>
      </node>
`;
    }
    return [encoder.encode(text), edges];
  };
}

function head({ communities, date, creator }: GexfSettings, type: string): string {
  const attribute = (id: number, title: string, of: string) =>
    `\n      <attribute id="${id}" title="${title}" type="${of}" />`;
  const attributes =
    communities === null
      ? attribute(0, 'value', type)
      : `${attribute(0, 'community', 'long')}${attribute(1, 'value', type)}`;
  return `<?xml version='1.0' encoding='utf-8'?>
<gexf xmlns="http://www.gexf.net/1.2draft" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://www.gexf.net/1.2draft http://www.gexf.net/1.2draft/gexf.xsd" version="1.2">
  <meta lastmodifieddate="${xmlText(date)}">
    <creator>${xmlText(creator)}</creator>
  </meta>
  <graph defaultedgetype="undirected" mode="static" name="">
    <attributes mode="static" class="node">${attributes}
    </attributes>
    <nodes>
`;
}

/** Parses an adjacency list, and returns each node's neighbors in the order that networkx would have them. */
function parseAdjacency(adjacencyText: string): Map<number, Set<number>> {
  const neighbors = new Map<number, Set<number>>();
  const of = (number: number) => {
    const known = neighbors.get(number) ?? new Set();
    neighbors.set(number, known);
    return known;
  };
  for (const line of adjacencyText.split(',')) {
    const [number, ...others] = (line.match(/\d+/g) ?? []).map(Number);
    if (number === undefined) continue;
    const adjacent = of(number);
    for (const other of others) {
      // Skip self-loops, which graphs in Gossip never have.
      if (other === number) continue;
      adjacent.add(other);
      of(other).add(number);
    }
  }
  return neighbors;
}

function edgesText(neighbors: Map<number, Set<number>>): string {
  let text = '    </nodes>\n    <edges>\n';
  let id = 0;
  const done = new Set<number>();
  for (const [number, adjacent] of neighbors) {
    for (const other of adjacent) {
      if (!done.has(other)) {
        text += `      <edge source="${number}" target="${other}" id="${id++}" />\n`;
      }
    }
    done.add(number);
  }
  return `${text}    </edges>\n  </graph>\n</gexf>\n`;
}
