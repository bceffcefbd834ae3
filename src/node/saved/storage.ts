/** Saves and restores the state of a node, so that it can outlive its process or isolate. */
import type * as z from 'zod';
import { GossipError, inputError } from '../../base/errors/index.ts';
import type { Log } from '../../base/log.ts';
import { quoted } from '../../base/text/index.ts';
import { formatState, parseSaved, type SavedMember } from '../../member/saved/format.ts';
import type { MemberStorage } from '../../member/saved/journal.ts';
import { createSaver, type NodeStorage, type Saver } from '../../member/saved/saver.ts';
import { namePlace } from '../../member/settings.ts';
import type { GossipNode } from '../node.ts';
import { createRow } from '../picker.ts';
import type { NodeSettings } from '../settings.ts';
import type { NodeWeights } from '../weights.ts';
import { SAVED_NODE, type SavedState, toSavedState } from './format.ts';

type SavedNode = z.output<typeof SAVED_NODE> & SavedMember;

interface Restored {
  /** The state to continue from, if its settings are the same. */
  readonly restored?: SavedState;
  /** Otherwise, the start value of a node with a period. */
  readonly value?: number;
}

/** The saved entries outlast any change of settings, so a node without a period saves them again. */
export interface OpenedStorage extends Restored, Omit<MemberStorage, 'readOwner'> {
  readonly text: string | null;
  toFields(state: SavedState): object;
}

/**
 * Loads the state in a storage.
 *
 * @throws GossipError `failed` if the storage fails, and `input` if it holds anything but this node's state
 */
export async function openNodeStorage(
  medium: NodeStorage,
  settings: NodeSettings,
  weights: NodeWeights,
): Promise<OpenedStorage> {
  const { name, stateFile, log } = settings;
  const owner = { name, settings: describeSettings(settings, weights) };
  const text = await load(medium);
  const saved = text === null ? undefined : parseSaved(text, SAVED_NODE, namePlace(settings), log);
  if (saved === null) throw createInvalidError(settings);
  const { restored, value } = saved ? restore(saved, settings, weights) : ({} as Restored);
  return {
    medium,
    text,
    restored,
    value,
    saved: saved && { entries: saved.entries, cluster: saved.cluster, sum: saved.sum },
    // The first save of a file shows whether it can be written.
    isCurrent: restored !== undefined && stateFile === undefined,
    toFields: (state) => ({ ...owner, ...toSavedState(state) }),
  };
}

/** It leaves the loaded text behind, which can be large. */
export function toMemberStorage(storage: OpenedStorage, node: GossipNode): MemberStorage {
  const { medium, saved, isCurrent, toFields } = storage;
  const readOwner = () => toFields({ node: node.snapshot(), problem: node.failure() });
  return { medium, saved, isCurrent, readOwner };
}

/** Returns the saver of a node under a runner, which replaces the text after any change. */
export function createRunSaver(storage: OpenedStorage, read: () => SavedState, log: Log): Saver {
  const { medium, saved = {}, toFields } = storage;
  /** What the medium holds, if that is known. */
  let stored = storage.text;

  async function write(): Promise<void> {
    const { text } = formatState(toFields(read()), saved);
    if (text === stored) return;
    stored = null;
    await medium.save(text);
    stored = text;
  }

  return createSaver(write, () => null, false, log);
}

async function load(storage: NodeStorage): Promise<string | null> {
  try {
    return (await storage.load()) ?? null;
  } catch (cause) {
    if (cause instanceof GossipError) throw cause;
    throw new GossipError('failed', `storage.load failed: ${cause}`, { cause });
  }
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

function restore(saved: SavedNode, settings: NodeSettings, weights: NodeWeights): Restored {
  const { name, period, nameOption, log } = settings;
  if (saved.name !== name)
    throw inputError(
      `${namePlace(settings)} holds the state of the node ${quoted(saved.name)}, not of ${name}: give each node its own storage, or keep the node's ${nameOption('name')}`,
    );
  const changed = Object.entries(describeSettings(settings, weights))
    .filter(([option, value]) => JSON.stringify(value) !== JSON.stringify(saved.settings[option]))
    .map(([option]) => option);
  if (changed.length === 0) return { restored: checkState(saved, settings, weights) };
  // An error would leave a redeployed node unusable. A runner notices the restart. Without one, the only way to raise
  // the value is to give another.
  const isRaised = changed.join() === 'value' && settings.value !== undefined;
  const keepsValue = period !== undefined && !isRaised;
  const kept = [keepsValue && 'value', saved.entries?.writes.length && 'entries'].filter(Boolean);
  const exception = kept.length > 0 ? `, but keeps its ${kept.join(' and ')}` : '';
  log(`the saved state belongs to other settings, so the node starts over${exception}`, {
    changed: changed.map((option) => nameOption(option)),
  });
  if (!keepsValue) return {};
  return { value: Math.min(saved.node.changes.at(-1)![1], settings.value ?? Infinity) };
}

function checkState(saved: SavedNode, settings: NodeSettings, weights: NodeWeights): SavedState {
  const { neighbors } = settings;
  const { node, problem } = saved;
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
  if (!fits) throw createInvalidError(settings);
  if (Object.values(node.learned ?? {}).some((numbers) => numbers.includes(null)))
    throw inputError(
      `the strategy ${weights.algorithm} kept Infinity or NaN, which an older release saved as null, so the state in ${namePlace(settings)} cannot be restored: replace each null in "learned" with "Infinity", "-Infinity" or "NaN", or delete the text to start over`,
    );
  return { node, problem } as SavedState;
}

function createInvalidError(settings: NodeSettings): GossipError {
  const fix =
    settings.stateFile === undefined
      ? 'load must return exactly the text that the storage received; to start over, delete that text'
      : 'give another path, or move the file away to start over';
  return inputError(`${namePlace(settings)} does not hold a node's state: ${fix}`);
}
