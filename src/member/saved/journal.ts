/** Saves a member: it appends the changes, and replaces the whole text only once those outweigh it. */
import type { Write } from '../../base/gen/gossip/v1/note_pb.ts';
import { CallError } from '../../server/call-error.ts';
import type { Identity } from '../identity.ts';
import type { MemberSettings, Payload } from '../settings.ts';
import { createSpans } from '../store/spans.ts';
import type { Store } from '../store/store.ts';
import { toSent } from '../store/write.ts';
import { toSavedGap, toSavedWrite } from './entries.ts';
import { formatChanges, formatState, type Line, type SavedMember } from './format.ts';
import { createSaver, isDiskFull, type Medium, type Saver } from './saver.ts';

/** Appended lines may take about as many characters as the state before them, and at least so many. */
const MIN_APPENDED = 64 * 1024;

export interface MemberStorage {
  readonly medium: Medium;
  /** Absent if the medium is empty. */
  readonly saved?: SavedMember;
  /** Whether the medium needs no save until something changes. */
  readonly isCurrent: boolean;
  /** Returns the fields that the member's owner keeps, with the payload among them. */
  readOwner(): object;
}

export interface Journal extends Saver {
  /** Returns the position up to which the entries would outlast a crash. */
  savedPosition(): number;
  /** Saves first if a write might not be saved. The promise rejects with `unavailable`. */
  waitToWrite(): Promise<void> | undefined;
}

interface JournalParts {
  readonly store: Store;
  readonly identity: Identity;
  readonly payload?: Payload;
}

/** What a medium holds. */
interface End {
  readonly sum: string;
  readonly position: number;
  readonly floor: number;
  /** When its last line was made, as a time of `performance.now()`. */
  readonly time: number;
  /** Stands for the fields beside the entries. */
  readonly fields: string;
}

/** Only the store, the cluster and the payload are worth a save, and not each turn. */
export function createJournal(
  { medium, saved, isCurrent, readOwner }: MemberStorage,
  { store, identity, payload }: JournalParts,
  { isStateFileDefault, log }: MemberSettings,
): Journal {
  /** Null if no line may be appended. */
  let end = saved?.sum ? describeEnd(saved.sum, '') : null;
  /** The gaps that no line has yet. */
  let gaps = createSpans();
  let gapCount = 0;
  /** How many characters may be appended before the text is replaced. The first save replaces it. */
  let room = 0;
  let savedPosition = store.position();
  /** Nobody has asked for the default file, so it is created only for an entry. */
  let isDeferred = isStateFileDefault === true && saved === undefined;

  const describeFields = () => `${payload?.value()} ${identity.revision()}`;

  function describeEnd(sum: string, fields: string): End {
    return {
      sum,
      position: store.position(),
      floor: store.floor(),
      time: performance.now(),
      fields,
    };
  }

  async function commit(line: Line, send: (text: string) => unknown): Promise<void> {
    const next = describeEnd(line.sum, describeFields());
    const before = { end, gaps };
    end = null;
    gaps = createSpans();
    try {
      await send(line.text);
    } catch (error) {
      if (medium.cutsBack) end = before.end;
      before.gaps.list().forEach(gaps.add);
      throw error;
    }
    end = next;
    savedPosition = next.position;
    isDeferred = false;
  }

  async function replace(): Promise<void> {
    const line = formatState(readOwner(), {
      cluster: identity.snapshot(),
      entries: store.snapshot(),
    });
    await commit(line, (text) => medium.save(text));
    room = Math.max(line.text.length, MIN_APPENDED);
  }

  const listWrites = ({ position }: End) => store.read(position, Infinity, toSent).writes;

  async function append(after: End, writes: Write[]): Promise<void> {
    const changed =
      after.fields === describeFields() ? {} : { ...readOwner(), cluster: identity.snapshot() };
    const added = gaps.list();
    const changes = {
      writes: writes.map(toSavedWrite),
      gaps: added.length > 0 ? added.map(toSavedGap) : undefined,
      floor: store.floor() > after.floor ? store.floor() : undefined,
      ranMs: Math.floor(performance.now() - after.time),
    };
    const line = formatChanges(changed, changes, after.sum);
    await commit(line, (text) => medium.append!(text));
    room -= line.text.length;
  }

  async function write(): Promise<void> {
    if (end === null || medium.append === undefined) return replace();
    const writes = listWrites(end);
    const size = writes.reduce((sum, { value = '' }) => sum + value.length, 0);
    if (size < room)
      return append(end, writes).catch((error) =>
        isDiskFull(error) ? Promise.reject(error) : replace(),
      );
    try {
      await replace();
    } catch (error) {
      if (!isDiskFull(error)) throw error;
      // The disk may have room for the line, if not for a second copy.
      room = 2 * Math.max(size, MIN_APPENDED);
      await append(end, listWrites(end));
    }
  }

  const describeRevision = () => `${store.position()} ${gapCount} ${describeFields()}`;
  const saver = createSaver(write, describeRevision, isCurrent, log);
  const isNeeded = () => !isDeferred || store.hasEntries();

  async function saveFirst(): Promise<void> {
    if (!(await saver.save())) throw new CallError(saver.findProblem()!, 'Unavailable');
  }

  store.onGap((gap) => {
    gaps.add(gap);
    gapCount++;
  });
  return {
    save: () => (isNeeded() ? saver.save() : Promise.resolve(true)),
    findProblem: () => (isNeeded() ? saver.findProblem() : null),
    savedPosition: () => (store.hasEntries(savedPosition) ? savedPosition : store.position()),
    waitToWrite: () => (isDeferred || saver.findProblem() !== null ? saveFirst() : undefined),
  };
}
