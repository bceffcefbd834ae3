import { inputError } from '../../../base/errors/index.ts';
import { excerpt } from '../../../base/text/index.ts';
import { createGraphBuilder, parseIntegerLabel } from '../../builder.ts';
import type { Graph } from '../../graph.ts';
import { describeDroppedEdges } from '../direction.ts';
import { type Locate, locateField } from '../field-error.ts';

const form = 'each line is a node and its neighbors, such as "4 2 6,"';

/** Removes the comma at the end of a line of an adjacencyList. */
export function withoutComma(line: string): string {
  return line.replace(/,\s*$/, '');
}

/**
 * Parses a resource's adjacencyList. Nodes are integers, and each has its own line.
 *
 * @returns the graph, and phrases that describe the edges that were removed
 * @throws GossipError with the line number in the file and the offending line of the list
 */
export function parseAdjacency(
  lines: readonly string[],
  name: string,
  file: string,
  locate: Locate,
): { graph: Graph; details: string[] } {
  const fail = (index: number, reason: string): Error => {
    const place = locateField(file, ['spec', 'adjacencyList', index], locate);
    // The index is hard to find in a long list, so the message also quotes the line.
    const line = `${place.field} ${JSON.stringify(excerpt(lines[index]))}`;
    return inputError(reason, { place: { ...place, field: line }, field: place.field });
  };
  if (lines.length === 0) {
    const place = locateField(file, ['spec', 'adjacencyList'], locate);
    throw inputError(`the graph ${name} has no nodes: add a line for each node; ${form}`, {
      place,
    });
  }

  const rows = lines.map((line, index) => {
    const row: number[] = [];
    for (const word of withoutComma(line).trim().split(/\s+/)) {
      const node = parseIntegerLabel(word);
      if (node >= 0) row.push(node);
      else if (word === '') throw fail(index, `the line is empty; ${form}`);
      else {
        throw fail(
          index,
          `"${excerpt(word)}" is not a node id: use non-negative integers; ${form}`,
        );
      }
    }
    return row;
  });

  const nodes = new Set(rows.map((row) => row[0]));
  const builder = createGraphBuilder();
  rows.forEach((row, index) => {
    const [node] = row;
    builder.addNode(node);
    for (let i = 1; i < row.length; i++) {
      if (!nodes.has(row[i])) {
        throw fail(
          index,
          `neighbor ${row[i]} of node ${node} has no line of its own: add a line that begins with this neighbor`,
        );
      }
      builder.addEdge(node, row[i]);
    }
  });
  const built = builder.build();
  return { graph: built.graph, details: describeDroppedEdges(built) };
}
