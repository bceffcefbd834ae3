/** Sealed requests and their replies. It checks who is at the other end, and merges the writes that any note brings. */
import { throttleLog } from '../../base/log.ts';
import { quoted } from '../../base/text/index.ts';
import { locate } from '../../transport/names.ts';
import {
  adviseOnToken,
  CONNECTIONS,
  type ConnectedTransport,
  type Connections,
  deliver,
  type PeerReply,
  refuse,
  type SealedMessage,
} from '../../transport/transport.ts';
import type { Identity } from '../identity.ts';
import type { Peer } from '../peer.ts';
import type { MemberSettings } from '../settings.ts';
import type { Store } from '../store/store.ts';
import { createAliases } from './aliases.ts';
import { NOTE_PROTOCOL, type NoteInit, type Opened, type Seal, type Sender } from './seal.ts';

export interface Reply extends Opened {
  readonly peer: Peer;
}

type Describe = (kind: 'request' | 'reply') => NoteInit;

export interface Wire {
  readonly origin: number;
  readonly connections?: Connections;
  /** Sets what each note says beside the fields of its call. */
  addFields(describe: Describe): void;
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
}

interface WireParts {
  readonly seal: Seal;
  readonly transport: ConnectedTransport;
  readonly store: Store;
  readonly identity: Identity;
  readonly stopping: AbortSignal;
}

export function createWire(
  { seal, transport, store, identity, stopping }: WireParts,
  settings: MemberSettings,
): Wire {
  const { neighbors, advertise, nameOption } = settings;
  const aliases = createAliases(neighbors);
  const lastReplies = new WeakMap<Peer, ReturnType<Wire['lastReply']>>();
  const replyListeners: ((reply: Reply) => void)[] = [];
  const listed = new Set(neighbors.map(({ name }) => name));
  const logThrottled = throttleLog(settings.log);
  let describeMore: Describe | undefined;

  function describeSender(kind: 'request' | 'reply', receiver: string): NoteInit {
    const fields = { ...identity.describe(), ...describeMore?.(kind) };
    if (!stopping.aborted) return fields;
    return { ...fields, leaving: true, callsBack: listed.has(receiver) };
  }

  function findMistake(peer: Peer, { name, origin }: Sender): string | null {
    if (origin === seal.origin) return 'that is the address of this node';
    if (name === seal.name)
      return `it has the same name as this node: give each its own ${nameOption('name')}`;
    if (peer.isSeed || aliases.learn(peer.name, name)) return null;
    return `${quoted(name)} answered instead: check the address of ${peer.name}`;
  }

  function merge({ sender, note }: Opened): void {
    store.raiseFloor(note.floor);
    store.merge(note.writes, sender);
  }

  const send: Wire['send'] = async (peer, fields, signal) => {
    const conflict = identity.conflict();
    if (conflict !== null) return refuse(conflict);
    const to = peer.isSeed || aliases.has(peer.name) ? '' : peer.name;
    const toSeed = peer.isSeed || listed.has(peer.name);
    const own = describeSender('request', peer.name);
    const request = seal.seal({ ...fields, ...own, to, toSeed, hash: store.hash() });
    const sent = await deliver(transport, peer.name, request, signal, peer.address ?? undefined);
    if (sent.kind !== 'reply') return sent;
    const opened = signal.aborted ? null : seal.open(sent.message, request);
    if (opened === null) {
      const reason = `its answer was not sealed with the token (${adviseOnToken(nameOption)})`;
      return { kind: 'lost', reason, isRefused: true };
    }
    const { sender, protocol, note } = opened;
    if (protocol !== NOTE_PROTOCOL) return refuse(describeMismatch(protocol));
    lastReplies.set(peer, { origin: sender.origin, isLeaving: note.leaving });
    const mistake = findMistake(peer, sender);
    if (mistake !== null) return refuse(mistake);
    // It has ignored a request for another name.
    if (to !== '' && to !== sender.name) return send(peer, fields, signal);
    const rejection = identity.accept(opened, toSeed ? locate(peer) : undefined);
    if (rejection !== null) return refuse(rejection);
    const reply = aliases.apply(opened);
    merge(reply);
    store.adopt(note.gaps);
    for (const listener of replyListeners) listener({ ...reply, peer });
    return { kind: 'reply', message: reply };
  };

  return {
    origin: seal.origin,
    connections: transport[CONNECTIONS],
    addFields(describe) {
      describeMore = describe;
    },
    contact() {
      const address = advertise ?? transport.address?.();
      return address === undefined ? settings.transport && seal.name : `${seal.name}=${address}`;
    },
    send,
    answer(message, respond) {
      const opened = seal.open(message);
      if (opened === null) return null;
      const request = aliases.apply(opened);
      const { sender, protocol, note } = request;
      const reply = (fields: NoteInit) =>
        seal.seal({ ...fields, ...describeSender('reply', sender.name) }, message as SealedMessage);
      if (protocol !== NOTE_PROTOCOL) {
        logThrottled(`refused a message: ${describeMismatch(protocol)}`, { partner: sender.name });
        return reply({});
      }
      // An empty reply shows the caller who is here.
      if (![seal.name, ''].includes(note.to) || sender.name === seal.name) return reply({});
      const isThroughSeed = note.toSeed || listed.has(sender.name);
      if (!identity.admit(request, isThroughSeed)) return reply({ foreign: true });
      merge(request);
      return reply({ ...respond(request), hash: store.hash() });
    },
    lastReply: (peer) => lastReplies.get(peer),
    onReply: (listener) => void replyListeners.push(listener),
  };
}

function describeMismatch(protocol: number): string {
  return `it speaks protocol ${protocol}, but this node speaks protocol ${NOTE_PROTOCOL}: stop all nodes, and start them with the same release`;
}
