/**
 * Lets a message over TCP prove a token without sending it: the sender's name is followed by `@` and an HMAC of the
 * message. Repeating a recorded message can only offer a value that a node has had.
 */
import { createHmac } from 'node:crypto';
import { tokensMatch } from '../../server/token.ts';
import type { PeerMessage } from '../transport.ts';

/** The number of hexadecimal digits of HMAC-SHA-256 that a message carries. */
const PROOF_LENGTH = 32;

/** Returns the message with its proof, or unchanged if there is no token. */
export function addProof(message: PeerMessage, token?: string): PeerMessage {
  if (token === undefined) return message;
  const { name, value } = message;
  const proof = createHmac('sha256', token).update(`${name}:${value}`).digest('hex');
  return { name: `${name}@${proof.slice(0, PROOF_LENGTH)}`, value };
}

/** Undoes `addProof`. Returns null if the message does not prove the token. */
export function removeProof(message: PeerMessage, token?: string): PeerMessage | null {
  if (token === undefined) return message;
  const plain = { name: message.name.split('@')[0], value: message.value };
  return tokensMatch(addProof(plain, token).name, message.name) ? plain : null;
}
