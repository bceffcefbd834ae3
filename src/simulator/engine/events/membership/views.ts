/** The views of a membership protocol: what nodes believe about each other, compared with what is true. */
import { deriveStreamKey, Purpose } from '../../../../base/random/index.ts';
import type { Belief } from '../../../model/protocols/timed-protocol.ts';
import { createDraws } from '../../../model/time/network.ts';
import type { Membership } from '../measurements.ts';
import type { RunContext } from '../run-context.ts';
import {
  ALIVE,
  BELIEFS,
  createFullBeliefs,
  createPartialBeliefs,
  DEAD,
  SUSPECT,
  summarizeOverlay,
  UNKNOWN,
} from './beliefs.ts';
import { ALL_DEAD, createDetections, FIRST_DEAD, FIRST_SUSPECT } from './detections.ts';
import { createExclusions } from './exclusions.ts';
import { createLeaves } from './leaves.ts';
import { createOutdatedAddresses } from './outdated-addresses.ts';
import { areFullViewsSplit, arePartialViewsSplit } from './split.ts';

/**
 * Tracks what the nodes believe about each other. It has the methods of `MembershipNode`, with the calling node as an
 * extra argument, and the methods that the driver calls. Times are microseconds since the nodes started.
 */
export interface Views {
  neighbors(node: number): number[];
  believe(node: number, peer: number, belief: Belief, time: number, address?: number): void;
  beliefOf(node: number, peer: number): Belief;
  accuse(node: number, peer: number, time: number): void;
  contact(node: number, time: number): number | undefined;
  isUp(node: number): boolean;
  /** Whether a node lacks a peer's current address. */
  lacksAddress(node: number, peer: number): boolean;
  /** Returns how many nodes that are up hold a belief about a node. `belief` indexes `BELIEFS`, and is not `UNKNOWN`. */
  count(node: number, belief: number): number;
  /** Returns the number of false deaths so far. */
  falseDeaths(): number;
  /** Records that a node may have stopped, left or recovered. Call this before the node's handlers are called. */
  change(node: number, time: number, forgets: boolean): void;
  /** Notes that the last fault has ended. */
  recover(time: number): void;
  end(time: number): Membership;
}

/**
 * Returns the same views, but calls `onBelief` when a node states a belief other than its current one, or a later
 * address than the first. `isChange` tells whether the belief in the view has changed: a partial view keeps no dead peers.
 */
export function watchBeliefs(
  views: Views,
  onBelief: (
    node: number,
    peer: number,
    belief: Belief,
    time: number,
    isChange: boolean,
    address: number,
  ) => void,
): Views {
  return {
    ...views,
    believe(node, peer, belief, time, address = 0) {
      const before = views.beliefOf(node, peer);
      views.believe(node, peer, belief, time, address);
      if (belief !== before || address > 0)
        onBelief(node, peer, belief, time, views.beliefOf(node, peer) !== before, address);
    },
  };
}

/**
 * Number of random nodes to try when looking for a contact (a node through which to join). If none of them is suitable,
 * all nodes are scanned.
 */
const CONTACT_DRAWS = 64;

/** Creates the views of a run, before its first event. */
export function createViews(run: RunContext, isFull: boolean): Views {
  const { configuration, faults } = run;
  const { warmUp } = run.time;
  const { nodeCount } = configuration.graph;
  const up = Uint8Array.from({ length: nodeCount }, (_, node) => +faults.isFounder(node));
  const beliefs = isFull ? createFullBeliefs(up) : createPartialBeliefs(nodeCount);
  const tally = createTally(up, isFull, warmUp);
  const outdated = createOutdatedAddresses(faults, beliefs, up);
  const isRight = () => tally.isRight() && !outdated.exist();
  const detections = createDetections();
  const leaves = createLeaves();
  const exclusions = createExclusions(up, faults.goneAt, warmUp);
  const alarms = { falseSuspicions: 0, falseDeaths: 0, healthyDeaths: 0, deathsAmongHealthy: 0 };
  const healthy = Uint8Array.from(up, (_, node) => +faults.isHealthy(node));
  /** For each healthy node, how many healthy nodes consider it dead. These never stop, so only `believe` changes it. */
  const healthyAccusers = new Uint32Array(nodeCount);
  /** When each node last lost its state and started afresh, or 0 if the node has not lost its state during the run. */
  const started = new Float64Array(nodeCount);
  let recovered = Infinity;
  let agreed: number | null = null;

  /** Records which stage the detection of an absent node has reached. Does nothing if the node is up. */
  function updateDetection(node: number, time: number): void {
    if (up[node] === 1) return;
    if (tally.listing(node) === 0) leaves.know(node, time);
    if (tally.listing(node) === 0) detections.reach(node, ALL_DEAD, time);
    else if (tally.count(node, DEAD) > 0) detections.reach(node, FIRST_DEAD, time);
    else if (tally.count(node, SUSPECT) > 0) detections.reach(node, FIRST_SUSPECT, time);
  }

  function watchAgreement(time: number): void {
    if (time >= recovered && agreed === null && isFull && !tally.hasSuspects() && isRight())
      agreed = (time - recovered) / 1000;
  }

  function onDeath(peer: number, time: number): void {
    if (up[peer] === 0) {
      detections.reach(peer, FIRST_DEAD, time);
      leaves.mistake(peer);
    } else if (time >= warmUp && tally.count(peer, DEAD) === 0) {
      alarms.falseDeaths++;
      if (healthy[peer] === 1) alarms.healthyDeaths++;
    }
  }

  /** Adds a node's beliefs to the tally, or removes them if `sign` is -1. */
  function countView(node: number, sign: 1 | -1, time: number): void {
    beliefs.forEach(node, (peer, belief) => {
      tally.add(peer, belief, sign);
      updateDetection(peer, time);
    });
  }

  return {
    neighbors: beliefs.view,
    beliefOf: (node, peer) => BELIEFS[beliefs.get(node, checkPeer(node, peer, nodeCount))],
    isUp: (node) => up[node] === 1,
    lacksAddress: outdated.has,
    count: tally.count,
    falseDeaths: () => alarms.falseDeaths,
    believe(node, peer, name, time, address = 0) {
      const belief = BELIEFS.indexOf(name);
      if (belief === -1)
        throw new Error(
          `the belief passed to believe() is ${name}, but must be one of ${BELIEFS.join(', ')}`,
        );
      const before = beliefs.get(node, checkPeer(node, peer, nodeCount));
      outdated.believe(node, peer, address, time);
      if (belief === before) return watchAgreement(time);
      // A node that is leaving still runs, but it is no member, and so its beliefs do not count.
      if (up[node] === 0) return void beliefs.set(node, peer, belief);
      if (belief === DEAD) onDeath(peer, time);
      if (isFull) exclusions.believe(node, peer, belief, time);
      if (isFull && healthy[node] === 1 && healthy[peer] === 1) {
        if (before === DEAD) healthyAccusers[peer]--;
        if (belief === DEAD && healthyAccusers[peer]++ === 0 && time >= warmUp)
          alarms.deathsAmongHealthy++;
      }
      tally.advance(time);
      tally.add(peer, before, -1);
      tally.add(peer, beliefs.set(node, peer, belief), 1);
      updateDetection(peer, time);
      watchAgreement(time);
    },
    accuse(node, peer, time) {
      checkPeer(node, peer, nodeCount);
      if (up[node] === 0) return;
      if (up[peer] === 0) detections.reach(peer, FIRST_SUSPECT, time);
      else if (time >= warmUp) alarms.falseSuspicions++;
    },
    contact: createContacts(run, up, started),
    change(node, time, forgets) {
      const wasUp = up[node] === 1;
      const isUp = !faults.isAbsent(node, time);
      if (wasUp === isUp && !forgets) return;
      tally.advance(time);
      exclusions.change(node, time, forgets);
      if (wasUp) countView(node, -1, time);
      if (forgets) {
        beliefs.clear(node);
        outdated.restart(node, time);
        started[node] = Math.max(1, time);
      }
      if (isUp) countView(node, 1, time);
      if (wasUp !== isUp) tally.toggle(node);
      if (isUp) for (const departures of [detections, leaves]) departures.drop(node);
      else if (wasUp) (faults.isCrashed(node, time) ? detections : leaves).add(node, time);
      updateDetection(node, time);
      watchAgreement(time);
    },
    recover(time) {
      recovered = time;
      watchAgreement(time);
    },
    end(time) {
      tally.advance(time);
      const overlay = isFull ? null : summarizeOverlay(beliefs, up);
      const isWhole = overlay === null ? isRight() : overlay.largestPart === overlay.nodes;
      const final = { time, up, beliefs, lacksAddress: outdated.has, since: exclusions.since };
      return {
        ...detections.end(),
        ...alarms,
        ...leaves.end(),
        agreed,
        overlay,
        upTime: tally.upTime() / 1000,
        wrongShare: isFull ? tally.wrongShare() : null,
        isWhole,
        isSplit: !isWhole && (isFull ? areFullViewsSplit : arePartialViewsSplit)(final, faults),
        longestExclusion: exclusions.findLongest(time) / 1000,
        restarts: tally.restarts(),
      };
    },
  };
}

/**
 * Creates the implementation of `MembershipNode.contact`, which chooses the node through which another node joins. It
 * prefers the nodes that have been running longest. A recently started node is a poor choice, because its own join may
 * still fail. That node would then be cut off from the rest, along with all nodes that joined through it.
 */
function createContacts(
  { configuration, faults, repetition }: RunContext,
  up: Uint8Array,
  started: Float64Array,
): Views['contact'] {
  const draw = createDraws(deriveStreamKey(configuration, Purpose.contact, repetition), up.length);
  return (node, time) => {
    const isFirst = time === 0 && faults.isFounder(node);
    if (!isFirst && faults.contact !== null && faults.contact !== node) return faults.contact;
    const among = isFirst ? node : up.length;
    const isOpen = (peer: number) => peer < among && peer !== node && up[peer] === 1;
    for (let tries = 0; tries < CONTACT_DRAWS; tries++) {
      const peer = Math.floor(draw(node) * among);
      if (isOpen(peer) && started[peer] === 0) return peer;
    }
    const open = [...up.keys()].filter(isOpen);
    const earliest = open.reduce((min, peer) => Math.min(min, started[peer]), Infinity);
    const eldest = open.filter((peer) => started[peer] === earliest);
    return eldest[earliest === 0 ? Math.floor(draw(node) * eldest.length) : 0];
  };
}

/**
 * Creates running totals of the beliefs held by nodes that are up, so that no event has to scan all pairs of nodes. The
 * returned `toggle` method modifies the `up` array.
 */
function createTally(up: Uint8Array, isFull: boolean, warmUp: number) {
  /**
   * For each peer and belief, the number of nodes that hold that belief about the peer. The count for `unknown` is not
   * maintained.
   */
  const counts = new Int32Array(BELIEFS.length * up.length);
  const count = (node: number, belief: number) => counts[BELIEFS.length * node + belief];
  const listing = (node: number) => count(node, ALIVE) + count(node, SUSPECT);
  /**
   * The total number of entries in all views. Index 0 counts the entries for nodes that are down, and index 1 counts
   * the entries for nodes that are up.
   */
  const entries = [0, 0];
  let upCount = up.reduce((sum, flag) => sum + flag, 0);
  let suspects = 0;
  let since = warmUp;
  let upTime = 0;
  let wrongTime = 0;
  const hasJoined = up.slice();
  let restarts = 0;
  const wrong = () => upCount * (upCount - 1) - entries[1] + entries[0];

  function add(node: number, belief: number, amount: number): void {
    if (belief === UNKNOWN) return;
    counts[BELIEFS.length * node + belief] += amount;
    if (belief <= SUSPECT) entries[up[node]] += amount;
    if (belief === SUSPECT) suspects += amount;
  }

  for (let node = 0; isFull && node < up.length; node++) add(node, ALIVE, up[node] * (upCount - 1));
  return {
    count,
    listing,
    add,
    /** Toggles a node between up and down. */
    toggle(node: number): void {
      entries[up[node]] -= listing(node);
      up[node] ^= 1;
      entries[up[node]] += listing(node);
      upCount += up[node] === 1 ? 1 : -1;
      restarts += up[node] & hasJoined[node];
      hasJoined[node] = 1;
    },
    /** Accumulates the time-weighted totals up to `time`. Call this before changing the tally. */
    advance(time: number): void {
      if (time <= since) return;
      upTime += upCount * (time - since);
      wrongTime += wrong() * (time - since);
      since = time;
    },
    isRight: () => wrong() === 0,
    hasSuspects: () => suspects > 0,
    upTime: () => upTime,
    restarts: () => restarts,
    wrongShare: () => wrongTime && wrongTime / upTime / (up.length - 1),
  };
}

function checkPeer(node: number, peer: number, nodeCount: number): number {
  if (peer >>> 0 === peer && peer < nodeCount && peer !== node) return peer;
  throw new Error(`the peer is ${peer}, but must be another node, from 0 to ${nodeCount - 1}`);
}
