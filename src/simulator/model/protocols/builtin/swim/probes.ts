/** The failure detector: direct and indirect probes. */
import { sendProbe } from './gossip.ts';
import { chooseMembers, nextMember, restartPass, SUSPECT } from './members.ts';
import {
  accusationBytes,
  BUNDLE,
  CHECKSUM,
  COORDINATE_BYTES,
  type MembershipUpdate,
  PART,
  type ProbeKind,
  probeBytes,
} from './packets.ts';
import {
  addressed,
  atAddress,
  changeHealth,
  incarnationOf,
  isAlivePeer,
  isFormerName,
  isGone,
  isLongGone,
  listedAddress,
  type Node,
  type Probe,
  type ProbeMessage,
  statusOf,
  type Timer,
  untilTick,
} from './state.ts';
import { onSuspect } from './updates.ts';

/** The timer of the probe interval. */
export const TICK: Timer = { kind: 'tick' };

const createPacket = (kind: ProbeKind, sequence: number, target: number): ProbeMessage => ({
  kind,
  sequence,
  target,
  news: null,
});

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
  const sequence = ++state.sequence;
  const incarnation = incarnationOf(node, target);
  const address = listedAddress(node, target);
  // Add one microsecond, so that a deadline that coincides with a tick fires after that tick.
  const deadline = (state.health + 1) * parameters.probeInterval + 0.001;
  const timeout = Math.min(parameters.probeTimeout, deadline);
  const rest = deadline - timeout;
  state.probe = {
    kind: 'probe',
    target,
    incarnation,
    address,
    sequence,
    rest,
    helpers: null,
    nacks: 0,
    isReachedByTcp: false,
  };
  node.setTimer(timeout, state.probe);
  if (!parameters.lifeguard || statusOf(node, target) !== SUSPECT) {
    sendProbe(node, target, address, createPacket('ping', sequence, target));
    return;
  }
  const news = [toSuspicion(node, state.probe)];
  const parts = probeBytes('ping', sequence) + accusationBytes(incarnation) + 2 * PART;
  node.sendDatagram(
    target,
    addressed({ kind: 'ping', sequence, target, news }, address),
    BUNDLE + parts + CHECKSUM,
  );
}

/** Handles the timeout of the direct ping, and later the deadline of the whole probe. */
export function onProbeTimer(node: Node, probe: Probe): void {
  if (probe !== node.state.probe) return;
  if (probe.helpers === null) askHelpers(node, probe);
  else if (probe.isReachedByTcp) endProbe(node, -1);
  else {
    const { target, address, helpers, nacks } = probe;
    if (!isFormerName(node, target, address)) node.accuse(target);
    onSuspect(node, toSuspicion(node, probe));
    endProbe(node, helpers === 0 ? 1 : helpers - nacks);
  }
}

/**
 * Returns the suspicion of a probe's target, with its incarnation number from when the probe started. If the target has
 * refuted a suspicion since then, its incarnation number is now higher, and this one is ignored as stale.
 */
function toSuspicion(node: Node, { target, incarnation, address }: Probe): MembershipUpdate {
  return atAddress({ status: SUSPECT, member: target, incarnation, detail: node.id }, address);
}

function askHelpers(node: Node, probe: Probe): void {
  const { target, sequence, address } = probe;
  const { indirectChecks, tcpFallback } = node.parameters;
  const isHelper = (member: number) => member !== target && isAlivePeer(node, member);
  const helpers = chooseMembers(node, node.state.members, indirectChecks, isHelper);
  for (const helper of helpers) {
    const request = createPacket('ping_req', sequence, target);
    if (address !== 0) request.targetAddress = address;
    sendProbe(node, helper, listedAddress(node, helper), request);
  }
  if (tcpFallback)
    node.dial(
      target,
      addressed({ kind: 'tcp_ping', sequence }, address),
      probeBytes('ping', sequence),
    );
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

/** Acknowledges a ping. Like every reply, the ack goes to the sender's real address, whatever the member list says. */
export function onPing(node: Node, from: number, sequence: number): void {
  const payloadBytes = node.parameters.coordinates ? COORDINATE_BYTES : 0;
  sendProbe(node, from, node.addressOf(from), createPacket('ack', sequence, from), payloadBytes);
}

/** Pings a member on behalf of `prober`. */
export function onPingRequest(
  node: Node,
  prober: number,
  { sequence, target, targetAddress = 0 }: ProbeMessage,
): void {
  const relaySequence = ++node.state.sequence;
  node.state.relays.set(relaySequence, { prober, sequence });
  node.setTimer(node.parameters.probeTimeout, { kind: 'relay', sequence: relaySequence });
  sendProbe(node, target, targetAddress, createPacket('ping', relaySequence, target));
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
  const { prober } = relay;
  sendProbe(node, prober, node.addressOf(prober), createPacket(answer, relay.sequence, prober));
}
