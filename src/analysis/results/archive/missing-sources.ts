import { isAbsolute } from 'node:path';
import type { Message } from '../../../base/errors/index.ts';
import { graphText, readCode } from '../../../simulator/index.ts';
import { listCustomCode } from '../../../simulator/manifests/index.ts';
import { codeKey, graphKey, listUnstoredFiles } from '../../../simulator/results/index.ts';
import type { Storage } from '../../../storage/index.ts';
import { fromFile } from '../graphs.ts';
import { rebuildGraph } from '../rebuilt-graph.ts';
import type { StoredSimulation } from '../simulations.ts';
import type { PackedObject } from './pack.ts';

/**
 * Matches a run-time import of a local file. This pattern is needed for results from earlier versions of Gossip, which
 * did not record the imports of custom code.
 */
const IMPORT =
  /\b(?:import|export)\b(?!\s*type\b)(?:[\w\s{},*$]{0,1000}\bfrom)?[\s(]{0,9}['"]\.\.?\//;

interface MissingSourcesOptions {
  /** Whether to omit graphs that are not stored with the results. */
  readonly withoutGraphs: boolean;
  readonly notice: (text: Message) => void;
}

/**
 * Yields the objects that are needed to repeat a simulation but are not stored with its results. These are large graphs
 * and, for results in storage format 1, custom code. They are read from the paths in the manifest. Missing files are
 * reported to `notice`.
 */
export async function* missingSources(
  storage: Storage,
  { folder, manifest }: StoredSimulation,
  { withoutGraphs, notice }: MissingSourcesOptions,
): AsyncGenerator<PackedObject> {
  if (manifest === null) return;
  // A graph that was generated from `spec.nodes` can be generated again, so it needs no file.
  for (const [index, wanted] of manifest.spec.nodes ? [] : manifest.graphs.entries()) {
    const key = graphKey({ folder, graph: wanted.name });
    const isStored = (await storage.get(key)) !== null;
    if (isStored || (await rebuildGraph(storage, manifest, folder, index)) !== null) continue;
    const source = withoutGraphs ? null : await fromFile(wanted, manifest.spec);
    if (source !== null) yield { key, bytes: Buffer.from(graphText(source)) };
    else
      notice(
        `the archive does not contain the graph ${wanted.name}: to repeat the runs, you also need the graph file (${wanted.file})`,
      );
  }
  for (const code of listCustomCode(manifest)) {
    const key = codeKey(folder, code);
    const stored = await storage.get(key);
    // Only older manifests have a path.
    const bytes = stored ?? (isAbsolute(code.file) ? await readCode(code) : null);
    if (bytes === null) {
      notice(
        `the archive does not contain the code of ${code.name}: to repeat the runs, you also need its file (${code.file})`,
      );
      continue;
    }
    if (stored === null) yield { key, bytes };
    if (code.imports === undefined && !IMPORT.test(new TextDecoder().decode(bytes))) continue;
    // Imports are never read from their original paths, because those paths come from an untrusted manifest.
    const keys = new Set([key, ...(await Array.fromAsync(storage.list(`${folder}/_gossip/_`)))]);
    const unstored = listUnstoredFiles(folder, code, (other) => keys.has(other));
    if (code.imports !== undefined && unstored.length === 0) continue;
    notice(
      `the archive does not contain the files that ${code.name} imports: to repeat the runs, you also need ${unstored.join(', ') || 'these files'}`,
    );
  }
}
