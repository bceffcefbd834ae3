import type { Reader } from '../collector.ts';
import type { XmlFormat } from './format.ts';
import { readXmlGraph } from './graph.ts';

const format: XmlFormat = {
  name: 'GEXF',
  rootElement: 'gexf',
  namespace: /^https?:\/\/(www\.)?(gexf\.net|gephi\.org\/gexf)(\/[^/]*)?$/,
  content: {
    gexf: ['meta', 'graph'],
    graph: ['attributes', 'nodes', 'edges', 'graph'],
    attributes: ['attribute'],
    attribute: ['default'],
    nodes: ['node'],
    // In a hierarchical graph, a <node> can contain nested nodes and edges.
    node: ['attvalues', 'nodes', 'edges'],
    edges: ['edge'],
    edge: ['attvalues'],
    attvalues: ['attvalue'],
  },
  graphType: 'defaultedgetype',
  edgeType: 'type',
  directed: new Map([
    ['directed', true],
    ['undirected', false],
    ['mutual', false],
  ]),
};

/** Reads a GEXF file of any version (Gephi, networkx) with `readXmlGraph`. */
export const readGexf: Reader = (chunks, into) => readXmlGraph(chunks, into, format);
