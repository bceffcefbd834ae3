/** Saves and restores the state of a node, so that it can outlive its process or isolate. */
import pLimit from 'p-limit';
import * as z from 'zod';
import { GossipError, inputError } from '../base/errors/index.ts';
import { mapValues, toRecord } from '../base/schema/record.ts';
import { quoted } from '../base/text/index.ts';
import type { NodeSnapshot } from './node.ts';
import { createRow } from './picker.ts';
import type { NodeSettings } from './settings.ts';
import type { NodeWeights } from './weights.ts';

/** Version 2 adds `entries`. */
const VERSION = 2;
const count = z.int().min(0);
const ordinal = z.int().min(1);
/** JSON has only finite numbers, so the others are saved as text. Older releases saved them as null. */
const learnedNumber = z.union([
  z.number(),
  z.enum(['Infinity', '-Infinity', 'NaN']).transform(Number),
  z.null(),
]);

/** Each write is its key, value, stamp, origin and seq, and each head its origin and seq, as in note.proto. */
const SAVED_ENTRIES = z.object({
  writes: z.array(z.tuple([z.string(), z.string().nullable(), count, count, count])),
  heads: z.array(z.tuple([count, count])),
});

/** The entries of a node, as it saves them. */
export type SavedEntries = z.output<typeof SAVED_ENTRIES>;

/** The saved form, as JSON. Every later release must read it: see testing/data/saved-nodes. */
const SAVED = z.object({
  version: z.literal([1, VERSION]),
  name: z.string(),
  settings: z.record(z.string(), z.unknown()),
  node: z.object({
    seed: count,
    simulation: z.object({
      repetitions: ordinal,
      seed: count.optional(),
      graphHash: z.hash('sha256').optional(),
      index: count,
      runnerId: z.string().optional(),
      skippedRuns: count.optional(),
      isUniform: z.boolean().optional(),
      value: z.int32().optional(),
    }),
    execution: ordinal,
    repetition: ordinal,
    round: count,
    participations: count,
    changes: z.array(z.tuple([count, z.int32()])).min(1),
    weights: z.array(z.number().min(0)).nullable(),
    learned: z.record(z.string(), z.array(learnedNumber)).optional(),
  }),
  problem: z.string(),
  entries: SAVED_ENTRIES.optional(),
});

/** What a node saves. */
export interface SavedState {
  readonly node: NodeSnapshot;
  /** The latest failed exchange, without which a runner could accept a flawed run. */
  readonly problem: string;
  readonly entries?: SavedEntries;
}

/** The storage of one node. */
export interface OpenedStorage {
  /** The state to continue from, if any. */
  readonly restored?: SavedState;
  /** The saved entries. They outlast any change of settings, so a node without a period saves them again. */
  readonly entries?: SavedEntries;
  /**
   * Saves the state, unless it has not changed. While the storage is busy, only the latest state waits, so a slow one
   * cannot fill the heap. Logs a failure, and then resolves to false.
   *
   * @param read returns the state when its turn has come
   * @param revision differs between all states that are worth a save. With null, their texts are compared
   */
  save(read: () => SavedState, revision: string | null): Promise<boolean>;
}

/**
 * Loads the state in the storage of the settings. Returns null if they have no storage.
 *
 * @throws GossipError `failed` if the storage fails, and `input` if it holds anything but this node's state
 */
export async function openNodeStorage(
  settings: NodeSettings,
  weights: NodeWeights,
): Promise<OpenedStorage | null> {
  const { name, storage, log } = settings;
  if (storage === undefined) return null;
  const header = { version: VERSION, name, settings: describeSettings(settings, weights) };
  const inOrder = pLimit(1);
  let stored: string | null;
  try {
    stored = (await storage.load()) ?? null;
  } catch (cause) {
    throw new GossipError('failed', `storage.load failed: ${cause}`, { cause });
  }

  const write = async (text: string): Promise<boolean> => {
    try {
      if (text !== stored) await storage.save(text);
      stored = text;
      return true;
    } catch (error) {
      // It is now unknown what the storage holds.
      stored = null;
      log('storage.save failed', { problem: `${error}` });
      return false;
    }
  };

  let waiting: Promise<boolean> | null = null;
  /** The latest save, until it fails. */
  let latest: { readonly revision: string | null; readonly done: Promise<boolean> } | null = null;

  async function writeLatest(read: () => SavedState): Promise<boolean> {
    waiting = null;
    const hasSucceeded = await write(JSON.stringify({ ...header, ...toSaved(read()) }));
    if (!hasSucceeded && waiting === null) latest = null;
    return hasSucceeded;
  }

  const saved = stored === null ? undefined : parseSaved(stored);
  return {
    restored: saved && readState(saved, settings, weights),
    entries: saved?.entries,
    save(read, revision) {
      if (revision !== null && revision === latest?.revision) return latest.done;
      waiting ??= inOrder(writeLatest, read);
      latest = { revision, done: waiting };
      return waiting;
    },
  };
}

function toSaved({ node, problem, entries }: SavedState): object {
  const learned =
    node.learned &&
    mapValues(node.learned, (numbers) =>
      numbers.map((number) => (Number.isFinite(number) ? number : `${number}`)),
    );
  return { node: { ...node, learned }, problem, entries };
}

/** Returns the options for which a state is valid. Addresses and tokens may change, and are not saved. */
function describeSettings(settings: NodeSettings, weights: NodeWeights): Record<string, unknown> {
  const { algorithm, value, seed, graphHash, index, numbers, repetitions } = settings;
  const sortKeys = (record: object = {}): object =>
    Object.fromEntries(Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1)));
  return {
    neighbors: settings.neighbors.map(({ name }) => name),
    algorithm,
    parameters: sortKeys(settings.parameters),
    measures: sortKeys(settings.measures),
    value,
    seed,
    graphHash,
    index,
    numbers,
    repetitions,
    strategyDirectory: weights.codeHash ?? undefined,
    // A strategy object has no file to hash, so its weights stand for its code, or else the size of what it learns.
    strategies: settings.strategies && [
      ...(weights.weigh(0, false) ?? listLearned(weights, settings.neighbors.length)),
    ],
  };
}

/** Returns the name and the length of each array that a node's strategy learns. */
function listLearned(
  { createLearner }: NodeWeights,
  degree: number,
): [name: string, length: number][] {
  const state = createLearner?.(0, createRow(degree)).state ?? {};
  return Object.entries(state).map(([name, { length }]) => [name, length]);
}

function readState(
  saved: z.output<typeof SAVED>,
  settings: NodeSettings,
  weights: NodeWeights,
): SavedState | undefined {
  const { name, neighbors, nameOption, log } = settings;
  if (saved.name !== name)
    throw inputError(
      `storage holds the state of the node ${quoted(saved.name)}, not of ${name}: give each node its own storage`,
    );
  const changed = Object.entries(describeSettings(settings, weights))
    .filter(([option, value]) => JSON.stringify(value) !== JSON.stringify(saved.settings[option]))
    .map(([option]) => nameOption(option));
  if (changed.length > 0) {
    // An error would leave a redeployed node unusable. Its runner notices the restart.
    const kept = saved.entries?.writes.length ? ', but keeps its entries' : '';
    log(`the saved state belongs to other settings, so the node starts over${kept}`, { changed });
    return undefined;
  }
  const { node } = saved;
  // A node whose neighbors have changed saves nothing about them.
  const isUnlearned = saved.entries !== undefined && node.learned === undefined;
  const fits =
    node.execution <= weights.executions.length &&
    (node.weights ?? neighbors).length === neighbors.length &&
    (isUnlearned ||
      listLearned(weights, neighbors.length).every(
        ([array, length]) => node.learned?.[array]?.length === length,
      )) &&
    node.changes.every(([participations]) => participations <= node.participations);
  if (!fits) throw inputError(INVALID);
  if (Object.values(node.learned ?? {}).some((numbers) => numbers.includes(null)))
    throw inputError(
      `the strategy ${weights.algorithm} kept Infinity or NaN, which an older release saved as null, so the state in storage cannot be restored: replace each null in "learned" with "Infinity", "-Infinity" or "NaN", or delete the text to start over`,
    );
  return saved as SavedState;
}

const INVALID =
  "storage does not hold a node's state: load must return exactly the text that save received; to start over, delete that text";

function parseSaved(text: string): z.output<typeof SAVED> {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (cause) {
    throw inputError(INVALID, { cause });
  }
  const { version } = toRecord(json);
  if (typeof version === 'number' && version > VERSION)
    throw inputError(
      `storage holds a state of version ${version}, but this release reads only versions up to ${VERSION}: update Gossip`,
    );
  const { data, error } = SAVED.safeParse(json);
  if (error) throw inputError(INVALID, { cause: error });
  return data;
}
