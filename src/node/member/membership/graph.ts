/**
 * The neighbors of a node in a graph: those of its settings, without those that have left, and with callers that have
 * answered a call. A request could be a replay, so only that answer makes a neighbor.
 *
 * A neighbor that has left calls when it is back, if its settings list this node. Otherwise, this node must look for it.
 */
import { throttleLog } from '../../../base/log.ts';
import { type NamedAddress, parseNamedAddress } from '../../../transport/names.ts';
import type { NodeSettings } from '../../settings.ts';
import { createLink, type Link } from '../peer.ts';
import { isEntry } from '../store/entries.ts';
import type { Opened } from '../wire/seal.ts';
import {
  type Calls,
  DROP_TURNS,
  MAX_MEMBERS,
  type Neighbors,
  RECALL_TURNS,
  type Topology,
} from './neighbors.ts';

/**
 * Creates the topology of a graph.
 *
 * @param contact returns this node as others would list it
 * @param origin that of this node
 * @param needsMeasures whether the strategy reads a number for each neighbor, which a caller does not bring
 */
export function createGraph(
  { links, failures, add, remove }: Neighbors,
  calls: Calls,
  contact: () => string | undefined,
  origin: number,
  needsMeasures: boolean,
  { neighbors, peerToken, algorithm, nameOption, log }: NodeSettings,
): Topology {
  const given = new Map(neighbors.map((neighbor) => [neighbor.name, neighbor]));
  /** Those to call back in the next turn. */
  const callers = new Map<string, NamedAddress>();
  /** The neighbors of the settings that have left, and will not call. */
  const awaited = new Map<string, NamedAddress>();
  const silentTurns = new WeakMap<Link, number>();
  const logThrottled = throttleLog(log);
  let turn = 0;
  let greeting: 'needless' | 'due' | 'done' = 'needless';

  /** Returns why a caller that the settings lack cannot become a neighbor, or null if it can. */
  function findObstacle(): string | null {
    if (peerToken === undefined) return `to call it too, give both a ${nameOption('peerToken')}`;
    if (needsMeasures)
      return `${algorithm} needs measures of each neighbor, so list it there, or use a strategy that needs none: default, overdue or untold`;
    const isFull = links.size + callers.size >= MAX_MEMBERS;
    return isFull ? `this node already has ${MAX_MEMBERS} neighbors` : null;
  }

  function noteLeave({ sender, note }: Opened): void {
    const { name } = sender;
    const link = links.get(name);
    if (link === undefined) return;
    // A leave may be a replay. It counts if the start that answered last sent it, or else if it is for this start.
    const isCurrent =
      link.origin === undefined ? note.repair?.origin === origin : link.origin === sender.origin;
    if (!isCurrent) return;
    remove(name);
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
    const link = createLink(caller);
    const reason = await calls.toStranger(link);
    if (reason !== null && !awaited.has(link.name))
      logThrottled('a caller does not answer', { partner: link.name, reason });
    const hasAnswered = reason === null && link.origin !== undefined;
    if (!hasAnswered || link.isLeaving || links.has(link.name)) return;
    awaited.delete(link.name);
    add(caller);
    Object.assign(links.get(link.name)!, link);
    log(given.has(link.name) ? 'a neighbor has returned' : 'a caller has become a neighbor', {
      partner: link.name,
    });
  }

  function dropIfSilent(link: Link): void {
    const turns = failures.has(link.name) ? (silentTurns.get(link) ?? 0) + 1 : 0;
    silentTurns.set(link, turns);
    if (turns < DROP_TURNS || given.has(link.name)) return;
    remove(link.name);
    log('dropped a silent neighbor', { partner: link.name });
  }

  return {
    isNews: isEntry,
    contact,
    start() {},
    listSeeds: async () => [],
    leave: async () => [...links.values()],
    onRequest(request) {
      if (request.note.leaving) noteLeave(request);
      else if (!links.has(request.sender.name)) return noteCaller(request);
      return false;
    },
    onReply(reply) {
      // It may have called, and become a second neighbor, before this node learned its name.
      const { ownName } = reply.sender;
      if (ownName !== undefined) remove(ownName);
      if (reply.note.leaving) return noteLeave(reply);
      // If one neighbor did not know this node, or knew that it had left, so do the others.
      if (reply.note.callsBack && greeting === 'needless') greeting = 'due';
    },
    takeTurn() {
      links.forEach(dropIfSilent);
      if (++turn % RECALL_TURNS === 0) for (const entry of awaited) callers.set(...entry);
      const made = [...callers.values()].map(callBack);
      callers.clear();
      if (greeting !== 'due') return Promise.all(made);
      greeting = 'done';
      const unmet = [...links.values()].filter(({ origin }) => origin === undefined);
      return Promise.all([...made, ...unmet.map((link) => calls.toNeighbor(link))]);
    },
  };
}
