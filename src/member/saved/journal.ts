/** Saves a member: it appends the new writes, and replaces the whole text only once those outweigh it. */
import type { Log } from '../../base/log.ts';
import type { Payload } from '../settings.ts';
import type { Store } from '../store/store.ts';
import { formatState, formatWrites, type SavedEntries } from './format.ts';
import { createSaver, type NodeStorage, type Saver } from './saver.ts';

/** Appended lines may take as many characters as the state before them, and at least so many. */
const MIN_APPENDED = 64 * 1024;

export interface MemberStorage {
  readonly medium: NodeStorage;
  readonly entries?: SavedEntries;
  /** Whether the medium needs no save until something changes. */
  readonly isCurrent: boolean;
  /** Returns the fields that the member's owner keeps in the first line, with the payload among them. */
  readOwner(): object;
}

/** Only the store and the payload are worth a save, and not each turn. */
export function createJournal(
  { medium, isCurrent, readOwner }: MemberStorage,
  store: Store,
  payload: Payload | undefined,
  log: Log,
): Saver {
  /** What the medium has, and how many more characters it may get. Null if that is unknown, as after a failure. */
  let end: { readonly value?: number; position: number; room: number } | null = null;

  async function replace(): Promise<void> {
    const text = formatState(readOwner(), store.snapshot());
    const room = Math.max(text.length, MIN_APPENDED);
    const written = { value: payload?.value(), position: store.position(), room };
    await medium.save(text);
    end = written;
  }

  async function write(): Promise<void> {
    const before = end;
    end = null;
    if (medium.append === undefined || before === null || before.value !== payload?.value())
      return replace();
    const { writes, through } = store.read(before.position, before.room, () => true);
    const line = formatWrites(writes);
    if (through < store.position() || line.length > before.room) return replace();
    try {
      await medium.append(line);
    } catch {
      // The text may be gone, or end in a part of the line. If the medium is broken, this fails too.
      return replace();
    }
    end = { ...before, position: through, room: before.room - line.length };
  }

  return createSaver(write, () => `${payload?.value()} ${store.position()}`, isCurrent, log);
}
