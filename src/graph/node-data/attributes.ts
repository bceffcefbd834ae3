import { excerpt, inputError } from '../../base/errors/index.ts';
import { labelOf } from '../graph.ts';
import { nodeNamesOf } from '../node-names.ts';
import type { GraphSource } from '../source.ts';

/** A graph with communities or start values from another source. */
export interface CompletedGraph {
  readonly source: GraphSource;
  /** Notices for users about them, one sentence each. */
  readonly notices: readonly string[];
}

/** Returns the name of a node attribute that matches a pattern; of several, the first in alphabetical order. */
export function findAttribute(
  { attributes, numericAttributes }: GraphSource,
  pattern: Pick<RegExp, 'test'>,
): string | undefined {
  const names = [...(attributes?.keys() ?? []), ...(numericAttributes?.keys() ?? [])];
  return names.sort().find((name) => pattern.test(name));
}

/** Returns an attribute in the order of the nodes, with an empty text for no value; null if there is none of this name. */
export function attributeTexts(source: GraphSource, name: string): string[] | null {
  const { graph, attributes, numericAttributes } = source;
  const texts = attributes?.get(name);
  if (texts !== undefined)
    return Array.from(
      { length: graph.nodeCount },
      (_, node) => texts.get(labelOf(graph, node)) ?? '',
    );
  // A Graph resource has only numbers.
  const numbers = numericAttributes?.get(name);
  return numbers instanceof Float64Array ? Array.from(numbers, String) : null;
}

/** Says which node attributes a graph has, or which numeric ones: "the graph g has the node attributes a, b". */
export function listAttributes(source: GraphSource, isOfNumbers: boolean): string {
  const { name, attributes, numericAttributes } = source;
  const texts = isOfNumbers ? [] : (attributes?.keys() ?? []);
  const names = [...new Set([...texts, ...(numericAttributes?.keys() ?? [])])];
  const kind = `${isOfNumbers ? 'numeric ' : ''}node attribute${names.length === 1 ? '' : 's'}`;
  if (names.length === 0) return `the graph ${name} has no ${kind}`;
  const more = names.length > MOST_LISTED ? ' …' : '';
  return `the graph ${name} has the ${kind} ${names.slice(0, MOST_LISTED).map(excerpt).join(', ')}${more}`;
}

/** Maximum number of attributes in a message. */
const MOST_LISTED = 20;

/**
 * Reads communities from an attribute of a graph's nodes. Returns null if there is none.
 *
 * @param attribute by default, the one whose name says that it has communities
 * @throws GossipError `input` if several attributes may be meant, or if a node has no community or several
 */
export function withAttributes(
  source: GraphSource,
  attribute = communityName(
    source.attributes?.keys() ?? [],
    source.file,
    ', or name it: --communities NAME',
  ),
): CompletedGraph | null {
  const { name, file } = source;
  const communities = attribute === undefined ? null : attributeTexts(source, attribute);
  if (communities === null) return null;
  const without = communities.indexOf('');
  if (without >= 0) {
    throw inputError(
      `node ${nodeNamesOf(source).describe(without)} of graph ${name} has no community: set its attribute ${attribute}`,
      { place: file },
    );
  }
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
export function communityName(
  names: Iterable<string>,
  file: string,
  otherFix = '',
): string | undefined {
  const found = [...names].filter(mayBeCommunity);
  if (found.includes('community')) return 'community';
  if (found.length < 2) return found[0];
  throw inputError(
    `several attributes may be communities: ${found.join(', ')}. Rename the right one to "community"${otherFix}`,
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
  return {
    communities: communities.join(),
    numbering: `${named.join(', ')}${more}${alikeNote(numbers.keys())}`,
  };
}

/** Points out the first two texts that differ only in case, accents' encoding, blanks or a final period. */
function alikeNote(texts: Iterable<string>): string {
  const seen = new Map<string, string>();
  for (const text of texts) {
    const simple = text
      .normalize('NFKC')
      .toLowerCase()
      .replace(/\s|\.$/g, '');
    const other = seen.get(simple);
    if (other !== undefined) {
      const [a, b] = [other, text].map((one) => JSON.stringify(excerpt(one)));
      return `. ${a} and ${b} are two communities; if they are one, spell it the same everywhere`;
    }
    seen.set(simple, text);
  }
  return '';
}
