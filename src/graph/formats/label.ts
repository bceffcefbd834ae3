import { inputError, type Place } from '../../base/errors/index.ts';
import type { Graph } from '../graph.ts';

const MAX_LABEL_LENGTH = 1000;

/**
 * Checks that a label can be written to output tables, and returns it.
 *
 * @throws GossipError if the label is too long or has control characters
 */
export function checkLabel(label: string, place: Place): string {
  if (label.length > MAX_LABEL_LENGTH) {
    throw inputError(`a label has ${label.length} characters; the maximum is ${MAX_LABEL_LENGTH}`, {
      place,
    });
  }
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the check is for these characters.
  if (/[\u0000-\u0008\u000a-\u001f\u007f]/.test(label)) {
    throw inputError(
      `the label ${JSON.stringify(label)} has control characters; check that this is a text file`,
      { place },
    );
  }
  return label;
}

/**
 * Assigns a resource's labels to the nodes, in order. Returns the graph unchanged if `labels` is undefined.
 *
 * @throws GossipError `input` at `place` if the labels are invalid
 */
export function withLabels(
  graph: Graph,
  labels: readonly string[] | undefined,
  place: Place,
): Graph {
  if (labels === undefined) return graph;
  const { nodeCount, numbers } = graph;
  if (labels.length !== nodeCount) {
    throw inputError(
      `there are ${labels.length} labels for ${nodeCount} nodes: use one label per node`,
      {
        place,
      },
    );
  }
  if (numbers !== null) {
    throw inputError(
      `with nodeLabels, the node ids in the adjacencyList must be 0 to ${nodeCount - 1}`,
      { place },
    );
  }
  const known = new Set<string>();
  for (const label of labels) {
    if (known.has(checkLabel(label, place)))
      throw inputError(`two nodes have the label ${JSON.stringify(label)}`, { place });
    known.add(label);
  }
  return { ...graph, labels };
}

/**
 * Matches labels that could be confused with other labels: numbers with extra zeros or an exponent, capital letters, a
 * trailing period, non-ASCII characters, and list separators.
 */
const special = /^0\d|^\d+\.0*$|^[\d.]+e\+\d+$|[^\x20-\x7e]|[,;|A-Z]|\.$/;

/**
 * Returns at most one warning about suspicious labels, for the first of these problems that is found:
 *
 * - Two labels look alike but name different nodes, such as "2" and "2.0", or "Ann" and "ann".
 * - A label looks like a list of other labels, such as "ann, bob".
 */
export function checkSimilarLabels(file: string, labels: readonly string[] | null): string[] {
  const candidates = labels?.filter((label) => special.test(label)) ?? [];
  if (candidates.length === 0) return [];
  const all = new Set(labels);
  const seen = new Map<string, string>();
  for (const label of candidates) {
    const parts = label.split(/[,;|]/).map((part) => part.trim());
    // A no-break space looks like a space but does not separate cells, so it can join two labels into a single label.
    const isJoined =
      label.includes('\u00a0') &&
      label.split('\u00a0').some((part) => part && all.has(part) && part !== label.trim());
    if (isJoined || (parts.length > 1 && parts.every((part) => all.has(part)))) {
      return [
        `${file}: ${JSON.stringify(label.slice(0, 60))} is read as one node. If it is a list of nodes, write a separate line for each node.`,
      ];
    }
    const simple = simplify(label);
    const other = simple !== label && all.has(simple) ? simple : seen.get(simple);
    if (other !== undefined) {
      const [a, b] = [other, label].map((text) => JSON.stringify(text.slice(0, 60)));
      const why = other.toLowerCase() === label.toLowerCase() ? 'differ only in case, and ' : '';
      return [
        `${file}: ${a} and ${b} ${why}are read as two nodes. If they are the same node, use the same spelling everywhere.`,
      ];
    }
    seen.set(simple, label);
  }
  return [];
}

/**
 * Normalizes a label by removing differences that are easy to overlook: letter case, Unicode variants such as
 * full-width characters, surrounding whitespace, a trailing period, and a number's leading or trailing zeros.
 */
function simplify(label: string): string {
  const text = label
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s\u200b\ufeff]+/g, ' ')
    .trim()
    .replace(/\.$/, '');
  // R writes 100000 as 1e+05.
  if (/^\d(\.\d+)?e\+\d+$/.test(text)) return String(Number(text));
  return text.replace(/^0*(0|[1-9]\d*)(\.0*)?$/, '$1');
}
