import { inputError } from '../../base/errors/index.ts';
import { labelOf } from '../graph.ts';
import type { GraphSource, NodeAttributes } from '../source.ts';

/** Collects the node attributes in a file. */
interface AttributesCollector {
  /** Adds the value of an attribute. If a node has several values, as in a dynamic graph, none is used. */
  add(node: string, name: string, text: string): void;
  /** All collected attributes. An empty text means that there is no value. */
  readonly found: NodeAttributes;
}

/** Creates a collector for one file. */
export function createNodeAttributes(): AttributesCollector {
  const found = new Map<string, Map<string, string>>();
  return {
    found,
    add(node, name, text) {
      const texts = found.get(name) ?? new Map<string, string>();
      found.set(name, texts.set(node, texts.has(node) ? '' : text.trim()));
    },
  };
}

/** A graph with communities from another source. */
export interface WithCommunities {
  readonly source: GraphSource;
  /** Notices for users about the communities, one sentence each. */
  readonly notices: readonly string[];
}

/**
 * Reads communities from the attributes of a graph's nodes. Returns null if there are none.
 *
 * @throws GossipError `input` if several attributes may be meant, or if a node has no community or several
 */
export function withAttributes(source: GraphSource): WithCommunities | null {
  const { name, file, graph, attributes = new Map<string, ReadonlyMap<string, string>>() } = source;
  const attribute = communityName(attributes.keys(), file);
  if (attribute === undefined) return null;
  const texts = attributes.get(attribute);
  const communities = Array.from({ length: graph.nodeCount }, (_, node) => {
    const label = labelOf(graph, node);
    const text = texts?.get(label);
    if (text) return text;
    throw inputError(
      `node ${JSON.stringify(label.slice(0, 60))} of graph ${name} has no community: set its attribute ${attribute}`,
      { place: file },
    );
  });
  const { communities: list, numbering } = numberCommunities(communities);
  const isPlain = attribute === 'community' && numbering === null;
  const notice = `${file}: communities are read from the node attribute ${attribute}${numbering === null ? '' : ` and numbered: ${numbering}`}`;
  return { source: { ...source, communities: list }, notices: isPlain ? [] : [notice] };
}

/** Attributes that name a node's community in gossip, networkx, Gephi, igraph and d3, and other common names. */
const NAMES = /^(community|modularity[ _]class|membership|partition|block|cluster|group|club)$/i;

/** Checks whether an attribute or column with this name may have the communities of nodes. */
export function mayBeCommunity(name: string): boolean {
  return NAMES.test(name);
}

/**
 * Finds the attribute or column that has the communities: `community`, otherwise the only possible one. Returns
 * undefined if there is none.
 *
 * @throws GossipError `input` if there are several
 */
export function communityName(names: Iterable<string>, file: string): string | undefined {
  const found = [...names].filter(mayBeCommunity);
  if (found.includes('community')) return 'community';
  if (found.length < 2) return found[0];
  throw inputError(
    `several attributes may be communities: ${found.join(', ')}. Rename the right one to "community"`,
    { place: file },
  );
}

/** Limited to 7 digits, because arrays with an entry for each number are used to count nodes. */
const NUMBER = /^\d{1,7}$/;
/** Maximum number of texts to list in a notice. */
const MOST_NAMED = 5;

/** Communities in the form of a GraphSource. If they were texts, also the number of each text. */
interface NumberedCommunities {
  readonly communities: string;
  /** The numbers of the texts, as the end of a sentence; null if the communities were numbers already. */
  readonly numbering: string | null;
}

/**
 * Converts the communities of nodes to numbers, in the order of the nodes. Integers from 0 to 9999999 are kept if all
 * communities are such. Otherwise, communities are numbered from 0 in the order in which they first occur.
 */
export function numberCommunities(texts: readonly string[]): NumberedCommunities {
  if (texts.every((text) => NUMBER.test(text)))
    return { communities: texts.map(Number).join(), numbering: null };
  const numbers = new Map<string, number>();
  const communities = texts.map((text) => {
    const number = numbers.get(text) ?? numbers.size;
    numbers.set(text, number);
    return number;
  });
  const named = [...numbers].slice(0, MOST_NAMED).map(([text, number]) => {
    const shown = JSON.stringify(text.slice(0, 40));
    return `${shown} is ${number}`;
  });
  const more = numbers.size > MOST_NAMED ? ' …' : '';
  return { communities: communities.join(), numbering: `${named.join(', ')}${more}` };
}
