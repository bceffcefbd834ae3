/** The visitor's puts and deletes, with their questions and their undo. */
import { Code, ConnectError } from '@connectrpc/connect';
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
  /** Whether that value had a TTL. */
  readonly hadTtl?: boolean;
  /** Present in an undo: when the entry that it restores ends, as `Date.now`, or null for never. */
  readonly restores?: { readonly endsAt: number | null };
}

/** A write that waits for the visitor's answer. */
export interface Question {
  readonly write: Write;
  /** The entry that it would replace. */
  readonly current?: Entry;
  readonly answer: (isConfirmed: boolean) => void;
}

/** What has become of a write. One that a node has not saved has both a problem and an undo. */
export interface Outcome {
  readonly write: Write;
  readonly problem?: string;
  /** The write that takes it back. */
  readonly undo?: Write;
}

export interface Writes {
  readonly isPending: boolean;
  readonly question: Question | null;
  /** The latest write, unless the visitor has declined it. */
  readonly latest: Outcome | null;
  /** Resolves to whether it was written. It first asks about a delete, and if the entry is not the one that was seen. */
  make(write: Write): Promise<boolean>;
}

/** Returns when an entry that has just been read ends, as `Date.now`, or null if it does not. */
export function findEnd(entry?: Entry): number | null {
  return entry?.ttl ? Date.now() + 1000 * Number.parseFloat(entry.ttl) : null;
}

/** @param selection what the visitor has selected. An error ends when that changes */
export function useWrites({ client, state: { name: node } }: Source, selection: string): Writes {
  const [isPending, setPending] = useState(false);
  const [question, setQuestion] = useState<Question | null>(null);
  const [latest, setLatest] = useState<Outcome | null>(null);
  useEffect(() => setLatest((last) => (last?.undo ? last : null)), [selection]);

  function ask(write: Write, current?: Entry): Promise<boolean> {
    return new Promise<boolean>((answer) => setQuestion({ write, current, answer })).finally(() =>
      setQuestion(null),
    );
  }

  /** Reads the entry that a write would replace, which may not have come to this node yet. */
  async function readLatest(key: string): Promise<Entry | undefined> {
    const { entry, ahead } = await client.getEntry({ node, key });
    return ahead.length === 0 ? entry : (await client.getEntry({ node: ahead[0], key })).entry;
  }

  /** Returns the entry that the write replaces, or null if the visitor declines. The entry can change during a question. */
  async function confirm(write: Write, isAsked = false): Promise<{ entry?: Entry } | null> {
    const entry = await readLatest(write.key);
    if (entry?.owner) throw new Error(`the key belongs to the member ${entry.owner}`);
    const hadTtl = Boolean(entry?.ttl);
    const isSeen = entry?.value === write.seen && hadTtl === Boolean(write.hadTtl);
    if (isSeen && (write.value !== undefined || write.restores || isAsked)) return { entry };
    if (!(await ask(write, entry))) return null;
    return confirm({ ...write, seen: entry?.value, hadTtl }, true);
  }

  async function send(write: Write): Promise<Outcome | null> {
    const { key, value } = write;
    const replaced = await confirm(write);
    if (replaced === null) return null;
    const restores = { endsAt: findEnd(replaced.entry) };
    const ttl = value === undefined ? undefined : toTtl((write.restores ?? restores).endsAt);
    const undo = {
      key,
      value: replaced.entry?.value,
      seen: value,
      hadTtl: ttl !== undefined,
      restores,
    };
    try {
      if (value === undefined) await client.deleteEntry({ node, key });
      else await client.putEntry({ node, key, value, ttl });
      return { write, undo };
    } catch (error) {
      if (ConnectError.from(error).code !== Code.DataLoss) throw error;
      return { write, undo, problem: errorText(error) };
    }
  }

  return {
    isPending,
    question,
    latest,
    async make(write) {
      if (isPending) return false;
      setPending(true);
      const outcome = await send(write).catch(
        (error): Outcome => ({
          write,
          problem: errorText(error),
          // An undo that has failed can be tried again.
          undo: write.restores && write,
        }),
      );
      setPending(false);
      if (outcome !== null) setLatest(outcome);
      return outcome !== null && outcome.problem === undefined;
    },
  };
}

function toTtl(endsAt: number | null): string | undefined {
  if (endsAt === null) return undefined;
  const left = Math.round(endsAt - Date.now());
  if (left >= 1) return `${left}ms`;
  throw new Error('the TTL of the entry has run out');
}
