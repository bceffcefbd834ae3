/**
 * For tests: what each start of a node may show, given all writes so far. Each value is written once, and begins with the
 * index of its put, so `onEntry` tells which put a node shows.
 */
import { readFileSync } from 'node:fs';
import * as z from 'zod';
import { formatState, parseSaved } from './saved/format.ts';

const OLD_STATE = JSON.parse(readFileSync('testing/data/saved-nodes/version-2.json', 'utf8'));

/** A put or a delete. */
export interface Change {
  readonly key: string;
  /** Infinity until it is known. */
  stamp: number;
  /** The true time from which it leaves its key without a value. */
  readonly endsAt: number;
  readonly isEphemeral?: boolean;
  readonly writer?: Start;
  /** Whether a node has loaded it with a TTL. That node hides it by its clock, but yields to a peer whose copy came late. */
  wasLoaded?: boolean;
  /** Whether a clock that has jumped ahead during a restart may hide it. */
  isDoubted?: boolean;
  /** Whether it was cut out of a saved state, which may have been the only one to have it. */
  isCutOut?: boolean;
}

interface Knowledge {
  /** The puts that it must never show again. */
  readonly gone: Set<Change>;
  /** The highest stamp that it has held for each key. */
  readonly stamps: Map<string, number>;
}

export interface Backup extends Knowledge {
  readonly text?: string;
  readonly skew: number;
}

export interface Start extends Knowledge {
  readonly name: string;
  readonly shown: Map<string, Change>;
  saved: Backup;
  isOver?: boolean;
}

export const below = (count: number) => Math.floor(Math.random() * count);
export const oneOf = <Item>(items: readonly Item[]) => items[below(items.length)];
export const NO_BACKUP: Backup = { gone: new Set(), stamps: new Map(), skew: 0 };
const copy = ({ gone, stamps }: Knowledge) => ({ gone: new Set(gone), stamps: new Map(stamps) });

/** @param forgets whether nodes forget tombstones within the history. If not, the highest stamp must win everywhere */
export function createModel(now: () => number, forgets: boolean) {
  const changes: Change[] = [];
  const problems: string[] = [];
  /** The keys whose value was changed in a saved state. Nodes must agree on them, but nothing more. */
  const damaged = new Set<string>();

  const describe = (put: Change) => `${put.key}=${changes.indexOf(put)}`;
  const identify = (value: string) => changes[Number.parseInt(value, 10)];
  const listWinners = (put: Change) =>
    changes.filter(({ key, stamp }) => key === put.key && stamp >= put.stamp);
  const mayBeLost = (put: Change) =>
    listWinners(put).some(
      ({ endsAt, isEphemeral, writer, isDoubted, isCutOut }) =>
        endsAt <= now() || (isEphemeral && writer!.isOver) || isDoubted || isCutOut,
    );
  const mayBeHidden = (put: Change) =>
    mayBeLost(put) || listWinners(put).some(({ isEphemeral }) => isEphemeral);

  function report(key: string, problem: string): void {
    if (!damaged.has(key)) problems.push(problem);
  }

  function raise({ stamps }: Knowledge, key: string, stamp: number): void {
    if (stamp < Infinity && stamp > (stamps.get(key) ?? 0)) stamps.set(key, stamp);
  }

  function begin(name: string, backup: Backup, skew: number): Start {
    if (backup.text !== undefined && skew > backup.skew)
      for (const change of changes) change.isDoubted ||= change.endsAt < Infinity;
    for (const [, index] of backup.text?.matchAll(/"(\d+)[ ?]*",\d+,\d+,\d+,\{"ttlMs"/g) ?? [])
      changes[Number(index)].wasLoaded = true;
    return { ...copy(backup), name, saved: backup, shown: new Map() };
  }

  function show(start: Start, key: string, value?: string): void {
    const { name, shown, gone, stamps } = start;
    const before = shown.get(key);
    const mayReturn =
      before?.isEphemeral || before?.isDoubted || (before?.wasLoaded && before.endsAt <= now() + 1);
    if (before !== undefined && (value !== undefined || !mayReturn)) gone.add(before);
    if (value === undefined) {
      if (before && !mayBeHidden(before)) report(key, `${name} lost ${describe(before)}`);
      shown.delete(key);
      return;
    }
    const put = identify(value);
    if (gone.has(put)) report(key, `${name} brought ${describe(put)} back`);
    if (put.stamp < ((forgets ? before?.stamp : stamps.get(key)) ?? 0))
      report(key, `${name} went back to ${describe(put)}`);
    raise(start, key, put.stamp);
    shown.set(key, put);
  }

  /** @param added the part of the text that is new */
  function save(start: Start, skew: number, text: string, added = text): void {
    for (const [, key, stamp] of added.matchAll(/\["(k\d+)",null,(\d+)/g))
      raise(start, key, Number(stamp));
    start.saved = { text, skew, ...copy(start) };
  }

  /** Notes the stamp of a write. */
  function settle(change: Change, stamp: number, seen = 0): void {
    const { key, writer } = change;
    change.stamp = stamp;
    if (stamp <= seen) report(key, `${writer!.name} wrote below what it had seen of ${key}`);
    raise(writer!, key, stamp);
  }

  /** Returns a function that draws states of version 2, which have some of the same writes. */
  function drawOldStates(): (name: string) => Backup {
    const writes = Array.from({ length: 12 }, (_, index) => {
      const key = `k${below(4)}`;
      const value = below(3) > 0 ? `${index}` : null;
      changes.push({ key, stamp: index + 1, endsAt: value === null ? 0 : Infinity });
      return [key, value, index + 1, 1 + (index >> 1), 1 + (index % 2)] as const;
    });
    return (name) => {
      const known = writes.slice(0, 1 + below(writes.length));
      const held = [...new Map(known.map((write) => [write[0], write])).values()];
      const text = JSON.stringify({ ...OLD_STATE, name, entries: { writes: held, heads: [] } });
      const gone = new Set(known.flatMap((write, i) => (held.includes(write) ? [] : changes[i])));
      return { text, gone, skew: 0, stamps: new Map(held.map(([key, , stamp]) => [key, stamp])) };
    };
  }

  /** Removes or changes a value, in a way that no checksum shows. */
  function edit(backup: Backup): Backup {
    const saved = backup.text && parseSaved(backup.text, z.looseObject({}), 'storage', () => {});
    if (!saved) return backup;
    const { version, sum, entries, cluster, writes: _, gaps, floor, ranMs, ...owner } = saved;
    const writes = [...new Map(entries.writes.map((write) => [write[0], write])).values()];
    const write = oneOf(writes.filter(([key, value]) => key[0] === 'k' && value !== null));
    // Only its key keeps the older values of version 2 out.
    if (write === undefined || write[5]?.pinned) return backup;
    const knowledge = copy(backup);
    if (below(2)) {
      writes.splice(writes.indexOf(write), 1);
      identify(write[1]).isCutOut = true;
      knowledge.stamps.delete(write[0]);
    } else {
      write[1] += '?';
      damaged.add(write[0]);
    }
    const { text } = formatState(owner, { cluster, entries: { ...entries, writes } });
    return { ...backup, ...knowledge, text };
  }

  /** Returns whether a start shows a put or a winner over it, or else may show nothing. */
  const keeps = ({ shown }: Start, put: Change, mayLack = mayBeLost) =>
    damaged.has(put.key) || mayLack(put) || shown.get(put.key)?.stamp >= put.stamp;

  return {
    changes,
    problems,
    describe,
    identify,
    report,
    begin,
    show,
    save,
    settle,
    drawOldStates,
    edit,
    keeps,
    mayBeHidden,
    isDamaged: (key: string) => damaged.has(key),
  };
}
