import type { Sample } from '../tables/sample.ts';

/** What a refusal says about a line with only the number of nodes. No option reads such a file. */
export const COUNT_LINE_TEXT =
  'may be the number of nodes, above a row of neighbors for each node. If so, remove it, begin each row with the node whose neighbors it lists, and use the extension .adj';

/**
 * Checks for a lone count above rows of which the i-th lists the neighbors of node i, numbered from 0 or 1. Such rows
 * are symmetric: j is in row i exactly if i is in row j. Rows of edges are not, except for those of a triangle.
 */
export function hasCountAboveNeighbors(sample: Sample): boolean {
  const count = Number(/^[\s"]*(\d+)[\s",;]*$/.exec(sample.lines[0])?.[1] ?? 0);
  if (count <= 3) return false;
  const rows = sample.lines.slice(1).map((line) => Array.from(line.match(/\d+/g) ?? [], Number));
  return [0, 1].some((base) => {
    const arcs = rows.flatMap((ids, from) => ids.map((id) => [from, id - base]));
    const sampled = arcs.filter(([, to]) => sample.isWhole || to < rows.length);
    const isMutual = ([from, to]: number[]) => from !== to && rows[to]?.includes(from + base);
    return sampled.length > 0 && sampled.every(isMutual);
  });
}
