import { create, fromBinary, type MessageInitShape, toBinary } from '@bufbuild/protobuf';
import type { BinaryWriter } from '@bufbuild/protobuf/wire';
import {
  type PeerFrame,
  PeerFrameSchema,
  PeerRefusalReason,
  type PeerReply,
  type PeerRequest,
} from '../../base/gen/gossip/v1/peer_pb.ts';
import type { ExchangeReply, ExchangeRequest } from './transport.ts';
import { garbage, type RefusalReason, refused, type TransportError } from './transport-error.ts';

/** The supported version of proto/gossip/v1/peer.proto. */
export const VERSION = 1;

/** Maximum length of a refusal's text, in UTF-16 units. It keeps refusals within the limit of `framing.ts`. */
const LONGEST_TEXT = 1024;

const REASONS: Record<RefusalReason, PeerRefusalReason> = {
  unspecified: PeerRefusalReason.UNSPECIFIED,
  'wrong-token': PeerRefusalReason.WRONG_TOKEN,
  'wrong-version': PeerRefusalReason.WRONG_VERSION,
  'old-epoch': PeerRefusalReason.OLD_EPOCH,
  stale: PeerRefusalReason.STALE,
  'unknown-node': PeerRefusalReason.UNKNOWN_NODE,
  overloaded: PeerRefusalReason.OVERLOADED,
  'not-configured': PeerRefusalReason.NOT_CONFIGURED,
  stopping: PeerRefusalReason.STOPPING,
};

const REASON_OF = new Map(
  Object.entries(REASONS).map(([reason, code]) => [code, reason as RefusalReason]),
);

/** Appends the frame that opens a connection. */
export function writeHello(frames: BinaryWriter, token: string): void {
  write(frames, { body: { case: 'hello', value: { token, version: VERSION } } });
}

/** Appends a request. */
export function writeRequest(frames: BinaryWriter, id: number, request: ExchangeRequest): void {
  const further = [...(request.further ?? [])];
  const value = { ...request, further, epoch: BigInt(request.epoch) };
  write(frames, { id, body: { case: 'request', value } });
}

/** Appends a reply with the partner's half. */
export function writeReply(frames: BinaryWriter, id: number, reply: ExchangeReply): void {
  write(frames, {
    id,
    body: { case: 'reply', value: { ...reply, further: [...(reply.further ?? [])] } },
  });
}

/** Appends a refusal of a request, or of the connection if id is 0. */
export function writeRefusal(frames: BinaryWriter, id: number, error: TransportError): void {
  const reason = REASONS[error.refusal ?? 'unspecified'];
  const text = error.message.slice(0, LONGEST_TEXT).toWellFormed();
  write(frames, { id, body: { case: 'refusal', value: { reason, text } } });
}

function write(frames: BinaryWriter, frame: MessageInitShape<typeof PeerFrameSchema>): void {
  frames.bytes(toBinary(PeerFrameSchema, create(PeerFrameSchema, frame)));
}

/**
 * Decodes a frame without its length.
 *
 * @throws TransportError `garbage`
 */
export function readFrame(bytes: Uint8Array): PeerFrame {
  try {
    return fromBinary(PeerFrameSchema, bytes, { readUnknownFields: false });
  } catch {
    throw garbage('invalid frame');
  }
}

/**
 * Converts a message to a request for handlers.
 *
 * @throws TransportError `garbage`
 */
export function requestOf(message: PeerRequest): ExchangeRequest {
  const { lane, repetition, round, turn, initiator, partner, pickOnly } = message;
  const epoch = Number(message.epoch);
  if (!Number.isSafeInteger(epoch)) throw garbage(`epoch ${message.epoch} is greater than 2^53-1`);
  const named = { epoch, lane, repetition, round, turn, initiator, partner, pickOnly };
  return { ...named, ...numbersOf(message) };
}

/** Converts a message to a reply for initiators. */
export function replyOf(message: PeerReply): ExchangeReply {
  return numbersOf(message);
}

/** Returns the numbers and flags of a message. Plain exchanges have only a value. */
function numbersOf({ value, further, flags }: PeerRequest | PeerReply): ExchangeReply {
  return { value, ...(further.length > 0 && { further }), ...(flags !== 0 && { flags }) };
}

/** Converts a refusal to an error for initiators. Unknown reasons of later versions become `unspecified`. */
export function refusalOf(reason: PeerRefusalReason, text: string): TransportError {
  return refused(REASON_OF.get(reason) ?? 'unspecified', text);
}
