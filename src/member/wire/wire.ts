/** Sealed requests and their replies. It checks who is at the other end, and merges the writes that any note brings. */
import { quoted } from '../../base/text/index.ts';
import {
  adviseOnToken,
  deliver,
  type PeerReply,
  type PeerTransport,
  refuse,
  type SealedMessage,
} from '../../transport/transport.ts';
import type { Peer } from '../peer.ts';
import type { MemberSettings } from '../settings.ts';
import type { Store } from '../store/store.ts';
import { createAliases } from './aliases.ts';
import type { NoteInit, Opened, Seal, Sender } from './seal.ts';

export interface Reply extends Opened {
  readonly peer: Peer;
  /** Whether this member now has all that the sender had. */
  readonly hasCaughtUp: boolean;
}

export interface Wire {
  readonly origin: number;
  /** Returns this member as others would list it, once that is known. */
  contact(): string | undefined;
  /** Never rejects. */
  send(peer: Peer, fields: NoteInit, signal: AbortSignal): Promise<PeerReply<Opened>>;
  /** Returns the reply to a request, or null if it is no valid note under one of the tokens. */
  answer(message: unknown, respond: (request: Opened) => NoteInit): SealedMessage | null;
  /** Describes the latest reply from a peer's address, also if the wrong node sent it. */
  lastReply(peer: Peer): { readonly origin: number; readonly isLeaving: boolean } | undefined;
  /** Adds a listener for each reply of the right node. */
  onReply(listener: (reply: Reply) => void): void;
  /** Adds a listener for each request to a node that is up, but has another token. */
  onRefusal(listener: () => void): void;
}

export function createWire(
  seal: Seal,
  transport: PeerTransport,
  store: Store,
  stopping: AbortSignal,
  settings: MemberSettings,
): Wire {
  const { neighbors, advertise, nameOption } = settings;
  const aliases = createAliases(neighbors);
  const lastReplies = new WeakMap<Peer, ReturnType<Wire['lastReply']>>();
  const replyListeners: ((reply: Reply) => void)[] = [];
  const refusalListeners: (() => void)[] = [];

  function describeLeave(receiver: string): NoteInit {
    if (!stopping.aborted) return {};
    return { leaving: true, callsBack: neighbors.some(({ name }) => name === receiver) };
  }

  function reportRefusal(): void {
    for (const listener of refusalListeners) listener();
  }

  function findMistake(peer: Peer, { name, origin }: Sender): string | null {
    if (origin === seal.origin) return 'that is the address of this node';
    if (name === seal.name)
      return `it has the same name as this node: give each its own ${nameOption('name')}`;
    if (peer.isSeed || aliases.learn(peer.name, name)) return null;
    return `${quoted(name)} answered instead: check the address of ${peer.name}`;
  }

  const send: Wire['send'] = async (peer, fields, signal) => {
    const to = peer.isSeed || aliases.has(peer.name) ? '' : peer.name;
    const request = seal.seal({ ...fields, to, hash: store.hash(), ...describeLeave(peer.name) });
    const sent = await deliver(transport, peer.name, request, signal, peer.address ?? undefined);
    if (sent.kind === 'unreachable' && sent.isRefused) reportRefusal();
    if (sent.kind !== 'reply') return sent;
    const opened = signal.aborted ? null : seal.open(sent.message, request);
    if (opened === null) {
      reportRefusal();
      const reason = `its answer was not sealed with the token (${adviseOnToken(nameOption)})`;
      return { kind: 'lost', reason };
    }
    const { sender, note } = opened;
    lastReplies.set(peer, { origin: sender.origin, isLeaving: note.leaving });
    const mistake = findMistake(peer, sender);
    if (mistake !== null) return refuse(mistake);
    // It has ignored a request for another name.
    if (to !== '' && to !== sender.name) return send(peer, fields, signal);
    const reply = aliases.apply(opened);
    store.merge(note.writes, reply.sender);
    const hasCaughtUp = note.hash === store.hash() || note.through === note.position;
    for (const listener of replyListeners) listener({ ...reply, peer, hasCaughtUp });
    return { kind: 'reply', message: reply };
  };

  return {
    origin: seal.origin,
    contact() {
      const address = advertise ?? transport.address?.();
      return address === undefined ? settings.transport && seal.name : `${seal.name}=${address}`;
    },
    send,
    answer(message, respond) {
      const opened = seal.open(message);
      if (opened === null) return null;
      const request = aliases.apply(opened);
      const { sender, note } = request;
      const reply = (fields: NoteInit) =>
        seal.seal({ ...fields, ...describeLeave(sender.name) }, message as SealedMessage);
      // An empty reply shows the caller who is here.
      if (![seal.name, ''].includes(note.to) || sender.name === seal.name) return reply({});
      store.merge(note.writes, sender);
      return reply({ ...respond(request), hash: store.hash() });
    },
    lastReply: (peer) => lastReplies.get(peer),
    onReply: (listener) => void replyListeners.push(listener),
    onRefusal: (listener) => void refusalListeners.push(listener),
  };
}
