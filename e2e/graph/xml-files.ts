// node e2e/graph/xml-files.ts [COUNT [SEED]]: reads COUNT (2,000) graphs in the XML of several programs, most of them
// randomly changed by xml-files.py. Each must give the same graph as in networkx, or be rejected, or give a message
// about ignored parts. Unchanged files must give the graph. Exits with 1 if one does not.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readGraphFile } from '../../src/graph/formats/graph-file.fixture.ts';
import type { GraphSource } from '../../src/graph/index.ts';
import { python } from '../../testing/python.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';

interface File {
  file: string;
  program: string;
  changes: string[];
  /** Content in base64. */
  data: string;
  /** The reason why networkx rejects the file. Otherwise there are nodes and edges. */
  refused?: string;
  nodes?: string[];
  edges?: [string, string][];
}

const totals: Record<string, Record<string, number>> = {};
const wrong = new Map<string, string>();

const [count = '2000', seed = '1'] = process.argv.slice(2);
const written = join(temporaryFolder(), 'files.jsonl');
python('e2e/graph/xml-files.py', count, written, seed);
for (const line of readFileSync(written, 'utf8').trimEnd().split('\n')) {
  const file: File = JSON.parse(line);
  const { verdict, reason } = await judge(file);
  totals[file.program] ??= { same: 0, refused: 0, named: 0, WRONG: 0 };
  totals[file.program][verdict]++;
  if (verdict === 'WRONG') {
    wrong.set(
      file.changes.join(', '),
      `${file.file}: ${reason}\n${Buffer.from(file.data, 'base64')}`,
    );
  }
}
console.table(totals);
for (const [changes, example] of [...wrong].slice(0, 10)) console.log(`\n${changes}\n${example}`);
process.exitCode = wrong.size === 0 && Object.keys(totals).length > 0 ? 0 : 1;

async function judge(file: File): Promise<{ verdict: string; reason: string }> {
  const untouched = file.changes.length === 0 && file.refused === undefined;
  let source: GraphSource;
  try {
    source = await readGraphFile(file.file, bytesOf(file));
  } catch (error) {
    const { name, message } = error as Error;
    return { verdict: name !== 'GossipError' || untouched ? 'WRONG' : 'refused', reason: message };
  }
  const ours = textOf(source);
  const theirs = file.refused ?? textOfLists(file.nodes ?? [], file.edges ?? []);
  if (ours === theirs) return { verdict: 'same', reason: '' };
  const named = !untouched && source.warnings.length > 0;
  return { verdict: named ? 'named' : 'WRONG', reason: `${ours}, networkx: ${theirs}` };
}

async function* bytesOf({ data }: File): AsyncGenerator<Uint8Array> {
  yield Buffer.from(data, 'base64');
}

/** Returns nodes and edges in a fixed order. */
function textOf({ graph }: GraphSource): string {
  const { nodeCount, offsets, neighbors } = graph;
  const labels = Array.from({ length: nodeCount }, (_, node) =>
    String(graph.labels?.[node] ?? graph.numbers?.[node] ?? node),
  );
  const edges = labels.flatMap((label, node) =>
    Array.from(neighbors.subarray(offsets[node], offsets[node + 1]), (other) => [
      label,
      labels[other],
    ]),
  );
  return textOfLists(labels, edges);
}

function textOfLists(nodes: string[], edges: string[][]): string {
  const pairs = edges.filter(([a, b]) => a !== b).map((edge) => JSON.stringify(edge.toSorted()));
  return `${JSON.stringify(nodes.toSorted())} ${[...new Set(pairs)].sort().join(' ')}`;
}
