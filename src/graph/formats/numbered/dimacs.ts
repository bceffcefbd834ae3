import type { Collector, FileMetadata } from '../collector.ts';
import { numberAt, textAt } from '../tables/rows.ts';
import type { Sample } from '../tables/sample.ts';
import { addNodes, integerAt, throwCountMismatch } from './nodes.ts';

/**
 * Reads the format of the DIMACS and PACE challenges. The header line is "p edge NODES EDGES". It is followed by edges
 * ("e 1 2" or "1 2") or arcs ("a 1 2"), each with an optional weight. Lines that begin with "c" are comments, and lines
 * that begin with "n" describe nodes.
 */
export async function readDimacs(sample: Sample, into: Collector): Promise<FileMetadata> {
  let nodes = 0;
  let declared = 0;
  let count = 0;
  await sample.forEachRow(
    { separator: ' ', hasQuotes: false, firstLine: sample.firstLine },
    (row) => {
      const kind = textAt(row, 0);
      if (/^([cn%#]|$)/.test(kind)) return;
      if (nodes === 0) {
        if (kind !== 'p')
          throw sample.error(
            'a DIMACS file must begin with a line such as "p edge 34 78"',
            row.line,
          );
        nodes = integerAt(row, 2, 1);
        declared = integerAt(row, 3, 0);
        return;
      }
      const first = kind === 'e' || kind === 'a' ? 1 : 0;
      into.edge(integerAt(row, first, 1, nodes), integerAt(row, first + 1, 1, nodes), kind === 'a');
      if (row.count === first + 3) into.edgeAttribute('weight', numberAt(row, first + 2));
      count++;
    },
  );
  // Some files count each edge twice, and some list each edge in both directions.
  if (![count, 2 * count, count / 2].includes(declared))
    throwCountMismatch(into, 'edges', declared, count);
  addNodes(into, nodes, count);
  return { format: 'DIMACS' };
}
