import { GossipError } from '../../../base/errors/index.ts';
import type { Link, Meeting } from '../../../engine/index.ts';
import type { Message } from '../../../model/index.ts';
import {
  type ExchangeReply,
  type ExchangeRequest,
  type ExchangeResult,
  refused,
  type Transport,
  TransportError,
} from '../../transport/index.ts';
import type { Configured } from './configuration.ts';
import type { TrafficMeter } from './run-traffic.ts';

/** The current run, and listeners for its exchanges. */
export interface CurrentRun {
  /** Its index among the concurrent runs. */
  readonly lane: number;
  /** Returns the number of runs so far. Replies to an earlier run are ignored. */
  run(): number;
  repetition(): number;
  /** Creates an empty message of the length that these nodes exchange. */
  createMessage(): Message;
  /** Returns the meter of the rounds in progress. */
  meter(): TrafficMeter;
  /** Called when an exchange fails for good. */
  fail(error: GossipError): void;
}

/** Deadline of an attempt, in milliseconds. It is long, since an exchange may wait for the partner's turn. */
const EXCHANGE_DEADLINE = 20_000;

/** Creates a link to the hosts of all nodes by their addresses. */
export function linkToPeers(transport: Transport, to: Configured, current: CurrentRun): Link {
  const peerOf = addresses(to);

  function send(
    peer: string,
    request: ExchangeRequest,
    done: (reply: ExchangeReply) => void,
  ): void {
    const sentIn = current.run();
    const onResult = (result: ExchangeResult) => {
      if (current.run() !== sentIn) return;
      if (result instanceof TransportError) current.fail(unsettled(request, result));
      else done(result);
    };
    transport.send(
      peer,
      request,
      onResult,
      EXCHANGE_DEADLINE,
      current.meter().costOf(request.round),
    );
  }

  const nameOf = (meeting: Meeting) => ({
    ...meeting,
    epoch: Number(to.epoch),
    lane: current.lane,
    repetition: current.repetition(),
  });

  return {
    exchange(meeting, message, onReply) {
      const sentAt = performance.now();
      const request = { ...nameOf(meeting), ...exchangedOf(message), pickOnly: false };
      send(peerOf(meeting.partner), request, (answer) => {
        current.meter().onReply(sentAt);
        const reply = readInto(current.createMessage(), answer);
        if (reply instanceof TransportError) current.fail(unsettled(request, reply));
        else onReply(reply);
      });
    },
    announce(meeting, isAsked, onTold) {
      const told = peersToTell(to, meeting, isAsked);
      let left = told.length;
      if (left === 0) queueMicrotask(onTold);
      for (const peer of told) {
        send(peer, { ...nameOf(meeting), value: 0, pickOnly: true }, () => {
          if (--left === 0) onTold();
        });
      }
    },
  };
}

/** Returns the error of a run whose exchange failed after all retries. */
function unsettled(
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
function addresses({ peers, graph }: Configured): (node: number) => string {
  const holder = new Uint32Array(graph.nodeCount);
  for (const [index, { first, end }] of peers.entries()) holder.fill(index, first, end);
  return (node) => peers[holder[node]].address;
}

/**
 * Returns the peers to which a pick must be announced: all hosts of the initiator's neighbors. The partner's host is
 * left out if the exchange itself informs it. This is not the case within one host, or if the request is lost.
 */
function peersToTell(
  { peers, graph }: Configured,
  { initiator, partner }: Meeting,
  isAsked: boolean,
): string[] {
  const holderOf = (node: number) => peers.find(({ first, end }) => node >= first && node < end)!;
  const { offsets, neighbors } = graph;
  const told = new Set<string>();
  for (const neighbor of neighbors.subarray(offsets[initiator], offsets[initiator + 1])) {
    told.add(holderOf(neighbor).address);
  }
  const isInformed = isAsked && holderOf(partner) !== holderOf(initiator);
  if (isInformed) told.delete(holderOf(partner).address);
  return [...told];
}

/** Returns a message of a node as the numbers and flags that hosts send each other. */
export function exchangedOf({ numbers, flags }: Message): ExchangeReply {
  const [value = 0, ...further] = numbers;
  return { value, ...(further.length > 0 && { further }), ...(flags !== 0 && { flags }) };
}

/** Fills `message` with received numbers and flags. Returns an error if it has another length. */
export function readInto(
  message: Message,
  { value, further = [], flags = 0 }: ExchangeReply,
): Message | TransportError {
  if (1 + further.length !== message.numbers.length) {
    return refused(
      'unspecified',
      `an exchange of this simulation has ${message.numbers.length} numbers, not ${1 + further.length}`,
    );
  }
  message.flags = flags;
  message.numbers.set(further, 1);
  message.numbers[0] = value;
  return message;
}
