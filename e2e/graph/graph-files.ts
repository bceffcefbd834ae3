// node e2e/graph/graph-files.ts [COUNT [SEED]]: reads COUNT (2,000) graphs with difficult labels, which graph-files.py
// writes with networkx, Python's csv and pandas, and compares nodes and edges. Prints totals, and an example for each
// format and kind of label with a problem. Exits with 1 if a graph is wrong without a message, or rejected although its
// format is unambiguous.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { GraphSource } from '../../src/graph/index.ts';
import { readResources } from '../../src/simulator/requests/index.ts';
import { python } from '../../testing/python.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';

interface Expected {
  file: string;
  format: string;
  kind: string;
  /** The reason why the file is ambiguous. */
  unclear: string | null;
  /** Whether the format stores everything that is not ambiguous. */
  exact: boolean;
  nodes: string[];
  edges: [string, string][];
}

type Verdict = 'same' | 'unclear' | 'refused' | 'WRONG';
type Totals = Map<string, Record<Verdict, number>>;

/** Maximum percentage of unambiguous files that may be rejected in formats that are not exact. */
const MAX_REFUSED = 5;

const [files = '2000', seed = '1'] = process.argv.slice(2);
const folder = temporaryFolder();
python('e2e/graph/graph-files.py', files, folder, seed);

const byFormat: Totals = new Map();
const byKind: Totals = new Map();
const byReason: Totals = new Map();
const examples = new Map<string, string>();
const exact = new Set<string>();

for (const line of readFileSync(join(folder, 'expected.jsonl'), 'utf8').trimEnd().split('\n')) {
  const expected: Expected = JSON.parse(line);
  const { verdict, reason } = await judge(expected);
  count(byFormat, expected.format, verdict);
  count(byKind, expected.kind, verdict);
  if (expected.unclear !== null) count(byReason, expected.unclear, verdict);
  if (expected.exact) exact.add(expected.format);
  const group = `${verdict}: ${expected.format}, ${expected.kind}`;
  if ((verdict === 'refused' || verdict === 'WRONG') && !examples.has(group)) {
    examples.set(group, `${expected.file}: ${reason}`);
  }
}

console.log('ambiguous: rejected or reported, since the file may describe several graphs');
console.table(Object.fromEntries(byReason));
console.table(Object.fromEntries(byKind));
console.table(Object.fromEntries(byFormat));
for (const [group, example] of [...examples].sort()) console.log(`${group}\n    ${example}`);
const bad = [...byFormat].filter(([format, { same, unclear, refused, WRONG }]) => {
  const most = exact.has(format) ? 0 : (MAX_REFUSED / 100) * (same + unclear + refused + WRONG);
  return WRONG > 0 || refused > most;
});
console.log(bad.length === 0 ? 'ok' : `not ok: ${bad.map(([format]) => format).join('; ')}`);
process.exitCode = bad.length === 0 && byFormat.size > 0 ? 0 : 1;

async function judge(expected: Expected): Promise<{ verdict: Verdict; reason: string }> {
  const refusal = expected.unclear === null ? 'refused' : 'unclear';
  try {
    const { graphs, warnings } = await readResources([join(folder, expected.file)]);
    const difference = differ(graphs[0], expected);
    if (difference === null) return { verdict: 'same', reason: '' };
    // A first line that was taken for a header or for counts shows in the line that says what was read.
    const { format = '' } = graphs[0].read ?? {};
    const isNamed = expected.unclear !== null && /"|from line/.test(format);
    // A label with an unquoted separator is lost when the file is written.
    const isLost = expected.unclear === 'the separator stands in a label';
    const [notice = isLost || isNamed ? format : undefined] = warnings;
    if (notice === undefined) return { verdict: 'WRONG', reason: difference };
    return { verdict: refusal, reason: `${difference}; said: ${notice}` };
  } catch (error) {
    const { name, message } = error as Error;
    return { verdict: name === 'GossipError' ? refusal : 'WRONG', reason: message };
  }
}

/** Returns the differences between the graphs, or null. */
function differ({ graph }: GraphSource, { nodes, edges }: Expected): string | null {
  const { nodeCount, offsets, neighbors } = graph;
  const labels = Array.from({ length: nodeCount }, (_, node) =>
    String(graph.labels?.[node] ?? graph.numbers?.[node] ?? node),
  );
  const read = new Set(labels.map((label) => JSON.stringify([label])));
  for (let node = 0; node < nodeCount; node++) {
    for (const other of neighbors.subarray(offsets[node], offsets[node + 1])) {
      read.add(JSON.stringify([labels[node], labels[other]].sort()));
    }
  }
  const loopless = edges.filter(([a, b]) => a !== b).map((edge) => edge.sort());
  const written = new Set(
    [...nodes.map((node) => [node]), ...loopless].map((item) => JSON.stringify(item)),
  );
  const missing = [...written.difference(read)];
  const invented = [...read.difference(written)];
  if (missing.length + invented.length === 0) return null;
  return `missing ${missing.slice(0, 3).join(' ')}, invented ${invented.slice(0, 3).join(' ')}`;
}

function count(totals: Totals, key: string, verdict: Verdict): void {
  const row = totals.get(key) ?? { same: 0, unclear: 0, refused: 0, WRONG: 0 };
  row[verdict]++;
  totals.set(key, row);
}
