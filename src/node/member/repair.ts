/**
 * Both sides of a call between nodes that have a period.
 *
 * A call opens with the integer, a hash of the entries, and perhaps news. If the caller compares and the hashes differ,
 * it goes on to repair: it pushes pages of its log and pulls pages of the callee's, each from where the last call got
 * to, and without what the receiver's heads cover. Only the caller remembers how far that is, and only from replies,
 * which cannot be replayed.
 */
import type { Head, Write } from '../../base/gen/gossip/v1/note_pb.ts';
import { quoted } from '../../base/text/index.ts';
import {
  adviseOnToken,
  type PeerReply,
  type PeerTransport,
  type PlainMessage,
  refuse,
  type SealedMessage,
} from '../../transport/transport.ts';
import { deliver } from '../controller/exchanges.ts';
import type { NodeSettings } from '../settings.ts';
import type { Link } from './peer.ts';
import type { Slot, Store } from './store/store.ts';
import { createAliases } from './wire/aliases.ts';
import type { NoteInit, Opened, Seal, Sender } from './wire/seal.ts';

/** The pages of a call grow from the first size to the second, so that a slow link gets one through in time. */
export const FIRST_PAGE_BYTES = 64 * 1024;
const MAX_PAGE_BYTES = 256 * 1024;

/** What calls need of their node. */
export interface SyncHooks {
  isLeaving(): boolean;
  isReady(): boolean;
  /** Returns `Note.contact`. */
  contact(): string | undefined;
  /** Applies the integer of a request, and returns the node's own afterward. */
  meet(message: PlainMessage): number;
  /** Is called after the writes of a request are merged. Returns `Note.callsBack`. */
  onRequest(request: Opened): boolean;
  /** @param hasCaughtUp whether this node now has all that the sender had */
  onReply(reply: Opened, hasCaughtUp: boolean): void;
  /** Is called if a node that is up has another token. */
  onRefusal(): void;
}

/** Makes and answers calls. */
export interface Sync {
  /**
   * Calls a node, and resolves to its first reply. It never rejects.
   *
   * @param value this node's integer. Without it, the call concerns only the entries
   * @param news the writes to pass on. Without them, the call repairs what differs
   */
  call(
    link: Link,
    value: number | undefined,
    signal: AbortSignal,
    news?: Write[],
  ): Promise<PeerReply<Opened>>;
  /** Returns the reply to a request, or null if it is no valid note under one of the tokens. */
  answer(message: unknown): SealedMessage | null;
}

/** Connects a store to a transport. */
export function createSync(
  store: Store,
  seal: Seal,
  transport: PeerTransport,
  hooks: SyncHooks,
  { neighbors, nameOption }: NodeSettings,
): Sync {
  /** The call that is pulling more than a page. Other calls would fetch the same writes. */
  let catchingUp: Link | null = null;
  const aliases = createAliases(neighbors);

  /** Returns what each note to a node says while this one is stopping. */
  function describeLeave(receiver: string): NoteInit {
    if (!hooks.isLeaving()) return {};
    return { leaving: true, callsBack: neighbors.some(({ name }) => name === receiver) };
  }

  async function send(
    link: Link,
    fields: NoteInit,
    signal: AbortSignal,
  ): Promise<PeerReply<Opened>> {
    const to = link.isSeed || aliases.has(link.name) ? '' : link.name;
    const request = seal.seal({ ...fields, to, hash: store.hash(), ...describeLeave(link.name) });
    const sent = await deliver(transport, link.name, request, signal, link.address ?? undefined);
    if (sent.kind === 'unreachable' && sent.isRefused) hooks.onRefusal();
    if (sent.kind !== 'reply') return sent;
    const opened = signal.aborted ? null : seal.open(sent.message, request);
    if (opened === null) {
      hooks.onRefusal();
      return {
        kind: 'lost',
        reason: `its answer was not sealed with the token (${adviseOnToken(nameOption)})`,
      };
    }
    const { sender, note } = opened;
    const problem = findMistake(link, sender);
    link.isLeaving = note.leaving;
    if (sender.origin !== link.origin) Object.assign(link, { pulled: 0, pushed: 0 });
    link.origin = sender.origin;
    if (problem !== null) return refuse(problem);
    // It has ignored a request for another name.
    if (to !== '' && to !== sender.name) return send(link, fields, signal);
    const reply = aliases.apply(opened);
    store.merge(note.writes, reply.sender);
    hooks.onReply(reply, note.hash === store.hash() || note.through === note.position);
    return { kind: 'reply', message: reply };
  }

  function findMistake(link: Link, { name, origin }: Sender): string | null {
    if (origin === seal.origin) return 'that is the address of this node';
    if (name === seal.name)
      return `it has the same name as this node: give each its own ${nameOption('name')}`;
    if (link.isSeed || aliases.learn(link.name, name)) return null;
    return `${quoted(name)} answered instead: check the address of ${link.name}`;
  }

  /** Exchanges pages, at least one, until each node has what the other had at first. Returns any failure. */
  async function repair(link: Link, first: Opened, signal: AbortSignal) {
    const { origin } = first.sender;
    const end = store.position();
    let { note } = first;
    for (let size = FIRST_PAGE_BYTES; ; size = MAX_PAGE_BYTES) {
      const pushes = !note.catchingUp || hooks.isLeaving();
      const pulls = (catchingUp ?? link) === link && !hooks.isLeaving();
      const isPulled = !pulls || link.pulled >= first.note.position;
      if (note !== first.note && isPulled && (!pushes || link.pushed >= end)) return null;
      const { writes, through } = pushes
        ? store.read(link.pushed, size, lacking(origin, note.heads))
        : { writes: [], through: link.pushed };
      const complete = through === store.position();
      const asked = { origin, after: link.pulled, maxBytes: pulls ? size : 0, complete };
      const reply = await send(link, { writes, heads: store.heads(), repair: asked }, signal);
      if (reply.kind !== 'reply') return reply;
      if (link.origin !== origin) return { kind: 'lost', reason: 'it has restarted' } as const;
      note = reply.message.note;
      link.pushed = through;
      link.pulled = note.through;
      if (note.through === note.position) store.adopt(note.heads);
      else if (pulls) catchingUp ??= link;
    }
  }

  return {
    async call(link, value, signal, news) {
      const repairs = news === undefined;
      const position = store.position();
      const hash = store.hash();
      const opening = { value, writes: news, compares: repairs, contact: hooks.contact() };
      const reply = await send(link, opening, signal);
      if (reply.kind !== 'reply') return reply;
      const { note } = reply.message;
      if (note.hash === hash) Object.assign(link, { pulled: note.position, pushed: position });
      // A repair names the callee's start, which shows that a leave is no replay.
      if (hooks.isLeaving() ? !note.leaving : repairs && note.hash !== hash) {
        const failure = await repair(link, reply.message, signal);
        if (catchingUp === link) catchingUp = null;
        if (failure !== null) return failure;
      }
      link.told = Math.max(link.told, link.pushed);
      return reply;
    },
    answer(message) {
      const opened = seal.open(message);
      if (opened === null) return null;
      const request = aliases.apply(opened);
      const { sender, note } = request;
      const reply = (fields: NoteInit) =>
        seal.seal({ ...fields, ...describeLeave(sender.name) }, message as SealedMessage);
      // An empty reply tells the caller who is here.
      if (![seal.name, ''].includes(note.to) || sender.name === seal.name) return reply({});
      store.merge(note.writes, sender);
      const callsBack = hooks.onRequest(request);
      const fields = respond(request, store, seal.origin, hooks);
      const state = { hash: store.hash(), position: store.position(), starting: !hooks.isReady() };
      return reply({ ...fields, ...state, callsBack, catchingUp: catchingUp !== null });
    },
  };
}

/** Returns what the reply to a request says about the integer and the entries. */
function respond(
  { sender, note }: Opened,
  store: Store,
  origin: number,
  hooks: SyncHooks,
): NoteInit {
  const { repair, value, compares, hash } = note;
  if (repair === undefined) {
    return {
      value: value === undefined ? undefined : hooks.meet({ name: sender.name, value }),
      heads: compares && hash !== store.hash() ? store.heads() : [],
    };
  }
  if (repair.origin !== origin) return {};
  if (repair.complete) store.adopt(note.heads);
  const maxBytes = Math.min(repair.maxBytes, MAX_PAGE_BYTES);
  const page =
    maxBytes === 0
      ? { through: repair.after }
      : store.read(repair.after, maxBytes, lacking(sender.origin, note.heads));
  return { ...page, heads: store.heads() };
}

/** Returns whether the node with this origin and these heads may lack a write. */
function lacking(origin: number, heads: readonly Head[]): (slot: Slot) => boolean {
  const seqs = new Map(heads.map((head) => [head.origin, head.seq]));
  return ({ write, source }) =>
    source?.origin !== origin && write.seq > (seqs.get(write.origin) ?? 0);
}
