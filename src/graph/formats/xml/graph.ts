import { type GossipError, inputError } from '../../../base/errors/index.ts';
import type { About, Collector } from '../collector.ts';
import { addValue, collectListed, type ListedEdge, type ListedNode } from '../listed-graph.ts';
import { readXmlPlaces, type XmlFormat } from './format.ts';
import type { XmlElement } from './xml.ts';

/** A <node> or an <edge> whose attribute values are collected in a map. */
interface Mapped {
  readonly values: Map<string, unknown>;
}

/** An attribute declaration (<key> or <attribute>) for the class `node`, `edge` or `all`. */
interface Column {
  readonly of: string;
  readonly title: string;
  default?: string;
}

/** Limits how many default values are filled in, so that a small file cannot allocate unbounded memory. */
const MOST_DEFAULTS = 1 << 22;

/**
 * Reads the graph in an XML file. Nodes are named by their ids.
 *
 * @throws GossipError `input` with the line, for a hyperedge, a second graph, or an edge to a missing node
 */
export async function readXmlGraph(
  chunks: AsyncIterable<Uint8Array>,
  into: Collector,
  format: XmlFormat,
): Promise<About> {
  const { file } = into;
  const nodes: (ListedNode & Mapped)[] = [];
  const edges: (ListedEdge & Mapped)[] = [];
  // The attribute declarations, keyed by class and id.
  const columns = new Map<string, Column>();
  let column: Column | undefined;
  let columnsOf = 'all';
  // The open <node> and <edge> elements. `own` is the label or weight given on the element itself, which a declared
  // attribute may override.
  const open: (Mapped & { local: string; own: string | undefined })[] = [];
  // The name of the attribute whose value is the text of the current element.
  let begun: string | undefined;
  let directed = false;
  let isWeighted = false;
  let isNested = false;

  function onOpen(element: XmlElement, around: string): void {
    const { local, attributes, line } = element;
    const owner = open.at(-1);
    if (local === 'graph') {
      directed = isDirected(file, element, format.graphType, format) ?? false;
      if (attributes.mode?.toLowerCase() === 'dynamic')
        into.warn(
          'ignored the times of a dynamic graph: all its nodes and edges exist from start to end.',
        );
    } else if (local === 'node' || local === 'edge') {
      const values = new Map<string, unknown>();
      const place = { file, line };
      isNested ||= owner !== undefined;
      open.push({ local, values, own: local === 'node' ? attributes.label : attributes.weight });
      if (local === 'node')
        return void nodes.push({ id: attributeOf(file, element, 'id'), values, place });
      const isArc = isDirected(file, element, format.edgeType, format) ?? directed;
      const source = attributeOf(file, element, 'source');
      edges.push({ source, target: attributeOf(file, element, 'target'), isArc, values, place });
      isWeighted ||= attributes.weight !== undefined;
    } else if (local === 'attributes') {
      columnsOf = attributes.class;
    } else if (local === 'attribute' || local === 'key') {
      const title = attributes.title || attributes['attr.name'] || attributes.id;
      column = { of: attributes.for ?? columnsOf, title };
      if (title !== undefined) columns.set(`${column.of} ${attributes.id}`, column);
    } else if ((local === 'attvalue' || local === 'data') && owner && around !== 'graph') {
      // GEXF 1.0 has "id" instead of "for".
      const id = attributes.for ?? attributes.key ?? attributes.id;
      const title = (columns.get(`${owner.local} ${id}`) ?? columns.get(`all ${id}`))?.title ?? id;
      if (attributes.value === undefined) begun = title;
      else if (title !== undefined) addValue(owner.values, title, attributes.value);
    } else if (local === 'hyperedge') {
      throw refuse(
        file,
        element,
        'may join more than two nodes, but an exchange has only two: write an <edge> for each pair',
      );
    }
  }

  function onClose(local: string, text: string): void {
    const owner = open.at(-1);
    if (local === 'default' && text.trim() !== '') column!.default = text;
    if (owner === undefined) return;
    if (local === 'NodeLabel' && owner.local === 'node') {
      owner.own ||= text.trim();
      begun = undefined;
    } else if (local === 'data' || local === 'attvalue') {
      if (begun !== undefined) addValue(owner.values, begun, text);
      begun = undefined;
    } else if (local === owner.local) {
      const name = local === 'node' ? 'label' : 'weight';
      if (owner.own && !owner.values.has(name)) owner.values.set(name, owner.own);
      open.pop();
    }
  }

  await readXmlPlaces(chunks, into, format, { open: onOpen, close: onClose });
  if (isNested)
    into.warn('ignored the hierarchy: a parent node is not connected to the nodes nested in it.');
  const defaults = [...columns.values()].filter((one) => one.default !== undefined);
  const itemsOf = ({ of }: Column): Mapped[][] => [
    of === 'node' || of === 'all' ? nodes : [],
    of === 'edge' || of === 'all' ? edges : [],
  ];
  if (defaults.flatMap(itemsOf).reduce((sum, { length }) => sum + length, 0) > MOST_DEFAULTS) {
    into.warn(
      `ignored the defaults of attributes: they would fill in more than ${MOST_DEFAULTS} values.`,
    );
    defaults.length = 0;
  }
  if (isWeighted) defaults.push({ of: 'edge', title: 'weight', default: '1' });
  for (const one of defaults) {
    for (const { values } of itemsOf(one).flat())
      if (!values.has(one.title)) values.set(one.title, one.default);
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
