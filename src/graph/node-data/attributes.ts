import { inputError, type Message } from '../../base/errors/index.ts';
import { excerpt } from '../../base/text/index.ts';
import { labelOf } from '../graph.ts';
import { createNodeNames } from '../node-names.ts';
import type { GraphSource } from '../source.ts';

/** A graph to which communities or start values have been added from a file or a node attribute. */
export interface CompletedGraph {
  readonly source: GraphSource;
  /** Notices for users about the added data, one sentence each. */
  readonly notices: readonly Message[];
}

/** Returns the name of the alphabetically first node attribute that matches a pattern. */
export function findAttribute(
  { attributes, numericAttributes }: GraphSource,
  pattern: Pick<RegExp, 'test'>,
): string | undefined {
  const names = [...(attributes?.keys() ?? []), ...(numericAttributes?.keys() ?? [])];
  return names.sort().find((name) => pattern.test(name));
}

/**
 * Returns an attribute's values in node order, with an empty string for a missing value. Returns null if there is no
 * such attribute.
 */
export function attributeTexts(source: GraphSource, name: string): string[] | null {
  const { graph, attributes, numericAttributes } = source;
  const texts = attributes?.get(name);
  if (texts !== undefined)
    return Array.from(
      { length: graph.nodeCount },
      (_, node) => texts.get(labelOf(graph, node)) ?? '',
    );
  // A Graph resource has only numeric attributes.
  const numbers = numericAttributes?.get(name);
  return numbers instanceof Float64Array ? Array.from(numbers, String) : null;
}

/**
 * Lists a graph's node attributes for a message, as in "the graph g has the node attributes a, b". With
 * `isNumericOnly`, lists only the numeric attributes.
 */
export function listAttributes(source: GraphSource, isNumericOnly: boolean): string {
  const { name, attributes, numericAttributes } = source;
  const texts = isNumericOnly ? [] : (attributes?.keys() ?? []);
  const names = [...new Set([...texts, ...(numericAttributes?.keys() ?? [])])];
  const kind = `${isNumericOnly ? 'numeric ' : ''}node attribute${names.length === 1 ? '' : 's'}`;
  if (names.length === 0) return `the graph ${name} has no ${kind}`;
  const more = names.length > MAX_LISTED ? ' …' : '';
  return `the graph ${name} has the ${kind} ${names.slice(0, MAX_LISTED).map(excerpt).join(', ')}${more}`;
}

/** Maximum number of attributes in a message. */
const MAX_LISTED = 20;

/**
 * Reads communities from a node attribute. Returns null if there is no such attribute.
 *
 * @param attribute defaults to the attribute whose name suggests communities (see `findCommunityAttribute`)
 * @throws GossipError `input` if several attributes could be the default, or if a node does not have exactly one
 * community
 */
export function withCommunityAttribute(
  source: GraphSource,
  attribute = findCommunityAttribute(
    source.attributes?.keys() ?? [],
    source.file,
    // A resource and the web UI cannot name an attribute.
    ', or select it with gossip run --communities NAME',
  ),
): CompletedGraph | null {
  const { name, file } = source;
  const communities = attribute === undefined ? null : attributeTexts(source, attribute);
  if (communities === null) return null;
  const without = communities.indexOf('');
  if (without >= 0) {
    throw inputError(
      `node ${createNodeNames(source).describe(without)} of graph ${name} has no community: set its attribute "${attribute}"`,
      { place: file },
    );
  }
  const { communities: list, numbering } = numberCommunities(communities);
  const isPlain = attribute === 'community' && numbering === null;
  const notice = `${file}: communities are read from the node attribute "${attribute}"${numbering === null ? '' : ` and numbered: ${numbering}`}`;
  return { source: { ...source, communities: list }, notices: isPlain ? [] : [notice] };
}

/**
 * Matches the attribute names that Gossip, networkx, Gephi, igraph and d3 use for a node's community, and other common
 * names.
 */
const NAMES = /^(community|modularity[ _]class|membership|partition|block|cluster|group|club)$/i;

/** Checks whether an attribute or column with this name may hold communities. */
export function mayBeCommunity(name: string): boolean {
  return NAMES.test(name);
}

/**
 * Finds the attribute or column that holds the communities. Returns `community` if that name exists, and otherwise the
 * only name that `mayBeCommunity` accepts. Returns undefined if `mayBeCommunity` accepts no name.
 *
 * @throws GossipError `input` if `mayBeCommunity` accepts several names and none of them is `community`
 */
export function findCommunityAttribute(
  names: Iterable<string>,
  file: string,
  otherFix = '',
): string | undefined {
  const found = [...names].filter(mayBeCommunity);
  if (found.includes('community')) return 'community';
  if (found.length < 2) return found[0];
  throw inputError(
    `several attributes may hold the communities: ${found.join(', ')}. Rename the correct attribute to "community"${otherFix}`,
    { place: file },
  );
}

/**
 * A community number may have at most 7 digits, because it is used as an array index, and larger numbers would need
 * huge arrays.
 */
const NUMBER = /^\d{1,7}$/;
/** Maximum number of community names to list in a notice. */
const MAX_NAMED = 5;

/** Communities in the format of `GraphSource.communities`, and how their names were mapped to numbers. */
interface NumberedCommunities {
  readonly communities: string;
  /**
   * A phrase that lists the number assigned to each name, for the end of a notice; null if the communities were already
   * numbers.
   */
  readonly numbering: string | null;
}

/**
 * Converts the nodes' communities to numbers, in node order. If all communities are integers from 0 to 9999999, they
 * are kept. Otherwise, communities are numbered from 0 in order of first occurrence.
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
  const named = [...numbers].slice(0, MAX_NAMED).map(([text, number]) => {
    const shown = JSON.stringify(text.slice(0, 40));
    return `${shown} is ${number}`;
  });
  const more = numbers.size > MAX_NAMED ? ' …' : '';
  return {
    communities: communities.join(),
    numbering: `${named.join(', ')}${more}${describeSimilarNames(numbers.keys())}`,
  };
}

/**
 * Returns a note for users if two community names differ only in case, Unicode normalization, whitespace or a trailing
 * period. Only the first such pair is reported. Returns an empty string if there is none.
 */
function describeSimilarNames(texts: Iterable<string>): string {
  const seen = new Map<string, string>();
  for (const text of texts) {
    const simple = text
      .normalize('NFKC')
      .toLowerCase()
      .replace(/\s|\.$/g, '');
    const other = seen.get(simple);
    if (other !== undefined) {
      const [a, b] = [other, text].map((name) => JSON.stringify(excerpt(name)));
      return `. ${a} and ${b} are read as two communities; if they are the same community, use the same spelling everywhere`;
    }
    seen.set(simple, text);
  }
  return '';
}
