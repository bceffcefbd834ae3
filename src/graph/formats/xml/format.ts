import { inputError } from '../../../base/errors/index.ts';
import { excerpt, quoted } from '../../../base/text/index.ts';
import type { Collector } from '../collector.ts';
import { readXml, type XmlElement } from './xml.ts';

/** The XML elements and attributes of a graph format. */
export interface XmlFormat {
  /** The display name. */
  readonly name: string;
  /** The name of the root element. */
  readonly rootElement: string;
  /** Matches the namespace of any version of the format. */
  readonly namespace: RegExp;
  /** The allowed child elements of each element. Elements that are not listed here contain only data. */
  readonly content: Readonly<Record<string, readonly string[]>>;
  /** The attribute of <graph> that specifies whether its edges are directed. */
  readonly graphType: string;
  /** The attribute of <edge> that specifies whether that edge is directed. */
  readonly edgeType: string;
  /** Maps the lowercase values of the `graphType` and `edgeType` attributes to whether an edge is directed. */
  readonly directed: ReadonlyMap<string, boolean>;
}

interface GraphElementListener {
  /** Called for each element in a position that the format allows, with the name of its parent. */
  open(element: XmlElement, parent: string): void;
  /**
   * Called at the end of an element with its name and text. For an element in a position that the format does not
   * allow, the name is empty. The exception is a node label written by the yEd editor, which keeps the name
   * `NodeLabel`.
   */
  close(local: string, text: string): void;
}

const MAX_MISPLACED = 20;

/**
 * Reads an XML graph file, which must have exactly one <graph>. Warns about misplaced elements that may be nodes or
 * edges.
 */
export async function readGraphElements(
  chunks: AsyncIterable<Uint8Array>,
  { file, warn }: Collector,
  format: XmlFormat,
  listener: GraphElementListener,
): Promise<void> {
  // The name of each open element. The name is empty for an element in a position that the format does not allow.
  const openElements: string[] = [];
  const misplaced = new Map<string, number>();
  let namespace = '';
  let graphs = 0;
  let nodes = 0;

  // Some files declare the correct namespace only on <graph>, not on the root element.
  const belongs = (element: XmlElement): boolean =>
    element.namespace === namespace || (graphs === 0 && format.namespace.test(element.namespace));

  await readXml(file, chunks, {
    open(element) {
      const { local, name, line } = element;
      const parent = openElements.at(-1);
      if (parent === undefined) {
        if (local !== format.rootElement) {
          throw inputError(
            `this is not ${format.name}: the root element must be <${format.rootElement}>, not <${name.slice(0, 60)}>`,
            { place: { file, line } },
          );
        }
        namespace = element.namespace;
        if (namespace !== '' && !format.namespace.test(namespace))
          warn(
            `the file was read as ${format.name}, although its XML namespace is ${quoted(namespace)}.`,
          );
        openElements.push(local);
        return;
      }
      const content = format.content[parent];
      const isAllowed = content?.includes(local) && belongs(element);
      openElements.push(
        isAllowed || (local === 'NodeLabel' && openElements.includes('data')) ? local : '',
      );
      if (isAllowed && local === 'graph') {
        if (graphs++ > 0) {
          throw inputError(
            'the file has a second <graph>; put each graph in its own file, without nested graphs',
            { place: { file, line } },
          );
        }
        namespace = element.namespace;
      }
      if (isAllowed && local === 'node') nodes++;
      if (isAllowed) return listener.open(element, parent);
      // Children such as colors, spells (GEXF time intervals) and ports only describe their node or edge, and are
      // skipped silently. Other unknown elements may contain nodes or edges.
      const isData =
        /^(node|edge|key|att.*)$/.test(parent) && !/^(graph|nodes?|(hyper)?edges?)$/.test(local);
      if (content === undefined || isData) return;
      const where = `<${excerpt(name)}> in <${parent}>`;
      const key = misplaced.has(where) || misplaced.size < MAX_MISPLACED ? where : 'others';
      misplaced.set(key, (misplaced.get(key) ?? 0) + 1);
    },
    close: (text, first) =>
      listener.close(openElements.at(-1)!, openElements.pop() === 'NodeLabel' ? first : text),
  });
  if (graphs === 0) {
    throw inputError(
      `this is not ${format.name}: <${format.rootElement}> contains no <graph> element in the same XML namespace`,
      { place: file },
    );
  }
  if (misplaced.size === 0) return;
  const names = [...misplaced].map(([name, times]) => `${name} (${times})`).join(', ');
  const skipped = `skipped ${names}: ${format.name} does not allow nodes and edges in these positions.`;
  if (nodes === 0)
    throw inputError(`the graph is empty: it has no nodes; ${skipped}`, { place: file });
  warn(skipped);
}
