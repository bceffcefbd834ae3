import { GossipError } from '../../base/errors/index.ts';
import { type Manifest, runsPerBlockOf } from '../../simulation/plan/index.ts';
import {
  blockKey,
  blockOfKey,
  blockOfPlace,
  type Storage,
} from '../../simulation/storage/index.ts';

/** A run, identified by the key of one of its objects. */
export interface StoredRun {
  /** Folder of the simulation. */
  readonly folder: string;
  /** The simulation's name, with which its file names start. */
  readonly simulation: string;
  readonly graph: string;
  /** Numbers of the combination of parameters and of the repetition, from 1. */
  readonly execution: number;
  readonly run: number;
  /** Key of the object. */
  readonly key: string;
  /** `finished`: our record of a finished run. `summary`: the summary, which the published system writes too. */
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
  const [, folder, own, graph, execution, run, simulation, file] = match;
  if ((own !== undefined) !== (file === 'run') || graph === '_gossip') return null;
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

/** Returns the published folder of a run's objects, with '/' at the end. */
export function publishedFolder({ folder, key, kind }: StoredRun): string {
  const inside = key.slice(folder.length + 1, key.lastIndexOf('/') + 1);
  return `${folder}/${kind === 'finished' ? inside.slice('_gossip/'.length) : inside}`;
}

/**
 * Checks whether a key belongs to the layout that the manifest defines for finished runs. Blocks of another size, or
 * separate runs besides blocks, are duplicates of the same runs from an earlier manifest.
 */
export function isInLayout(manifest: Manifest | null, key: string): boolean {
  if (manifest === null) return true;
  const size = runsPerBlockOf(manifest);
  const block = blockOfKey(key);
  if (block === null) return size === null;
  const runs = manifest.executions.length * manifest.spec.repetitions;
  return size !== null && blockKey(blockOfPlace(block, block.first, size, runs)) === key;
}

/** Returns an object from a listing. Throws GossipError `failed` if it was removed in the meantime. */
export async function objectOf(storage: Storage, key: string): Promise<Uint8Array> {
  const bytes = await storage.get(key);
  if (bytes !== null) return bytes;
  throw new GossipError(
    'failed',
    `${storage.describe()}/${key} does not exist or was removed in the meantime; try again`,
  );
}
