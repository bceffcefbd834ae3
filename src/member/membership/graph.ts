/**
 * The neighbors of a node in a graph: those of its settings, without those that have left, and with callers that have
 * answered a call. A request could be a replay, so only that answer makes a neighbor.
 *
 * A neighbor that has left calls when it is back, if its settings list this node. Otherwise, this node must look for it.
 *
 * There are no regular probes, so a neighbor's status is that of the latest calls to it.
 */
import { throttleLog } from '../../base/log.ts';
import { type NamedAddress, parseNamedAddress } from '../../transport/names.ts';
import type { Parts } from '../parts.ts';
import { createPeer, type Peer } from '../peer.ts';
import type { MemberSettings, PartnerChoice } from '../settings.ts';
import type { NoteInit, Opened } from '../wire/seal.ts';
import { createGraphBroadcast } from './graph-broadcast.ts';
import { FAIL_TURNS, type Membership, PATIENT_TURNS, RECONNECT_TURNS } from './membership.ts';
import { isSameProfile, toProfile } from './profile.ts';

/** A node admits no further caller beyond this many neighbors. */
const MAX_NEIGHBORS = 256;
/** A neighbor has failed once this many calls in a row have, and `FAIL_TURNS` have passed. */
const FAILED_CALLS = 3;

export function createGraph(
  parts: Parts,
  { adviceOnCallers }: PartnerChoice,
  { neighbors, peerToken, nameOption, log }: MemberSettings,
): Membership {
  const { wire, calls, list } = parts;
  const { peers, failures, add, remove } = parts.neighbors;
  const broadcast = createGraphBroadcast(parts);
  const given = new Map(neighbors.map((neighbor) => [neighbor.name, neighbor]));
  /** Those to call back in the next turn. */
  const callers = new Map<string, NamedAddress>();
  /** The neighbors of the settings that have left, and will not call. */
  const awaited = new Map<string, NamedAddress>();
  const silentTurns = new WeakMap<Peer, number>();
  const failedCalls = new WeakMap<Peer, number>();
  const logThrottled = throttleLog(log);
  let turn = 0;
  let greeting: 'needless' | 'due' | 'done' = 'needless';

  /** Returns why a caller that the settings lack cannot become a neighbor, or null if it can. */
  function findObstacle(): string | null {
    if (peerToken === undefined) return `to call it too, give both a ${nameOption('peerToken')}`;
    if (adviceOnCallers !== undefined) return adviceOnCallers;
    const isFull = peers.size + callers.size >= MAX_NEIGHBORS;
    return isFull ? `this node already has ${MAX_NEIGHBORS} neighbors` : null;
  }

  function noteLeave({ sender, note }: Opened): void {
    const { name } = sender;
    const peer = peers.get(name);
    if (peer === undefined) return;
    // A leave may be a replay. It counts if the start that answered last sent it, or else if it is for this start.
    const last = wire.lastReply(peer);
    const isCurrent = last ? last.origin === sender.origin : note.repair?.origin === wire.origin;
    if (!isCurrent) return;
    remove(name);
    list.show({ name }, 'left');
    // The next node at an address may have another name, under which its calls would not count.
    const mayNotCall = !note.callsBack || sender.ownName !== undefined;
    if (given.has(name) && mayNotCall) awaited.set(name, given.get(name)!);
    log('a neighbor has left', { partner: name });
  }

  function noteCaller({ sender: { name }, note }: Opened): boolean {
    const obstacle = given.has(name) || callers.has(name) ? null : findObstacle();
    if (obstacle !== null) {
      logThrottled(`answered an exchange from a node that is not in ${nameOption('neighbors')}`, {
        partner: name,
        advice: obstacle,
      });
      return false;
    }
    const caller = given.get(name) ?? parseNamedAddress(note.contact);
    if (caller?.name === name) callers.set(name, caller);
    return callers.has(name);
  }

  async function callBack(caller: NamedAddress): Promise<void> {
    const peer = createPeer(caller);
    const reason = await calls.toStranger(peer);
    if (reason !== null && !awaited.has(peer.name))
      logThrottled('a caller does not answer', { partner: peer.name, reason });
    const stays = reason === null && wire.lastReply(peer)?.isLeaving === false;
    if (!stays || peers.has(peer.name)) return;
    awaited.delete(peer.name);
    add(peer);
    list.show(peer, 'alive');
    log(given.has(peer.name) ? 'a neighbor has returned' : 'a caller has become a neighbor', {
      partner: peer.name,
    });
  }

  function judge(peer: Peer): void {
    const turns = failures.has(peer.name) ? (silentTurns.get(peer) ?? 0) + 1 : 0;
    silentTurns.set(peer, turns);
    const isDropped = turns >= PATIENT_TURNS && !given.has(peer.name);
    const hasFailed = isDropped || (turns >= FAIL_TURNS && failedCalls.get(peer)! >= FAILED_CALLS);
    if (hasFailed && list.find(peer.name)?.status === 'suspect') list.show(peer, 'failed');
    if (!isDropped) return;
    remove(peer.name);
    log('dropped a silent neighbor', { partner: peer.name });
  }

  /** A request may be a replay, so only a reply changes the list. But a strategy may never pick a neighbor that keeps calling. */
  function checkProfile({ sender, note }: Opened): void {
    const peer = peers.get(sender.name);
    const listed = list.find(sender.name);
    if (peer === undefined || listed === undefined || note.leaving) return;
    if (!isSameProfile(note, listed)) void calls.probe(peer);
  }

  wire.addFields((kind) => {
    const { zone, tags } = list.self();
    return { zone, tags, contact: kind === 'request' ? wire.contact() : undefined };
  });
  wire.onReply((reply) => {
    // It may have called, and become a second neighbor, before this node learned its name.
    const { ownName } = reply.sender;
    if (ownName !== undefined) for (const forget of [remove, list.remove]) forget(ownName);
    if (reply.note.leaving) return noteLeave(reply);
    const { peer, note } = reply;
    const listed = list.find(peer.name);
    const isCurrent = listed?.status === 'alive' && isSameProfile(note, listed);
    if (peers.has(peer.name) && !isCurrent) list.show({ ...peer, ...toProfile(note) }, 'alive');
    // If one neighbor did not know this node, or knew that it had left, so do the others.
    if (reply.note.callsBack && greeting === 'needless') greeting = 'due';
  });
  calls.onEnd((peer) => {
    if (peers.get(peer.name) !== peer) return;
    const count = failures.has(peer.name) ? (failedCalls.get(peer) ?? 0) + 1 : 0;
    failedCalls.set(peer, count);
    if (count > 0 && list.find(peer.name)?.status === 'alive') list.show(peer, 'suspect');
  });
  for (const peer of peers.values()) list.show(peer, 'alive');
  return {
    probes: false,
    start() {},
    listSeeds: async () => [],
    leave: async () => [...peers.values()],
    respond(request): NoteInit {
      const { sender, note } = request;
      checkProfile(request);
      broadcast.onRequest(request);
      if (note.leaving) noteLeave(request);
      const callsBack = !note.leaving && !peers.has(sender.name) && noteCaller(request);
      return { callsBack };
    },
    takeTurn() {
      peers.forEach(judge);
      if (++turn % RECONNECT_TURNS === 0) for (const entry of awaited) callers.set(...entry);
      const made = [...callers.values()].map(callBack);
      callers.clear();
      if (greeting !== 'due') return Promise.all(made);
      greeting = 'done';
      const unmet = [...peers.values()].filter((peer) => !wire.lastReply(peer));
      return Promise.all([...made, ...unmet.map((peer) => calls.toNeighbor(peer))]);
    },
  };
}
