import { inputError } from '../../../base/errors/index.ts';
import { readXml, type XmlElement } from './xml.ts';

/** The XML elements and attributes of a graph format. */
export interface XmlFormat {
  /** The display name. */
  readonly name: string;
  /** The name of the root element. */
  readonly outermost: string;
  /** The namespaces of all versions. */
  readonly namespace: RegExp;
  /** The child elements of each element. Elements that are not listed contain data. */
  readonly content: Readonly<Record<string, readonly string[]>>;
  /** Attributes of each element that are read, or that do not affect the graph. */
  readonly attributes: Readonly<Record<'graph' | 'node' | 'edge', readonly string[]>>;
  /** The attribute of <graph> that tells whether its edges are directed. */
  readonly graphType: string;
  /** The attribute of <edge> that tells whether this edge is directed. */
  readonly edgeType: string;
  /** Maps the values of these two attributes, in lowercase, to whether an edge is directed. */
  readonly directed: ReadonlyMap<string, boolean>;
}

/** Receives an element and the name of its parent, which is empty for the root. */
export type OnElement = (element: XmlElement, around: string) => void;

/**
 * Reads an XML file. Calls onElement for each element in a place that its format allows, and onOther for the others.
 * Content of the others and of data elements is skipped, except text, which is passed to onData. There must be exactly
 * one <graph>.
 */
export async function readXmlPlaces(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
  format: XmlFormat,
  onElement: OnElement,
  onOther: OnElement,
  onData: (text: string) => void,
): Promise<void> {
  // The name of each open element; empty for an element in a wrong place.
  const places: string[] = [];
  let namespace = '';
  let graphs = 0;

  // Some files have the right namespace only from <graph> on.
  const belongs = (element: XmlElement): boolean =>
    element.namespace === namespace || (graphs === 0 && format.namespace.test(element.namespace));

  await readXml(file, chunks, {
    open(element) {
      const { local, name, line } = element;
      const around = places.at(-1);
      if (around === undefined) {
        if (local !== format.outermost) {
          throw inputError(
            `this is not ${format.name}: the root element must be <${format.outermost}>, not <${name.slice(0, 60)}>`,
            { place: { file, line } },
          );
        }
        namespace = element.namespace;
        places.push(local);
        onElement(element, '');
        return;
      }
      const content = format.content[around];
      const counts = content?.includes(local) && belongs(element);
      places.push(counts ? local : '');
      if (counts && local === 'graph') {
        if (graphs++ > 0) {
          throw inputError(
            'the file has a second <graph>; put each graph in its own file, without nested graphs',
            { place: { file, line } },
          );
        }
        namespace = element.namespace;
      }
      if (counts) onElement(element, around);
      else if (content !== undefined) onOther(element, around);
    },
    close(text) {
      if (places.pop() === 'data') onData(text);
    },
  });
  if (graphs === 0) {
    throw inputError(
      `this is not ${format.name}: <${format.outermost}> has no <graph> in its namespace`,
      { place: file },
    );
  }
}
