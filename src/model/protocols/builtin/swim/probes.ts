/** The failure detector: direct and indirect probes. */
import { sendProbe } from './gossip.ts';
import { chooseMembers, nextMember, restartPass, SUSPECT } from './members.ts';
import { accusationBytes, BUNDLE, CHECKSUM, PART, probeBytes } from './packets.ts';
import {
  changeHealth,
  incarnationOf,
  isAlivePeer,
  isGone,
  isLongGone,
  type Node,
  type Probe,
  statusOf,
  type Timer,
  untilTick,
} from './state.ts';
import { onSuspect } from './updates.ts';

/** The timer of the probe interval. */
export const TICK: Timer = { kind: 'tick' };

/** Begins the next probe, or remembers to do so when the current one ends. */
export function onTick(node: Node): void {
  const { state } = node;
  node.setTimer(untilTick(node.now, state.phase, node.parameters.probeInterval), TICK);
  if (state.probe === null) beginProbe(node);
  else state.isTickMissed = true;
}

function nextTarget(node: Node): number | undefined {
  const { members } = node.state;
  for (let passes = 0; passes < 2; passes++) {
    while (members.cursor < members.length) {
      const member = nextMember(node, members);
      if (member !== node.id && !isGone(node, member)) return member;
    }
    restartPass(members, (member) => isLongGone(node, member));
  }
  return undefined;
}

function beginProbe(node: Node): void {
  const { state, parameters } = node;
  const target = nextTarget(node);
  if (target === undefined) return;
  const [sequence, incarnation] = [++state.sequence, incarnationOf(node, target)];
  // Add one microsecond, so that a deadline that coincides with a tick fires after that tick.
  const deadline = (state.health + 1) * parameters.probeInterval + 0.001;
  const timeout = Math.min(parameters.probeTimeout, deadline);
  const rest = deadline - timeout;
  state.probe = {
    kind: 'probe',
    target,
    incarnation,
    sequence,
    rest,
    helpers: null,
    nacks: 0,
    isReachedByTcp: false,
  };
  node.setTimer(timeout, state.probe);
  if (!parameters.lifeguard || statusOf(node, target) !== SUSPECT) {
    sendProbe(node, target, 'ping', sequence);
    return;
  }
  const news = [{ status: SUSPECT, member: target, incarnation, detail: node.id }];
  const parts = probeBytes('ping', sequence) + accusationBytes(incarnation) + 2 * PART;
  node.sendDatagram(target, { kind: 'ping', sequence, target, news }, BUNDLE + parts + CHECKSUM);
}

/** Handles the timeout of the direct ping, and later the deadline of the whole probe. */
export function onProbeTimer(node: Node, probe: Probe): void {
  if (probe !== node.state.probe) return;
  if (probe.helpers === null) askHelpers(node, probe);
  else if (probe.isReachedByTcp) endProbe(node, -1);
  else {
    const { target, incarnation, helpers, nacks } = probe;
    node.accuse(target);
    // Use the target's incarnation number from when the probe started. If the target has refuted a suspicion since
    // then, its incarnation number is now higher, and `onSuspect` ignores this suspicion as stale.
    onSuspect(node, { status: SUSPECT, member: target, incarnation, detail: node.id });
    endProbe(node, helpers === 0 ? 1 : helpers - nacks);
  }
}

function askHelpers(node: Node, probe: Probe): void {
  const { target, sequence } = probe;
  const { indirectChecks, tcpFallback } = node.parameters;
  const isHelper = (member: number) => member !== target && isAlivePeer(node, member);
  const helpers = chooseMembers(node, node.state.members, indirectChecks, isHelper);
  for (const helper of helpers) sendProbe(node, helper, 'ping_req', sequence, target);
  if (tcpFallback) node.dial(target, { kind: 'tcp_ping', sequence }, probeBytes('ping', sequence));
  probe.helpers = helpers.length;
  node.setTimer(probe.rest, probe);
}

function endProbe(node: Node, change: number): void {
  const { state } = node;
  changeHealth(node, change);
  state.probe = null;
  if (state.isTickMissed) beginProbe(node);
  state.isTickMissed = false;
}

/** Pings `target` on behalf of `prober`. */
export function onPingRequest(node: Node, prober: number, sequence: number, target: number): void {
  const relaySequence = ++node.state.sequence;
  node.state.relays.set(relaySequence, { prober, sequence });
  node.setTimer(node.parameters.probeTimeout, { kind: 'relay', sequence: relaySequence });
  sendProbe(node, target, 'ping', relaySequence);
}

/** Ends the node's own probe, or passes the ack on to the node that asked for the ping. */
export function onAck(node: Node, sequence: number): void {
  if (node.state.probe?.sequence === sequence) endProbe(node, -1);
  else endRelay(node, sequence, 'ack');
}

/** Gives up a ping on behalf of another node. */
export function onRelayTimeout(node: Node, sequence: number): void {
  if (node.parameters.lifeguard) endRelay(node, sequence, 'nack');
  else node.state.relays.delete(sequence);
}

function endRelay(node: Node, sequence: number, answer: 'ack' | 'nack'): void {
  const relay = node.state.relays.get(sequence);
  if (relay === undefined) return;
  node.state.relays.delete(sequence);
  sendProbe(node, relay.prober, answer, relay.sequence);
}
