import { GossipError } from '../../base/errors/index.ts';
import { type Manifest, runsPerBlockOf } from '../../simulator/manifests/index.ts';
import { blockAtPosition, blockKey, parseBlockKey } from '../../simulator/results/index.ts';
import type { Storage } from '../../storage/index.ts';

/** A run, identified by the key of one of its objects. */
export interface StoredRun {
  /** Folder of the simulation. */
  readonly folder: string;
  /** The name of the simulation, which is the prefix of its file names. */
  readonly simulation: string;
  readonly graph: string;
  /** `execution` identifies the combination of parameters, and `run` the repetition. Both are numbered from 1. */
  readonly execution: number;
  readonly run: number;
  /** Key of the object. */
  readonly key: string;
  /**
   * The kind of object. `finished` is Gossip's record of a finished run. `summary` is the run's summary, which the
   * original Python implementation also writes.
   */
  readonly kind: 'finished' | 'summary';
}

const KEY =
  /^([^/]+)\/(_gossip\/)?([^/]+)(?:\/exec-(\d{1,9}))?(?:\/run-(\d{1,9}))?\/([^/]+)_(run|summary)\.json$/;

/**
 * Returns the run whose record or summary has this key, or null for other objects. The inverse of runKey and
 * summaryKey.
 */
export function runOfKey(key: string): StoredRun | null {
  const match = KEY.exec(key);
  if (match === null) return null;
  const [, folder, internalPrefix, graph, execution, run, simulation, file] = match;
  if ((internalPrefix !== undefined) !== (file === 'run') || graph === '_gossip') return null;
  return {
    folder,
    simulation,
    graph,
    execution: Number(execution ?? 1),
    run: Number(run ?? 1),
    key,
    kind: file === 'run' ? 'finished' : 'summary',
  };
}

/**
 * Returns the folder of a run in the layout of the original Python implementation (outside `_gossip/`), with a trailing
 * '/'.
 */
export function publishedFolder({ folder, key, kind }: StoredRun): string {
  const inside = key.slice(folder.length + 1, key.lastIndexOf('/') + 1);
  return `${folder}/${kind === 'finished' ? inside.slice('_gossip/'.length) : inside}`;
}

/**
 * Checks whether the key of a run record or block fits the storage layout that the manifest defines. Blocks of another
 * size, and single-run objects where the manifest uses blocks, are duplicates left over from an earlier manifest.
 */
export function isInLayout(manifest: Manifest | null, key: string): boolean {
  if (manifest === null) return true;
  const size = runsPerBlockOf(manifest);
  const block = parseBlockKey(key);
  if (block === null) return size === null;
  const runs = manifest.executions.length * manifest.spec.repetitions;
  return size !== null && blockKey(blockAtPosition(block, block.first, size, runs)) === key;
}

/**
 * Reads an object that is expected to exist, because its key was listed. Throws GossipError `failed` if it has since
 * been removed.
 */
export async function readObject(storage: Storage, key: string): Promise<Uint8Array> {
  const bytes = await storage.get(key);
  if (bytes !== null) return bytes;
  throw new GossipError(
    'failed',
    `${storage.describe()}/${key} does not exist or was removed in the meantime; try again`,
  );
}
