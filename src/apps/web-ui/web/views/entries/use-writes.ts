/** The visitor's puts and deletes, with their questions and their undo. */
import { useEffect, useState } from 'preact/hooks';
import type { Entry } from '../../../../../base/gen/gossip/v1/entries_pb.ts';
import { errorText } from '../../calls/use-request.ts';
import type { Source } from './source.ts';

/** What to write under a key. */
export interface Write {
  readonly key: string;
  /** Absent for a delete. */
  readonly value?: string;
  /** The value that the visitor has seen; absent if there was none. */
  readonly seen?: string;
  /** When the entry that was seen ends, as `Date.now`; null for never. A save over an entry keeps that one's end. */
  readonly endsAt?: number | null;
  readonly isUndo?: boolean;
}

/** A write that waits for the visitor's answer. */
export interface Question {
  readonly write: Write;
  /** The value that it would replace. */
  readonly current?: string;
  readonly answer: (isConfirmed: boolean) => void;
}

export interface Writes {
  readonly isPending: boolean;
  readonly question: Question | null;
  /** The latest write that has succeeded, and the one that takes it back. */
  readonly done: { readonly write: Write; readonly undo: Write } | null;
  readonly problem: string;
  /** Resolves to whether it was written. It first asks about a delete, and if the value is not the one that was seen. */
  make(write: Write): Promise<boolean>;
}

/** Returns when an entry that has just been read ends, as `Date.now`, or null if it does not. */
export function findEnd(entry?: Entry): number | null {
  return entry?.ttl ? Date.now() + 1000 * Number.parseFloat(entry.ttl) : null;
}

/** @param selected the selected key. An error is about that key, and ends with its selection */
export function useWrites(
  { client, state: { name: node } }: Source,
  selected: string | null,
): Writes {
  const [isPending, setPending] = useState(false);
  const [question, setQuestion] = useState<Question | null>(null);
  const [done, setDone] = useState<Writes['done']>(null);
  const [problem, setProblem] = useState('');
  useEffect(() => setProblem(''), [node, selected]);

  function ask(write: Write, current?: string): Promise<boolean> {
    return new Promise<boolean>((answer) => setQuestion({ write, current, answer })).finally(() =>
      setQuestion(null),
    );
  }

  /** Returns the entry that the write replaces, or null if the visitor declines. The value can change during a question. */
  async function confirm(write: Write, isAsked = false): Promise<{ entry?: Entry } | null> {
    const { entry } = await client.getEntry({ node, key: write.key });
    if (entry?.owner) throw new Error(`the key belongs to the member ${entry.owner}`);
    const isSafe = write.value !== undefined || write.isUndo || isAsked;
    if (isSafe && entry?.value === write.seen) return { entry };
    if (!(await ask(write, entry?.value))) return null;
    return confirm({ ...write, seen: entry?.value }, true);
  }

  async function send(write: Write): Promise<boolean> {
    const { key, value } = write;
    const replaced = await confirm(write);
    if (replaced === null) return false;
    const undo = {
      key,
      value: replaced.entry?.value,
      seen: value,
      endsAt: findEnd(replaced.entry),
      isUndo: true,
    };
    const keepsEnd = replaced.entry !== undefined && !write.isUndo;
    const endsAt = keepsEnd ? undo.endsAt : (write.endsAt ?? null);
    if (value === undefined) await client.deleteEntry({ node, key });
    else await client.putEntry({ node, key, value, ttl: toTtl(endsAt) });
    setDone({ write, undo });
    return true;
  }

  return {
    isPending,
    question,
    done,
    problem,
    async make(write) {
      if (isPending) return false;
      setPending(true);
      setProblem('');
      try {
        return await send(write);
      } catch (error) {
        setProblem(errorText(error));
        return false;
      } finally {
        setPending(false);
      }
    },
  };
}

function toTtl(endsAt: number | null): string | undefined {
  if (endsAt === null) return undefined;
  const left = Math.round(endsAt - Date.now());
  if (left >= 1) return `${left}ms`;
  throw new Error(
    'the TTL of this entry has run out: add it as a new entry, which does not expire',
  );
}
