import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { labelOf } from '../graph.ts';
import type { GraphSource } from '../source.ts';
import { createCollector, type Reader } from './collector.ts';
import { readChunks, readChunksFromBytes } from './read-chunks.ts';
import type { Reading } from './reading.ts';

/** Writes a temporary file for a test, passes its path and its bytes to `use`, and removes it afterwards. */
export async function withFile<T>(
  name: string,
  content: string | Uint8Array,
  use: (path: string, chunks: AsyncGenerator<Uint8Array>) => Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-'));
  const path = join(folder, name);
  try {
    writeFileSync(path, content);
    return await use(path, readChunks(path));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Reads the content of a file with one reader, whatever the content looks like. */
export async function readWith(
  reader: Reader,
  name: string,
  content: string | Uint8Array,
  reading?: Reading,
) {
  const into = createCollector(name, reading);
  const bytes = typeof content === 'string' ? new TextEncoder().encode(content) : content;
  return into.finish(await reader(readChunksFromBytes(name, bytes), into));
}

/** Returns the edges as listed, such as "ann bob weight=2". */
export function listedOf({ graph, listedEdges }: GraphSource): string[] {
  const { sources, targets, attributes } = listedEdges!;
  return Array.from(sources, (source, edge) =>
    [
      labelOf(graph, source),
      labelOf(graph, targets[edge]),
      ...Array.from(attributes, ([name, values]) => `${name}=${values[edge]}`),
    ].join(' '),
  );
}

/** Returns the attributes of nodes by name, then by label. */
export function attributesOf({ attributes = new Map() }: GraphSource) {
  return Object.fromEntries(
    Array.from(attributes, ([name, texts]) => [name, Object.fromEntries(texts)]),
  );
}

/** Returns the message of the GossipError that a promise rejects with. Fails the test if there is none. */
export async function messageOf(promise: Promise<unknown>): Promise<string> {
  const error = await promise.then(
    () => new Error('nothing was thrown'),
    (reason: Error) => reason,
  );
  if (error.name !== 'GossipError') throw error;
  return error.message;
}
