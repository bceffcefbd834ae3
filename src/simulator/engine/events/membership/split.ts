/**
 * Decides whether a cluster is split at the end of a run. Under steady loss or churn, some node is always being lost or
 * found, and that alone is no split. Times are microseconds since the nodes started.
 */
import type { TimedFaults } from '../../../model/time/faults.ts';
import { type Beliefs, createComponents, SUSPECT } from './beliefs.ts';

/** How long a node may take to be found again. It is the interval of memberlist's push-pull, which repairs views. */
const PASSING_TIME = 30e6;

/** The views of a run at its end. */
export interface FinalViews {
  readonly time: number;
  readonly up: Uint8Array;
  readonly beliefs: Beliefs;
  lacksAddress(node: number, peer: number): boolean;
  /** See `Exclusions.since`. */
  since(node: number, peer: number): number;
}

/** Lists the nodes that are up, except those that a fault without an end has just hit. */
function listSettled({ time, up }: FinalViews, faults: TimedFaults): number[] {
  const hit = faults.findStillHit(time - PASSING_TIME);
  return [...up.keys()].filter((node) => up[node] === 1 && !hit.has(node));
}

/**
 * Full views are split if a temporary fault has left a node out of any view, or if lasting exclusions cut the cluster
 * in two.
 */
export function areFullViewsSplit(views: FinalViews, faults: TimedFaults): boolean {
  const { time, up, beliefs, lacksAddress, since } = views;
  const settled = listSettled(views, faults);
  const lacks = (node: number, peer: number) =>
    peer !== node && (beliefs.get(node, peer) > SUSPECT || lacksAddress(node, peer));
  const hasLost = (node: number, peer: number) =>
    lacks(node, peer) && since(node, peer) <= time - PASSING_TIME;
  const components = createComponents(up.length);
  for (const node of settled) {
    for (const peer of settled) {
      if (lacks(node, peer) && since(node, peer) <= faults.temporaryUntil) return true;
      if (peer < node && !hasLost(node, peer) && !hasLost(peer, node)) components.join(node, peer);
    }
  }
  return !components.connects(settled);
}

/** Partial views are split if their links, in either direction, do not connect the nodes. */
export function arePartialViewsSplit(views: FinalViews, faults: TimedFaults): boolean {
  const { up, beliefs, lacksAddress } = views;
  const components = createComponents(up.length);
  for (const node of up.keys()) {
    for (const peer of up[node] === 1 ? beliefs.view(node) : [])
      if (up[peer] === 1 && !lacksAddress(node, peer)) components.join(node, peer);
  }
  return !components.connects(listSettled(views, faults));
}
