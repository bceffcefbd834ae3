import { graphText, readCode } from '../../../simulation/index.ts';
import { type CustomCode, customCodeOf } from '../../../simulation/plan/index.ts';
import { codeKey, codeObjects, graphKey, type Storage } from '../../../simulation/storage/index.ts';
import { fromFile } from '../graphs.ts';
import { rebuiltGraph } from '../rebuilt-graph.ts';
import type { StoredSimulation } from '../simulations.ts';
import type { PackedObject } from './pack.ts';

/** A run-time import of a local file, in code whose imports an earlier version did not record. */
const IMPORT =
  /\b(?:import|export)\b(?!\s*type\b)(?:[\w\s{},*$]{0,1000}\bfrom)?[\s(]{0,9}['"]\.\.?\//;

/** Options for completing an archive. */
interface MissingSourcesOptions {
  /** Whether to omit graphs that are not stored. */
  readonly withoutGraphs: boolean;
  readonly notice: (text: string) => void;
}

/**
 * Yields the objects that repeating a simulation needs but its results do not contain: large graphs, and in format 1
 * the custom code. They are read from the files in the manifest. Missing files are reported to `notice`.
 */
export async function* missingSources(
  storage: Storage,
  { folder, manifest }: StoredSimulation,
  { withoutGraphs, notice }: MissingSourcesOptions,
): AsyncGenerator<PackedObject> {
  if (manifest === null) return;
  // The graph of `nodes` is generated again.
  for (const [index, wanted] of manifest.spec.nodes ? [] : manifest.graphs.entries()) {
    const key = graphKey({ folder, graph: wanted.name });
    const isStored = (await storage.get(key)) !== null;
    if (isStored || (await rebuiltGraph(storage, manifest, folder, index)) !== null) continue;
    const source = withoutGraphs ? null : await fromFile(wanted, manifest.spec);
    if (source !== null) yield { key, bytes: Buffer.from(graphText(source)) };
    else
      notice(
        `the archive does not contain the graph ${wanted.name}: repeating the runs needs its file (${wanted.file})`,
      );
  }
  for (const code of customCodeOf(manifest)) {
    const key = codeKey(folder, code);
    const stored = await storage.get(key);
    const bytes = stored ?? (await readCode(code));
    if (bytes === null) {
      notice(
        `the archive does not contain the code of ${code.name}: repeating the runs needs its file`,
      );
      continue;
    }
    if (stored === null) yield { key, bytes };
    const isComplete =
      code.imports === undefined
        ? !IMPORT.test(new TextDecoder().decode(bytes))
        : await hasImports(storage, folder, code);
    if (!isComplete) {
      notice(
        `the archive does not contain the files that ${code.name} imports: repeating the runs needs them`,
      );
    }
  }
}

/** Checks whether all imports are stored. They are never read from their paths, which an untrusted manifest chooses. */
async function hasImports(storage: Storage, folder: string, code: CustomCode): Promise<boolean> {
  const missing = new Set(Object.values(code.imports ?? {}));
  for (const [key, sha256] of codeObjects(folder, code)) {
    if ((await storage.get(key)) !== null) missing.delete(sha256);
  }
  return missing.size === 0;
}
