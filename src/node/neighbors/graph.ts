/**
 * The neighbors of a node in a graph: those of its settings, without those that have left, and with callers that have
 * answered a call. A request could be a replay, so only that answer makes a neighbor.
 */
import { throttleLog } from '../../server/http/log.ts';
import { type NamedAddress, parseNamedAddress } from '../../transport/names.ts';
import { isEntry } from '../entries/entries.ts';
import type { Opened } from '../sealed/seal.ts';
import { createLink, type Link } from '../sealed/sync.ts';
import type { NodeSettings } from '../settings.ts';
import { type Calls, DROP_TURNS, MAX_MEMBERS, type Neighbors, type Topology } from './neighbors.ts';

/**
 * Creates the topology of a graph.
 *
 * @param contact returns this node as others would list it
 * @param needsMeasures whether the strategy reads a number for each neighbor, which a caller does not bring
 */
export function createGraph(
  { links, failures, add, remove }: Neighbors,
  calls: Calls,
  contact: () => string | undefined,
  needsMeasures: boolean,
  { neighbors, peerToken, algorithm, nameOption, log }: NodeSettings,
): Topology {
  const given = new Map(neighbors.map((neighbor) => [neighbor.name, neighbor]));
  /** Those to call back in the next turn. */
  const callers = new Map<string, NamedAddress>();
  const silentTurns = new WeakMap<Link, number>();
  const logThrottled = throttleLog(log);
  let greeting: 'needless' | 'due' | 'done' = 'needless';

  /** Returns why a caller that the settings lack cannot become a neighbor, or null if it can. */
  function findObstacle(): string | null {
    if (peerToken === undefined) return `to call it too, give both a ${nameOption('peerToken')}`;
    if (needsMeasures)
      return `${algorithm} needs measures of each neighbor, so list it there, or use a strategy that needs none: default, overdue or untold`;
    return links.size >= MAX_MEMBERS ? `this node already has ${MAX_MEMBERS} neighbors` : null;
  }

  function noteLeave({ name, origin }: Opened['sender']): void {
    const link = links.get(name);
    // The leave of an earlier start may be replayed.
    if (link === undefined || (link.origin ?? origin) !== origin) return;
    remove(name);
    log('a neighbor has left', { partner: name });
  }

  function noteCaller({ sender: { name }, note }: Opened): boolean {
    const obstacle = given.has(name) ? null : findObstacle();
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
    if (reason !== null)
      return logThrottled('a caller does not answer', { partner: link.name, reason });
    if (link.isLeaving || links.has(link.name)) return;
    add(caller);
    Object.assign(links.get(link.name)!, link);
    log('a caller has become a neighbor', { partner: link.name });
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
    leave: async () => [...links.values()],
    onRequest(request) {
      if (request.note.leaving) noteLeave(request.sender);
      else if (!links.has(request.sender.name)) return noteCaller(request);
      return false;
    },
    onReply({ sender, note }) {
      if (note.leaving) noteLeave(sender);
      // If one neighbor did not know this node, or knew that it had left, so do the others.
      if (note.callsBack && greeting === 'needless') greeting = 'due';
    },
    takeTurn() {
      links.forEach(dropIfSilent);
      const unmet = [...links.values()].filter(({ origin }) => origin === undefined);
      const made = [...callers.values()].map(callBack);
      callers.clear();
      if (greeting !== 'due') return Promise.all(made);
      greeting = 'done';
      return Promise.all([...made, ...unmet.map((link) => calls.toNeighbor(link))]);
    },
  };
}
