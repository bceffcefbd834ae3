/** Helpers for METIS, DIMACS and Matrix Market, which declare their size up front and number their nodes from 1. */
import { inputError } from '../../../base/errors/index.ts';
import { excerpt } from '../../../base/text/index.ts';
import type { Collector } from '../collector.ts';
import { isEmpty, labelAt, type Row, textAt } from '../tables/rows.ts';

/**
 * Returns the integer in a cell.
 *
 * @throws GossipError `input` if the cell is not an integer from `min` to `max`
 */
export function integerAt(
  row: Row,
  cell: number,
  min: number,
  max = Number.MAX_SAFE_INTEGER,
): number {
  const value = isEmpty(row, cell) ? '' : labelAt(row, cell);
  if (typeof value === 'number' && value >= min && value <= max) return value;
  throw inputError(
    `found ${JSON.stringify(excerpt(textAt(row, cell)))} instead of an integer from ${min}${max === Number.MAX_SAFE_INTEGER ? '' : ` to ${max}`}`,
    { place: { file: row.file, line: row.line } },
  );
}

/**
 * Adds the nodes 1 to `nodes`, since some may have no edges.
 *
 * @param edges number of edges listed in the file
 * @throws GossipError `input` if there are far more nodes than edges. This keeps a small file from using unbounded
 * memory.
 */
export function addNodes(into: Collector, nodes: number, edges: number, prefix?: string): void {
  if (nodes > 1_000_000 && nodes > 10 * edges)
    throw inputError(
      `most of the ${nodes} nodes have no edge; remove these isolated nodes from the file`,
      { place: into.file },
    );
  for (let node = 1; node <= nodes; node++)
    into.node(prefix === undefined ? node : `${prefix}${node}`);
}

/** Throws the error for a file whose declared count of nodes, edges or entries differs from the actual count. */
export function throwCountMismatch(
  { file }: Collector,
  what: string,
  declared: number,
  found: number,
): never {
  throw inputError(
    `the file declares ${declared} ${what}, but has ${found}; it may be incomplete`,
    { place: file },
  );
}
