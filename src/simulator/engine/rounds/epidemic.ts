/** The loop of epidemics. It visits only the active nodes, so a round costs in proportion to them and their edges. */
import type { Key } from '../../../base/random/index.ts';
import { appendContacts } from '../../../strategies/partners/contacts.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import type { RoundFaults } from '../../model/faults/faults.ts';
import type { Behavior } from '../../model/node/behavior.ts';
import { ZERO_COUNTS } from '../../model/node/counters.ts';
import { stops } from '../../model/node/recovery.ts';
import { createEngine, type Engine } from './engine.ts';
import { createNodes, type ExecuteRound, type Nodes, type Round } from './nodes.ts';

/** Creates an engine for a simulation that `chooseLoop` assigns to the `epidemic` loop. */
export function createEpidemic(configuration: HostConfiguration): Engine {
  const nodes = createNodes(configuration);
  const beta = configuration.behavior?.beta ?? 0;
  const gamma = configuration.behavior?.gamma ?? 0;
  return createEngine(configuration, nodes, (behavior) => createLoop(beta, gamma, nodes, behavior));
}

function createLoop(
  beta: number,
  gamma: number,
  { choice: { offsets, neighbors }, values, bored, participations }: Nodes,
  { interests, isActive }: Behavior,
): ExecuteRound {
  /** The active nodes, in no particular order, because no draw depends on it. */
  const active = new Uint32Array(values.length);
  let activeCount = 0;
  /** The messages of the round. Each step is a pass of its own over them, so that its cache misses overlap. */
  const messages = new Uint32Array(neighbors.length);

  function listActive(): void {
    activeCount = 0;
    for (let node = 0; node < values.length; node++) {
      if (isActive(node, null)) active[activeCount++] = node;
    }
  }

  /** Lists the slots of the messages that arrive. */
  function send({ turns: { key }, faults }: Round): { sent: number; delivered: number } {
    let sent = 0;
    let delivered = 0;
    for (let at = 0; at < activeCount; at++) {
      const node = active[at];
      if (faults?.isDown(node)) continue;
      const end = appendContacts(messages, delivered, offsets[node], offsets[node + 1], key, beta);
      sent += end - delivered;
      participations[node] += end - delivered;
      delivered = faults === null ? end : removeLost(faults, node, delivered, end);
    }
    return { sent, delivered };
  }

  /** Removes the lost ones from a node's messages in [first, end), and returns their new end. */
  function removeLost(faults: RoundFaults, node: number, first: number, end: number): number {
    let kept = first;
    for (let at = first; at < end; at++) {
      const slot = messages[at];
      if (faults.drawFate(at, node, neighbors[slot]) === 'delivered') messages[kept++] = slot;
    }
    return kept;
  }

  /** Replaces the messages with the receivers of the useful ones, and returns their number. */
  function findUseful(delivered: number, rumor: number): number {
    let useful = 0;
    for (let at = 0; at < delivered; at++) messages[at] = neighbors[messages[at]];
    for (let at = 0; at < delivered; at++) {
      const node = messages[at];
      participations[node]++;
      messages[useful] = node;
      useful += +(values[node] !== rumor);
    }
    return useful;
  }

  function removeStopped(coins: Key): void {
    let kept = 0;
    for (let at = 0; at < activeCount; at++) {
      const node = active[at];
      bored[node] = +stops(coins, node, gamma);
      active[kept] = node;
      kept += 1 - bored[node];
    }
    activeCount = kept;
  }

  /** Delivers the useful messages, and returns the number of nodes that they inform. */
  function receive(useful: number, rumor: number): number {
    const before = activeCount;
    for (let at = 0; at < useful; at++) {
      const node = messages[at];
      if (values[node] === rumor) continue;
      values[node] = rumor;
      active[activeCount++] = node;
    }
    return activeCount - before;
  }

  return (current) => {
    const { round, faults, final } = current;
    if (round === 1 || faults?.restarted.length) listActive();
    const { sent, delivered } = send(current);
    const useful = findUseful(delivered, final);
    removeStopped(interests!.coinsOf(round));
    const arrived = receive(useful, final);
    const counts = {
      exchanges: sent,
      messages: sent,
      rumors: sent,
      useful,
      lost: sent - delivered,
    };
    return { activity: { ...ZERO_COUNTS, ...counts, arrivals: [] }, arrived, active: activeCount };
  };
}
