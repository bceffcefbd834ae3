import { countUnused, type Unused } from '../file-source.ts';
import type { OnElement, XmlFormat } from './format.ts';
import type { XmlElement } from './xml.ts';

/** Counts content of a GEXF or GraphML file that simulations do not use, by names that users know. */
export interface XmlUnused {
  /** Counts of attributes of nodes and edges. */
  readonly counts: Unused;
  /** Counts the content of an element in a valid place. */
  readonly count: OnElement;
  /** Counts an element in a wrong place. */
  readonly countOther: OnElement;
  /** Returns a warning for everything that could change the graph, such as times and misplaced edges. */
  warnings(): string[];
}

/**
 * Receives each value of the last <node>: its name, and its text unless that follows later. Returns whether the value
 * may be used.
 */
export type OnNodeValue = (name: string, text: string | undefined) => boolean;

/** Creates a counter for one file. */
export function createXmlUnused(
  file: string,
  format: XmlFormat,
  onNodeValue: OnNodeValue,
): XmlUnused {
  const counts: Unused = new Map();
  const misplaced: Unused = new Map();
  const warnings: string[] = [];
  // The titles of columns, by their class ("node", "edge", "all") and id.
  const titles = new Map<string, string>();
  let columnsOf = 'all';
  // The last <node> or <edge>, which the next values belong to.
  let owner = '';

  return {
    counts,
    count(element, around) {
      const { local, namespace, attributes } = element;
      switch (local) {
        case format.outermost:
          if (namespace !== '' && !format.namespace.test(namespace)) {
            warnings.push(
              `${file}: read as ${format.name}, although its namespace is ${JSON.stringify(namespace.slice(0, 100))}.`,
            );
          }
          break;
        case 'graph':
          countAttributes(counts, element, format.attributes.graph);
          if (attributes.mode?.toLowerCase() === 'dynamic') {
            warnings.push(
              `${file}: ignored the times of a dynamic graph: all its nodes and edges exist from start to end.`,
            );
          }
          break;
        case 'node':
        case 'edge':
          owner = local;
          countAttributes(counts, element, format.attributes[local]);
          break;
        case 'nodes':
        case 'edges':
          if (around === 'node') countUnused(counts, 'node hierarchy');
          break;
        case 'attributes':
          columnsOf = attributes.class;
          break;
        case 'attribute':
        case 'key':
          titles.set(
            `${attributes.for ?? columnsOf} ${attributes.id}`,
            attributes.title || attributes['attr.name'],
          );
          break;
        case 'attvalue':
        case 'data': {
          if (around === 'graph' || around === 'graphml') break;
          const id = attributes.for ?? attributes.key;
          const title = titles.get(`${owner} ${id}`) ?? titles.get(`all ${id}`);
          const isUsed = owner === 'node' && onNodeValue(title ?? id, attributes.value);
          if (!isUsed) countUnused(counts, `${owner} ${title ?? id}`);
        }
      }
    },
    countOther({ local, name }, around) {
      // Colors, spells and ports belong to a node or an edge. Other unknown elements may contain nodes or edges.
      const isData =
        /^(node|edge|att.*)$/.test(around) && !/^(graph|nodes?|(hyper)?edges?)$/.test(local);
      if (isData) countUnused(counts, `${around} ${local}`);
      else countUnused(misplaced, `<${name}> in <${around}>`);
    },
    warnings() {
      if (misplaced.size === 0) return warnings;
      const names = [...misplaced].map(([name, times]) => `${name} (${times})`).join(', ');
      return [
        ...warnings,
        `${file}: skipped ${names}: ${format.name} does not allow nodes and edges there.`,
      ];
    },
  };
}

function countAttributes(
  counts: Unused,
  { local, attributes }: XmlElement,
  known: readonly string[],
): void {
  for (const name in attributes) {
    if (known.includes(name) || /^(xmlns$|xmlns:|parse\.)/.test(name)) continue;
    // networkx also writes every node's id as its label.
    if (name === 'label' && attributes.label === attributes.id) continue;
    countUnused(counts, `${local} ${name}`);
  }
}
