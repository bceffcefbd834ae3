/** Encrypts and authenticates notes, in the format that note.proto describes. */
import { create, fromBinary, type MessageInitShape, toBinary } from '@bufbuild/protobuf';
import { fromBase64, toBase64 } from '@exodus/bytes/base64.js';
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes, randomBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { type Note, NoteSchema, type Span, type Write } from '../../base/gen/gossip/v1/note_pb.ts';
import { isName } from '../../base/schema/index.ts';
import { isSealedMessage, type SealedMessage } from '../../transport/transport.ts';

/** Raise it when nodes with the last number would misunderstand a note. */
export const NOTE_PROTOCOL = 2;
/** No protobuf message begins with 0, so a node from before the numbers takes nothing from such a text. */
const PREAMBLE = Uint8Array.of(0, NOTE_PROTOCOL);
const START_BYTES = 12;
/** The start, and a counter of 48 bits. Unlike random nonces, a counter does not limit a key to 2^32 messages. */
const HEADER_BYTES = 18;
const NONCE_BYTES = 12;
/** The length of a start and of a header in base64. */
const START_LENGTH = 16;
const HEADER_LENGTH = 24;
/** The decoder skips whitespace and padding, with which a reply could be bound to only a part of its request's header. */
const HEADER = /^[A-Za-z0-9+/]{24}/;
/** Twice the most members. Beyond it, keys are derived again. */
const MAX_KEYS = 4096;
/** No answer has more. Each may cost its receiver a pass over the store. */
const MAX_RANGES = 2048;
/** Far beyond any that users can give, but times can still be added to it. */
const MAX_TTL_MS = 2 ** 48;
const NO_BYTES = new Uint8Array();
const INFO = utf8ToBytes(NoteSchema.typeName);

export type NoteInit = Omit<MessageInitShape<typeof NoteSchema>, '$typeName'>;

/** One start of a node. */
export interface Sender {
  readonly name: string;
  readonly origin: number;
  /** What it calls itself, if this node knows it only by its address, which is then `name`. */
  readonly ownName?: string;
}

/** An authenticated note. */
export interface Opened {
  readonly sender: Sender;
  readonly protocol: number;
  /** Empty unless the protocol is this node's. */
  readonly note: Note;
}

/** The key of one start of a node. A reply names its request, so that neither an old reply nor a request passes for it. */
export interface Seal extends Sender {
  seal(note: NoteInit, request?: SealedMessage): SealedMessage;
  /** Returns null unless the message is a valid note that was sealed with one of the tokens. */
  open(message: unknown, request?: SealedMessage): Opened | null;
}

/**
 * Draws a start for a node.
 *
 * @param tokens those that it accepts. It seals with the first
 */
export function createSeal(name: string, tokens: readonly string[]): Seal {
  const start = randomBytes(START_BYTES);
  const ownKey = deriveKey(tokens[0], start);
  /** The keys of other starts. Only one that has opened a note gets here, so strangers cannot fill it. */
  const keys = new Map<string, Uint8Array>();
  const encodeWrites = createWriteEncoder();
  let counter = 0;

  function decrypt({ name, sealed }: SealedMessage, request?: SealedMessage): Opened {
    const bytes = fromBase64(sealed);
    const id = sealed.slice(0, START_LENGTH);
    const known = keys.get(id);
    const theirs = bytes.subarray(0, START_BYTES);
    for (const key of known ? [known] : tokens.map((token) => deriveKey(token, theirs))) {
      const plain = attempt(() =>
        createCipher(key, bytes, name, request).decrypt(bytes.subarray(HEADER_BYTES)),
      );
      if (plain === null) continue;
      if (keys.size === MAX_KEYS) keys.clear();
      // A slice of the text would keep all of it in memory.
      if (known === undefined) keys.set(toBase64(theirs), key);
      return { sender: { name, origin: toOrigin(theirs) }, ...readText(plain) };
    }
    throw new Error('no token opens the message');
  }

  return {
    name,
    origin: toOrigin(start),
    seal({ writes = [], ...note }, request) {
      const header = new Uint8Array(HEADER_BYTES);
      new DataView(header.buffer).setBigUint64(HEADER_BYTES - 8, BigInt(++counter));
      header.set(start);
      const plain = toBinary(NoteSchema, create(NoteSchema, note));
      const text = createCipher(ownKey, header, name, request).encrypt(
        concatBytes(PREAMBLE, plain, encodeWrites(writes)),
      );
      return { name, sealed: toBase64(concatBytes(header, text)) };
    },
    open(message, request) {
      if (!isSealedMessage(message) || !isName(message.name) || !HEADER.test(message.sealed))
        return null;
      const opened = attempt(() => decrypt(message, request));
      return opened && isValid(opened.note) ? opened : null;
    },
  };
}

/**
 * Returns a function that encodes a note with only writes, which protobuf joins with the note before it. It remembers the
 * latest, because a broadcast sends the same writes to many members.
 */
function createWriteEncoder(): (writes: NonNullable<NoteInit['writes']>) => Uint8Array {
  let latest = { writes: [] as unknown[], bytes: NO_BYTES };
  return (writes) => {
    if (writes.length === 0) return NO_BYTES;
    const isSame =
      writes.length === latest.writes.length &&
      writes.every((write, index) => write === latest.writes[index]);
    if (!isSame)
      latest = { writes: [...writes], bytes: toBinary(NoteSchema, create(NoteSchema, { writes })) };
    return latest.bytes;
  };
}

function readText(text: Uint8Array): Omit<Opened, 'sender'> {
  const protocol = text.length >= PREAMBLE.length && text[0] === 0 ? text[1] : 0;
  if (protocol !== NOTE_PROTOCOL) return { protocol, note: create(NoteSchema) };
  return { protocol, note: fromBinary(NoteSchema, text.subarray(PREAMBLE.length)) };
}

function deriveKey(token: string, start: Uint8Array): Uint8Array {
  return hkdf(sha256, utf8ToBytes(token), start, INFO, 32);
}

function createCipher(key: Uint8Array, header: Uint8Array, name: string, request?: SealedMessage) {
  const answered = fromBase64(request?.sealed.slice(0, HEADER_LENGTH) ?? '');
  const data = concatBytes(Uint8Array.of(request ? 1 : 0), answered, utf8ToBytes(name));
  return chacha20poly1305(key, header.slice(HEADER_BYTES - NONCE_BYTES, HEADER_BYTES), data);
}

function toOrigin(start: Uint8Array): number {
  return Number(new DataView(start.buffer, start.byteOffset).getBigUint64(0) >> 11n);
}

function attempt<Result>(work: () => Result): Result | null {
  try {
    return work();
  } catch {
    return null;
  }
}

/** A number such as NaN would break the order of writes, or the saved state. */
function isValid(note: Note): boolean {
  const { writes, heads, gaps, ranges, repair, position, through, unsaved, floor } = note;
  return (
    [position, through, unsaved, floor, repair?.after ?? 0].every(isCount) &&
    heads.every(
      ({ origin, seq, holes }) => isCount(origin) && isCount(seq) && holes.every(isCount),
    ) &&
    writes.every(isValidWrite) &&
    gaps.every(isValidSpan) &&
    ranges.length <= MAX_RANGES &&
    ranges.every((range) =>
      Number.isFinite(range.fromOrigin + range.fromSeq + range.toOrigin + range.toSeq),
    )
  );
}

function isValidWrite({ stamp, origin, seq, ttlMs, doubtMs, replaced }: Write): boolean {
  const hasCounts = [stamp, origin, seq, ttlMs, doubtMs].every(isCount);
  return (
    hasCounts &&
    Math.max(ttlMs, doubtMs) < MAX_TTL_MS &&
    (replaced === undefined || isValidSpan(replaced))
  );
}

function isValidSpan({ origin, seq, last }: Span): boolean {
  return [origin, seq, last, last - seq].every(isCount);
}

function isCount(number: number): boolean {
  return Number.isSafeInteger(number) && number >= 0;
}
