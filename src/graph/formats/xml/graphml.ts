import type { Reader } from '../collector.ts';
import type { XmlFormat } from './format.ts';
import { readXmlGraph } from './graph.ts';

const format: XmlFormat = {
  name: 'GraphML',
  rootElement: 'graphml',
  namespace: /^https?:\/\/graphml\.graphdrawing\.org\//,
  content: {
    graphml: ['desc', 'key', 'data', 'graph'],
    key: ['default'],
    graph: ['desc', 'data', 'node', 'edge', 'hyperedge', 'graph'],
    node: ['desc', 'data', 'graph'],
    edge: ['desc', 'data', 'graph'],
  },
  graphType: 'edgedefault',
  edgeType: 'directed',
  directed: new Map([
    ['directed', true],
    ['undirected', false],
    ['true', true],
    ['1', true],
    ['false', false],
    ['0', false],
  ]),
};

/** Reads a GraphML file (networkx, igraph, yEd) with `readXmlGraph`. */
export const readGraphml: Reader = (chunks, into) => readXmlGraph(chunks, into, format);
