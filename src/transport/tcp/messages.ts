/**
 * The messages of an exchange over TCP. The initiator sends `name:value`. The partner keeps the smaller of the two
 * values and replies with `name:value`.
 *
 * In the original Python implementation, each side writes once, reads once, and closes the connection. Nothing marks the
 * end of a message, so one that arrives in pieces can be misread. It ignores whitespace around the value, however, and
 * Gossip frames messages with that: a tab before the value announces that a line break follows it. A reply is framed
 * only if the request was.
 *
 * Between nodes that have a period, the value is replaced by `~` and the sealed text, and is always framed.
 */
import { isPlainMessage, MAX_SEALED_BYTES, type PeerMessage } from '../transport.ts';

/** What stands before and after the value. */
const FRAMINGS = {
  /** The form of the original. The connection ends with the reply. */
  none: ['', ''],
  /** The connection can carry another exchange. */
  'keep-alive': ['\t', '\n'],
  /** The connection ends with the reply. */
  close: ['\t', '\r\n'],
} as const;

/** A node that stops sends this on a connection that it kept, and ignores any request that it has not answered yet. */
export const GOODBYE = '\n';

/** A node with a period sends this while a request keeps arriving, because its sender sees nothing of that. */
export const PROGRESS = ' ';

/** A node with a period sends this before it closes, if it cannot open a sealed message. A proxy would only close. */
export const REFUSAL = 'refused\n';

export type Framing = keyof typeof FRAMINGS;

export interface ReceivedMessage {
  /** Null if it is invalid. */
  readonly message: PeerMessage | null;
  readonly framing: Framing;
}

/** Maximum message length that nodes of the original Python implementation read, in bytes. */
export const MAX_PLAIN_BYTES = 1024;
/** Matches each beginning of a framed message. */
const INCOMPLETE = /^[^:\n]*(:(\t[^\n]*)?)?$/;
const SEALED = /^([^:\n]{1,255}):\t~([\w+/=]+)(\r?\n)$/;
const INVALID: ReceivedMessage = { message: null, framing: 'none' };
const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Returns the text of a message, which is sent as UTF-8. */
export function formatPeerMessage(message: PeerMessage, framing: Framing): string {
  const [before, after] = FRAMINGS[framing];
  const content = 'sealed' in message ? `~${message.sealed}` : message.value;
  return `${message.name}:${before}${content}${after}`;
}

/** Takes the next bytes of one message. */
export type MessageReader = (piece: Buffer) => ReceivedMessage | 'incomplete';

/** Starts to read a message of a node without a period. */
export function readPlain(): MessageReader {
  let bytes: Buffer = Buffer.alloc(0);
  return (piece) => {
    bytes = bytes.length === 0 ? piece : Buffer.concat([bytes, piece]);
    return parsePeerMessage(bytes);
  };
}

/** Starts to read a sealed message. It looks at each byte only a few times, however small the pieces are. */
export function readSealed(): MessageReader {
  let text = '';
  return (piece) => {
    const isHead = text.length < MAX_PLAIN_BYTES;
    text += piece.toString('latin1');
    // An unframed message would never end.
    if (text.length > MAX_SEALED_BYTES || (isHead && /:([^\t]|\t[^~])/.test(text))) return INVALID;
    if (!piece.includes('\n')) return 'incomplete';
    const [, name, sealed, after] = SEALED.exec(text) ?? [];
    if (name === undefined) return INVALID;
    return { message: { name, sealed }, framing: after === '\n' ? 'keep-alive' : 'close' };
  };
}

/** Parses the bytes that have arrived since the last message. Whitespace around the value is ignored. */
export function parsePeerMessage(bytes: Buffer): ReceivedMessage | 'incomplete' {
  if (bytes.length > MAX_PLAIN_BYTES) return INVALID;
  // A piece may end within a character, so it cannot be decoded yet.
  if (INCOMPLETE.test(bytes.toString('latin1'))) return 'incomplete';
  let text: string;
  try {
    text = utf8.decode(bytes);
  } catch {
    return INVALID;
  }
  const match = /^([^:]+):(\s*)([+-]?\d+)(\s*)$/.exec(text);
  if (match === null) return INVALID;
  const [, name, before, digits, after] = match;
  // Adding 0 converts -0 to 0.
  const message = { name, value: Number(digits) + 0 };
  if (!isPlainMessage(message)) return INVALID;
  if (before !== '\t') return { message, framing: 'none' };
  return { message, framing: after === '\n' ? 'keep-alive' : 'close' };
}
