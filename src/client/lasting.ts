/// <reference lib="esnext.disposable" preserve="true" />
/** The methods that go on by themselves. They are the same for a client and an embedded node. */
import { GossipError, inputError } from '../base/errors/index.ts';
import { quoted } from '../base/text/index.ts';
import type { MemberChange } from '../member/membership/member-list.ts';
import { checkFields, checkPut, type Put } from '../member/store/requests.ts';
import { forProgram } from '../server/call-error.ts';
import { follow, type Subject } from './follow.ts';
import { type OwnEntry, register } from './register.ts';

/** An entry with what may end it. */
export interface EntryInfo {
  readonly key: string;
  readonly value: string;
  /** The time that it has left, such as `29.873s`. Empty if it does not expire. */
  readonly ttl: string;
  /** The member to which it is bound. Empty unless it is ephemeral. */
  readonly owner: string;
}

export interface EntryChange {
  readonly key: string;
  /** Undefined if the entry is gone. */
  readonly value: string | undefined;
}

/** A copy of some entries that follows their changes. It is in no particular order. */
export interface Mirror extends ReadonlyMap<string, string>, AsyncDisposable {
  /** Stops following. The entries stay readable. */
  close(): Promise<void>;
}

export interface Registration extends AsyncDisposable {
  /** Stops renewing the entry, and deletes it. If that fails, the entry expires, so it does not reject. */
  close(): Promise<void>;
}

interface WatchOptions {
  /** Ends the watch, without an error. */
  readonly signal?: AbortSignal;
}

/** They fail if they cannot begin. After that, they outlast every outage, and end when the client or the node closes. */
export interface LastingMethods {
  /** Yields the entries whose keys have a prefix, and then each change. A slow reader gets only the latest of each key. */
  readonly watch: (prefix?: string, options?: WatchOptions) => AsyncIterable<EntryChange>;
  /** Yields the current members, and then each change. A slow reader gets only the latest of each member. */
  readonly watchMembers: (options?: WatchOptions) => AsyncIterable<MemberChange>;
  /** Resolves to a copy of the entries whose keys have a prefix, once it has them all. In an outage, it keeps them. */
  readonly mirror: (prefix?: string) => Promise<Mirror>;
  /** Puts an entry, and renews it after each third of its TTL. If the program ends without closing it, it expires. */
  readonly register: (
    key: string,
    value: string,
    options: { readonly ttl: string },
  ) => Promise<Registration>;
}

/** Methods throw GossipErrors. */
export interface Backend {
  watch(prefix: string, signal: AbortSignal): AsyncIterable<EntryChange | 'synced'>;
  watchMembers(signal: AbortSignal): AsyncIterable<MemberChange | 'synced'>;
  /** These two are the writes of an `OwnEntry`. */
  put(put: Put, silenceMs: number): Promise<unknown>;
  delete(key: string, silenceMs: number): Promise<unknown>;
  readonly closed: AbortSignal;
  onError(error: Error): void;
}

export function createLastingMethods(backend: Backend): LastingMethods {
  const { closed } = backend;
  const report = (task: string) => (cause: Error) =>
    backend.onError(new GossipError('failed', `${task}: ${cause.message}`, { cause }));

  function followUntil<Item>(subject: Subject<Item>, left?: AbortSignal) {
    const signal = left ? AbortSignal.any([closed, left]) : closed;
    return follow(subject, signal, report('a watch is interrupted, and keeps trying'));
  }

  function followEntries(prefix: string, left?: AbortSignal) {
    checkPrefix(prefix);
    const subject: Subject<EntryChange> = {
      open: (signal) => backend.watch(prefix, signal),
      keyOf: ({ key }) => key,
      describe: ({ value }) => value,
      toRemoval: ({ key }) => ({ key, value: undefined }),
    };
    return followUntil(subject, left);
  }

  const members: Subject<MemberChange> = {
    open: backend.watchMembers,
    keyOf: ({ name }) => name,
    // Each node has its own `sinceMs`.
    describe: ({ address, zone, tags, status, removed }) =>
      removed ? undefined : JSON.stringify([address, zone, tags, status]),
    toRemoval: (member) => ({ ...member, removed: true }),
  };

  async function mirror(prefix = ''): Promise<Mirror> {
    const copy = new Map<string, string>();
    const stop = new AbortController();
    const synced = Promise.withResolvers<void>();
    async function keepUp(): Promise<void> {
      for await (const change of followEntries(prefix, stop.signal)) {
        if (change === 'synced') synced.resolve();
        else if (change.value === undefined) copy.delete(change.key);
        else copy.set(change.key, change.value);
      }
      throw new GossipError(
        'failed',
        'the client or node was closed before the mirror was complete',
      );
    }
    const keeping = keepUp().catch(synced.reject);
    await synced.promise;
    return addClose(copy, () => {
      stop.abort();
      return keeping;
    });
  }

  return {
    mirror,
    watch: (prefix = '', options) => dropSynced(followEntries(prefix, readSignal(options))),
    watchMembers: (options) => dropSynced(followUntil(members, readSignal(options))),
    async register(key, value, options) {
      forProgram(() => checkFields('options', options, ['ttl']));
      const put = { key, value, ttl: options.ttl };
      const ttlMs = forProgram(() => checkPut(put, ''));
      if (ttlMs === 0) throw inputError('ttl is missing: give one, as in { ttl: "10s" }');
      const entry: OwnEntry = {
        ttlMs,
        put: (silenceMs) => backend.put(put, silenceMs),
        delete: (silenceMs) => backend.delete(key, silenceMs),
      };
      return addClose(
        {},
        await register(entry, closed, report(`the entry ${quoted(key)} may be left to expire`)),
      );
    },
  };
}

export function checkPrefix(prefix: unknown): void {
  if (typeof prefix !== 'string' || !prefix.isWellFormed())
    throw inputError('the prefix is no valid string: give a text, such as "flags/"');
}

function readSignal(options?: WatchOptions): AbortSignal | undefined {
  if (options instanceof AbortSignal) throw inputError('options is a signal: write { signal }');
  return options?.signal;
}

async function* dropSynced<Item>(items: AsyncIterable<Item | 'synced'>): AsyncGenerator<Item> {
  for await (const item of items) if (item !== 'synced') yield item;
}

/** The added methods act only once, and do not show when the object is printed or compared. */
function addClose<Target extends object>(target: Target, end: () => Promise<void>) {
  let ending: Promise<void> | undefined;
  const close = { value: () => (ending ??= end()) };
  return Object.defineProperties(target, { close, [Symbol.asyncDispose]: close }) as Target &
    Registration;
}
