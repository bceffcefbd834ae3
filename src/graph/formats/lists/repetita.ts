/** Reads the topologies of REPETITA and DEFO: a table of nodes, then a table of arcs between their 0-based positions. */
import { msg, setting } from '../../../base/errors/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import type { Collector, FileMetadata } from '../collector.ts';
import { collectListed, type ListedEdge, type ListedNode } from '../listed-graph.ts';
import { throwCountMismatch } from '../numbered/nodes.ts';
import { getCellTexts } from '../tables/rows.ts';
import type { Sample } from '../tables/sample.ts';

/** Checks whether a file begins with the table of nodes. */
export function isRepetita({ lines: [first, second = ''] }: Sample): boolean {
  return /^\s*NODES(\s+\d+)?\s*$/.test(first) && /^\s*label\s+x\s+y\s*$/.test(second);
}

/** Reads both tables. Throws GossipError `input` if a line or a declared count is wrong. */
export async function readRepetita(sample: Sample, into: Collector): Promise<FileMetadata> {
  const { file, firstLine, reading } = sample;
  const nodes: ListedNode[] = [];
  const edges: ListedEdge[] = [];
  const counts = new Map<string, string | undefined>();
  let names: string[] = [];
  let hasPositions = false;
  await sample.forEachRow({ separator: ' ', hasQuotes: false, firstLine }, (row) => {
    const cells = getCellTexts(row);
    if (cells.length === 0 || cells[0].startsWith('#')) return;
    if (cells.length < 3 && /^(NODES|EDGES)$/.test(cells[0])) {
      counts.set(cells[0].toLowerCase(), cells[1]);
      names = [];
      return;
    }
    if (names.length === 0) {
      // Under its own name, this routing cost would be taken for the strength or the latency of a link.
      names = cells.map((name) => (name === 'weight' ? 'igp_weight' : name));
      return;
    }
    if (cells.length !== names.length)
      throw sample.error(
        `this line has ${formatCount(cells.length, 'cell')}, but its header has ${names.length}: separate cells with spaces, and write names without them`,
        row.line,
      );
    const [label, source = '', target = ''] = cells;
    const values = names.map((name, column) => [name, cells[column]] as const);
    const place = { file, line: row.line };
    if (counts.has('edges'))
      edges.push({
        source,
        target,
        isArc: false,
        isByPosition: true,
        values: values.slice(3),
        place,
      });
    else {
      nodes.push({ id: `${nodes.length}`, label, values, place });
      hasPositions ||= cells.slice(1).some((cell) => Number(cell) !== 0);
    }
  });
  for (const [what, { length }] of Object.entries({ nodes, edges })) {
    const declared = Number(counts.get(what) ?? length);
    if (declared !== length) throwCountMismatch(into, what, declared, length);
  }
  if (reading.columns !== undefined)
    into.warn(msg`${setting('columns')} has no effect: the format of this file fixes its columns.`);
  const format = collectListed(into, 'REPETITA', nodes, edges);
  // The format specifies microseconds, but DEFO's topologies, whose nodes are all at (0, 0), have milliseconds.
  const title = hasPositions ? 'one-way delays in microseconds' : 'one-way delays';
  return { format, title, mayBeArcs: true };
}
