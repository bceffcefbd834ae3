import { type GossipError, inputError } from '../../../base/errors/index.ts';
import type { Collector, FileMetadata } from '../collector.ts';
import { addValue, collectListed, type ListedEdge, type ListedNode } from '../listed-graph.ts';
import { readGraphElements, type XmlFormat } from './format.ts';
import type { XmlElement } from './xml.ts';

interface WithValues {
  readonly values: Map<string, unknown>;
}

/** An attribute declaration (<key> or <attribute>). `of` says which elements it applies to: `node`, `edge` or `all`. */
interface Column {
  readonly of: string;
  readonly title: string;
  default?: string;
}

/** Limits how many default values are filled in, so that a small file cannot allocate unbounded memory. */
const MAX_DEFAULTS = 1 << 22;

/**
 * Reads the graph in an XML file. Nodes are named by their ids.
 *
 * @throws GossipError `input` with the line, for a hyperedge, a second graph, or an edge to a missing node
 */
export async function readXmlGraph(
  chunks: AsyncIterable<Uint8Array>,
  into: Collector,
  format: XmlFormat,
): Promise<FileMetadata> {
  const { file } = into;
  const nodes: (ListedNode & WithValues)[] = [];
  const edges: (ListedEdge & WithValues)[] = [];
  // The attribute declarations, keyed by `of` and the declaration's id.
  const columns = new Map<string, Column>();
  let column: Column | undefined;
  let attributeClass = 'all';
  // The open <node> and <edge> elements. `own` is the value of the element's XML attribute `label` or `weight`. A child
  // <data> or <attvalue> with the same name overrides it.
  const open: (WithValues & { local: string; own: string | undefined })[] = [];
  // If the text of the current element is the value of an attribute, the name of that attribute.
  let pendingAttribute: string | undefined;
  let directed = false;
  let isWeighted = false;
  let isNested = false;

  function onOpen(element: XmlElement, parent: string): void {
    const { local, attributes, line } = element;
    const owner = open.at(-1);
    if (local === 'graph') {
      directed = isDirected(file, element, format.graphType, format) ?? false;
      if (attributes.mode?.toLowerCase() === 'dynamic')
        into.warn(
          'ignored the times in this dynamic graph: all its nodes and edges exist for the whole run.',
        );
    } else if (local === 'node' || local === 'edge') {
      const values = new Map<string, unknown>();
      const place = { file, line };
      isNested ||= owner !== undefined;
      open.push({ local, values, own: local === 'node' ? attributes.label : attributes.weight });
      if (local === 'node')
        return void nodes.push({ id: requireAttribute(file, element, 'id'), values, place });
      const isArc = isDirected(file, element, format.edgeType, format) ?? directed;
      const source = requireAttribute(file, element, 'source');
      edges.push({
        source,
        target: requireAttribute(file, element, 'target'),
        isArc,
        values,
        place,
      });
      isWeighted ||= attributes.weight !== undefined;
    } else if (local === 'attributes') {
      attributeClass = attributes.class;
    } else if (local === 'attribute' || local === 'key') {
      const title = attributes.title || attributes['attr.name'] || attributes.id;
      column = { of: attributes.for ?? attributeClass, title };
      if (title !== undefined) columns.set(`${column.of} ${attributes.id}`, column);
    } else if ((local === 'attvalue' || local === 'data') && owner && parent !== 'graph') {
      // GEXF 1.0 has "id" instead of "for".
      const id = attributes.for ?? attributes.key ?? attributes.id;
      const title = (columns.get(`${owner.local} ${id}`) ?? columns.get(`all ${id}`))?.title ?? id;
      if (attributes.value === undefined) pendingAttribute = title;
      else if (title !== undefined) addValue(owner.values, title, attributes.value);
    } else if (local === 'hyperedge') {
      throw elementError(
        file,
        element,
        'is not supported, because it may join more than two nodes, whereas a gossip exchange involves only two: write an <edge> for each pair of nodes',
      );
    }
  }

  function onClose(local: string, text: string): void {
    const owner = open.at(-1);
    if (local === 'default' && text.trim() !== '') column!.default = text;
    if (owner === undefined) return;
    if (local === 'NodeLabel' && owner.local === 'node') {
      owner.own ||= text.trim();
      pendingAttribute = undefined;
    } else if (local === 'data' || local === 'attvalue') {
      if (pendingAttribute !== undefined) addValue(owner.values, pendingAttribute, text);
      pendingAttribute = undefined;
    } else if (local === owner.local) {
      const name = local === 'node' ? 'label' : 'weight';
      if (owner.own && !owner.values.has(name)) owner.values.set(name, owner.own);
      open.pop();
    }
  }

  await readGraphElements(chunks, into, format, { open: onOpen, close: onClose });
  if (isNested)
    into.warn(
      'ignored the hierarchy: no edges were added between a parent node and the nodes nested in it.',
    );
  const defaults = [...columns.values()].filter((declaration) => declaration.default !== undefined);
  const findTargets = ({ of }: Column): WithValues[][] => [
    of === 'node' || of === 'all' ? nodes : [],
    of === 'edge' || of === 'all' ? edges : [],
  ];
  if (defaults.flatMap(findTargets).reduce((sum, { length }) => sum + length, 0) > MAX_DEFAULTS) {
    into.warn(
      `ignored the default values of attributes, because applying them would add more than ${MAX_DEFAULTS} values.`,
    );
    defaults.length = 0;
  }
  if (isWeighted) defaults.push({ of: 'edge', title: 'weight', default: '1' });
  for (const declaration of defaults) {
    for (const { values } of findTargets(declaration).flat())
      if (!values.has(declaration.title)) values.set(declaration.title, declaration.default);
  }
  return { format: collectListed(into, format.name, nodes, edges) };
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
  throw elementError(
    file,
    element,
    `has ${attribute}=${JSON.stringify(value.slice(0, 40))}; use one of ${[...directed.keys()].join(', ')}`,
  );
}

function requireAttribute(file: string, element: XmlElement, attribute: string): string {
  const value = element.attributes[attribute];
  if (value !== undefined) return value;
  throw elementError(file, element, `has no attribute "${attribute}"`);
}

function elementError(file: string, { local, line }: XmlElement, problem: string): GossipError {
  return inputError(`this <${local}> ${problem}`, { place: { file, line } });
}
