/**
 * Compares how long edge lists take to read with the reader of another checkout: node bench/graph/edge-lists.ts [CHECKOUT]
 * [--edges N]. Both run alternately in one process. The figures are medians of CPU time, which is more reliable than
 * elapsed time on a busy machine. Exits with 1 if they read different graphs.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { median } from '../../src/base/statistics/index.ts';
import { contentHash } from '../../src/graph/content-hash.ts';
import type { GraphSource } from '../../src/graph/source.ts';

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: { edges: { type: 'string', default: '1000000' } },
});
const TURNS = 5;

type Read = (file: string) => Promise<GraphSource>;
type Line = (a: number, b: number) => string;

const FILES: readonly (readonly [name: string, line: Line])[] = [
  ['numbers.csv', (a, b) => `${a},${b}\n`],
  ['numbers.txt', (a, b) => `${a} ${b}\n`],
  ['weights.csv', (a, b) => `${a},${b},${a % 10}.5\n`],
  ['doubles.txt', (a, b) => `${a} ${b} ${(a + 1) / (b + 7)}\n`],
  ['windows.csv', (a, b) => `${a},${b}\r\n`],
  ['networkx.txt', (a, b) => `${a} ${b} {'weight': ${a % 10}}\n`],
  ['names.csv', (a, b) => `name ${a},name ${b}\n`],
  ['names.txt', (a, b) => `n${a} n${b}\n`],
];

async function loadReader(checkout: string): Promise<Read> {
  const load = (name: string) =>
    import(pathToFileURL(resolve(checkout, 'src/graph/formats', name)).href);
  const { readGraphChunks } = await load('graph-chunks.ts');
  const { readChunks } = await load('read-chunks.ts');
  return (path) => readGraphChunks(path, readChunks(path));
}

const readers = await Promise.all(
  [join(import.meta.dirname!, '../..'), ...positionals.slice(0, 1)].map(loadReader),
);

const folder = mkdtempSync(join(tmpdir(), 'gossip-bench-'));
try {
  row('file', 'ours', ...(readers.length > 1 ? ['the other', 'ratio'] : []));
  for (const [name, line] of FILES) {
    const file = join(folder, name);
    writeFileSync(file, lines(Number(flags.edges), line));
    const seconds: number[][] = readers.map(() => []);
    for (let turn = 0; turn <= TURNS; turn++) {
      const hashes = new Set<string>();
      for (const [index, read] of readers.entries()) {
        const before = process.cpuUsage();
        const { graph } = await read(file);
        const { user, system } = process.cpuUsage(before);
        // The first iteration is the warm-up.
        if (turn > 0) seconds[index].push((user + system) / 1e6);
        else hashes.add(Buffer.from(contentHash(graph)).toString('hex'));
      }
      if (hashes.size > 1) {
        console.error(`${name}: two different graphs`);
        process.exitCode = 1;
      }
    }
    const [ours, other] = seconds.map(median);
    const ratio = other === undefined ? [] : [`${other.toFixed(2)} s`, (ours / other).toFixed(2)];
    row(name, `${ours.toFixed(2)} s`, ...ratio);
  }
} finally {
  rmSync(folder, { recursive: true });
}

/** Returns random edges among a fifth as many nodes; they are the same in every run. */
function lines(edges: number, line: Line): string {
  const nodes = Math.max(2, Math.floor(edges / 5));
  const written: string[] = [];
  let state = 1;
  const draw = () => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * nodes);
  };
  for (let i = 0; i < edges; i++) written.push(line(draw(), draw()));
  return written.join('');
}

function row(...cells: string[]): void {
  console.log(cells.map((cell) => cell.padEnd(14)).join(''));
}
