/** A round of gossip: a heartbeat, exchanges with a few peers, and the verdicts of the detector. */
import { findSilent } from './detector.ts';
import { DEAD, LIVE, listNodes, NEW } from './members.ts';
import type { Node, Rules } from './state.ts';

/** Runs a round, and schedules the next one. */
export function runRound(node: Node, rules: Rules): void {
  const { state, now } = node;
  const { interval, maxLocalPause, cassandraRules } = node.parameters;
  // After a pause, chitchat's timer makes up for each missed round. Cassandra's does not.
  state.nextRound = (cassandraRules ? now : state.nextRound) + interval;
  node.setTimer(Math.max(0, state.nextRound - now), 'round');
  if (now - state.lastRound > maxLocalPause) state.lenientUntil = now + maxLocalPause;
  state.lastRound = now;

  state.members.heartbeats[state.self]++;
  // The node may have drawn an earlier life of its own. That exchange would not leave its machine.
  const peers = choosePeers(node).filter((peer) => peer !== node.id);
  rules.sendSyns(node, peers);
  const silent = now < state.lenientUntil ? [] : findSilent(state.members, now, node.parameters);
  rules.judge(node, silent);
}

/** Chooses live peers, sometimes a dead one in case it is back, and sometimes a seed, which keeps the cluster in one piece. */
function choosePeers(node: Node): number[] {
  const { members } = node.state;
  const { fanout, cassandraRules } = node.parameters;
  const live = listNodes(members, LIVE);
  const dead = listNodes(members, DEAD);
  const peers =
    live.length > 0 || cassandraRules
      ? drawDistinct(node, live, fanout)
      : node.sample(new Set([...listNodes(members, NEW), ...dead]), fanout);
  const seeds = Math.min(node.parameters.seeds, node.nodeCount);
  const otherSeeds = node.id < seeds ? seeds - 1 : seeds;
  const hasSeed = peers.some((peer) => peer < seeds && peer !== node.id);

  if (node.random() < dead.length / (live.length + 1)) peers.push(dead[draw(node, dead.length)]);
  if (otherSeeds === 0 || (hasSeed && live.length >= otherSeeds)) return peers;
  if (live.length === 0 || node.random() < otherSeeds / (live.length + dead.length)) {
    const seed = draw(node, otherSeeds);
    peers.push(seed < node.id ? seed : seed + 1);
  }
  return peers;
}

const draw = (node: Node, count: number): number => Math.floor(node.random() * count);

/** Like `node.sample`, but does not copy a long list to take a few of its entries. */
function drawDistinct(node: Node, nodes: Uint16Array, count: number): number[] {
  if (count * count >= nodes.length) return node.sample(nodes, count);
  const drawn: number[] = [];
  while (drawn.length < count) {
    const peer = nodes[draw(node, nodes.length)];
    if (!drawn.includes(peer)) drawn.push(peer);
  }
  return drawn;
}
