import { GossipError } from '../../base/errors/index.ts';
import type { Link, Meeting } from '../../simulator/engine/index.ts';
import type { Message } from '../../simulator/model/index.ts';
import {
  type ExchangeReply,
  type ExchangeRequest,
  type ExchangeResult,
  refused,
  type Transport,
  TransportError,
} from '../transport/index.ts';
import type { Configured } from './configuration.ts';
import type { TrafficMeter } from './run-traffic.ts';

export interface CurrentRun {
  /** The index of this run among the concurrent runs. */
  readonly lane: number;
  /**
   * Returns a counter that identifies the current run. A reply is ignored if the counter has changed since its request
   * was sent.
   */
  run(): number;
  repetition(): number;
  /** Creates an empty message with room for as many numbers as this simulation's nodes send in an exchange. */
  createMessage(): Message;
  /** Returns the traffic meter for the rounds in progress. */
  meter(): TrafficMeter;
  /** Called when an exchange fails permanently. */
  fail(error: GossipError): void;
}

/** The timeout of one attempt, in milliseconds. It is long because an exchange may wait for the partner's turn. */
const EXCHANGE_TIMEOUT_MS = 20_000;

/** Creates a link that sends each exchange to the host of the partner node. */
export function linkToPeers(transport: Transport, to: Configured, current: CurrentRun): Link {
  const peerOf = createAddressLookup(to);

  function send(
    peer: string,
    request: ExchangeRequest,
    done: (reply: ExchangeReply) => void,
  ): void {
    const sentIn = current.run();
    const onResult = (result: ExchangeResult) => {
      if (current.run() !== sentIn) return;
      if (result instanceof TransportError) current.fail(createExchangeError(request, result));
      else done(result);
    };
    transport.send(
      peer,
      request,
      onResult,
      EXCHANGE_TIMEOUT_MS,
      current.meter().costOf(request.round),
    );
  }

  const identifyExchange = (meeting: Meeting) => ({
    ...meeting,
    epoch: Number(to.epoch),
    lane: current.lane,
    repetition: current.repetition(),
  });

  return {
    exchange(meeting, message, onReply) {
      const sentAt = performance.now();
      const request = {
        ...identifyExchange(meeting),
        ...toExchangePayload(message),
        pickOnly: false,
      };
      send(peerOf(meeting.partner), request, (answer) => {
        current.meter().onReply(sentAt);
        const reply = readInto(current.createMessage(), answer);
        if (reply instanceof TransportError) current.fail(createExchangeError(request, reply));
        else onReply(reply);
      });
    },
    announce(meeting, isRequestSent, onAnnounced) {
      const recipients = findPeersToNotify(to, meeting, isRequestSent);
      let remaining = recipients.length;
      if (remaining === 0) queueMicrotask(onAnnounced);
      for (const peer of recipients) {
        send(peer, { ...identifyExchange(meeting), value: 0, pickOnly: true }, () => {
          if (--remaining === 0) onAnnounced();
        });
      }
    },
  };
}

/** Creates the error for an exchange that has failed permanently, which fails the run. */
function createExchangeError(
  { initiator, partner, round }: ExchangeRequest,
  error: TransportError,
): GossipError {
  return new GossipError(
    'failed',
    `round ${round}: the exchange of node ${initiator} with node ${partner} failed: ${error.message}`,
    { cause: error },
  );
}

/** Returns a function that looks up the address of the host of a node. */
function createAddressLookup({ peers, graph }: Configured): (node: number) => string {
  const holder = new Uint32Array(graph.nodeCount);
  for (const [index, { first, end }] of peers.entries()) holder.fill(index, first, end);
  return (node) => peers[holder[node]].address;
}

/**
 * Returns the addresses of the hosts that must be told which partner an initiator has picked: the hosts of all its
 * neighbors. The partner's host is left out because the exchange request informs it, unless the request is lost or both
 * nodes are on the same host.
 */
function findPeersToNotify(
  { peers, graph }: Configured,
  { initiator, partner }: Meeting,
  isRequestSent: boolean,
): string[] {
  const hostOf = (node: number) => peers.find(({ first, end }) => node >= first && node < end)!;
  const { offsets, neighbors } = graph;
  const recipients = new Set<string>();
  for (const neighbor of neighbors.subarray(offsets[initiator], offsets[initiator + 1])) {
    recipients.add(hostOf(neighbor).address);
  }
  const isInformed = isRequestSent && hostOf(partner) !== hostOf(initiator);
  if (isInformed) recipients.delete(hostOf(partner).address);
  return [...recipients];
}

/** Converts a node's message to the numbers and flags that hosts send each other. */
export function toExchangePayload({ numbers, flags }: Message): ExchangeReply {
  const [value = 0, ...further] = numbers;
  return { value, ...(further.length > 0 && { further }), ...(flags !== 0 && { flags }) };
}

/**
 * Copies received numbers and flags into `message`. Returns an error if the count of numbers does not match the
 * message's length.
 */
export function readInto(
  message: Message,
  { value, further = [], flags = 0 }: ExchangeReply,
): Message | TransportError {
  if (1 + further.length !== message.numbers.length) {
    return refused(
      'unspecified',
      `an exchange of this simulation must carry ${message.numbers.length} numbers, not ${1 + further.length}`,
    );
  }
  message.flags = flags;
  message.numbers.set(further, 1);
  message.numbers[0] = value;
  return message;
}
