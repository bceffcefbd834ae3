import { createCipheriv, hkdfSync, randomBytes } from 'node:crypto';
import { create, toBinary } from '@bufbuild/protobuf';
import fc from 'fast-check';
import { NoteSchema } from '../../../src/base/gen/gossip/v1/note_pb.ts';
import { MEMBER_PREFIX } from '../../../src/member/store/write.ts';
import { createSeal, NOTE_PROTOCOL, type NoteInit } from '../../../src/member/wire/seal.ts';
import { EXCHANGE_PATH } from '../../../src/transport/http.ts';
import { formatPeerMessage } from '../../../src/transport/tcp/messages.ts';
import { MAX_SEALED_BYTES, type SealedMessage } from '../../../src/transport/transport.ts';
import { spoiled } from './bytes.ts';
import { http1, http2 } from './http.ts';

/** A node with a period, as its peers know it. */
export interface Receiver {
  readonly name: string;
  readonly origin: number;
  readonly port: number;
  readonly peerPort: number;
  readonly peerToken: string;
  /** The address of a peer that the test has started. */
  readonly peer: string;
}

export const NAMES = ['x', 'y', 'z', 'constructor', '__proto__'];
/** A record without an address makes the node call the name, at its own peer port. */
const OWN_HOST = '127.0.0.1';

/** Most are valid, or the node would refuse nearly all notes before it looks at them. */
const count = fc.oneof(
  { arbitrary: fc.nat(9), weight: 40 },
  { arbitrary: fc.constantFrom(2 ** 32, 2 ** 52, 2 ** 53 - 1), weight: 10 },
  fc.constantFrom(-1, 0.5, 2 ** 53, Infinity, Number.NaN),
);

const label = fc.oneof(
  { arbitrary: fc.constantFrom('', 'east', 'west'), weight: 6 },
  fc.constantFrom('__proto__', 'toString', 'a,b=c', '\x1b[2J', 'x'.repeat(600)),
  fc.string({ unit: 'binary' }),
);
const tags = fc.dictionary(label, label, { maxKeys: 2 });

/** What follows the address in a record. */
const details = fc.oneof(
  fc.constant(''),
  fc
    .record(
      {
        zone: fc.oneof(label, label, fc.jsonValue()),
        tags: fc.oneof(tags, tags, fc.jsonValue()),
        failedAtMs: fc.oneof(count, fc.double(), fc.jsonValue()),
      },
      { requiredKeys: [] },
    )
    .map((fields) => ` ${JSON.stringify(fields)}`),
  fc.constantFrom(
    ' {',
    ' {}\n',
    ' {"failedAtMs":1e999}',
    ' {"failedAtMs":-1e999}',
    ' {"tags":{"a":"\\ud800"}}',
    ' {"__proto__":{"zone":"east"}}',
    ` {"tags":${'['.repeat(10_000)}${']'.repeat(10_000)}}`,
  ),
);

/** Most stamps of records rise from beyond the clock, so that records keep changing, also the receiver's own. */
let records = 0;

/** The node calls the addresses in a note, so each is invalid, its own, or that of the test's peer. */
export function notesOf({ name, origin, port, peerPort, peer }: Receiver): fc.Arbitrary<NoteInit> {
  const member = fc.constantFrom(name, '', OWN_HOST, ...NAMES);
  const address = fc.oneof(
    fc.constant(peer),
    fc.constantFrom(`127.0.0.1:${peerPort}`, `http://127.0.0.1:${port}`, '', '['),
  );
  const contactOf = (one: string) =>
    one === OWN_HOST ? fc.constant(one) : address.map((place) => `${one}=${place}`);
  const contact = member.chain(contactOf);
  const anyOrigin = fc.oneof(count, fc.constant(origin));
  const text = fc.oneof(
    { arbitrary: fc.string({ unit: 'binary', maxLength: 2 }), weight: 20 },
    fc.constantFrom('__proto__', 'x'.repeat(70_000)),
  );
  const flag = fc.boolean();
  const span = fc
    .tuple(anyOrigin, count, count)
    .map(([origin, ...ends]) => ({ origin, seq: Math.min(...ends), last: Math.max(...ends) }))
    // A peer may delete what the owner has written, but not what the owner is yet to write.
    .map((gap) => (gap.origin === origin ? { ...gap, last: 2 ** 52 } : gap));
  const range = fc.record({
    fromOrigin: anyOrigin,
    fromSeq: count,
    toOrigin: fc.oneof(anyOrigin, fc.constant(2 ** 53)),
    toSeq: count,
    sum: fc.nat(2),
    values: flag,
    sent: flag,
  });
  const lifetime = { ttlMs: count, doubtMs: count, owner: member, pinned: flag, replaced: span };
  const write = (key: fc.Arbitrary<string>, value: fc.Arbitrary<string | undefined>) =>
    fc.record(
      { key, value, stamp: count, origin: anyOrigin, seq: count, ...lifetime },
      { requiredKeys: ['key', 'value', 'stamp', 'origin', 'seq'] },
    );
  const entry = write(
    text.filter((key) => !key.startsWith(MEMBER_PREFIX)),
    fc.option(text, { nil: undefined }),
  );
  const membership = member.chain((one) => {
    const place = fc.oneof({ arbitrary: contactOf(one), weight: 9 }, contact);
    const record = fc
      .tuple(fc.constantFrom('', '', '', '?', '?', '??'), place, details)
      .map((parts) => parts.join(''));
    const any = write(fc.constant(MEMBER_PREFIX + one), fc.option(record, { nil: undefined }));
    const winning = any.map((fields) => ({ ...fields, stamp: 2 ** 51 + 2 * records++ }));
    return fc.oneof({ arbitrary: winning, weight: 30 }, any);
  });
  const uint32 = fc.oneof(fc.nat(12), fc.nat(2), fc.nat(2 ** 32 - 1));
  const check = fc.record({ name: member, id: uint32 });
  const counts = fc.array(anyOrigin, { maxLength: 3 });
  const fields = {
    to: fc.constantFrom(name, name, '', 'other'),
    value: fc.integer(),
    hash: fc.double(),
    writes: fc.array(fc.oneof(entry, membership), { maxLength: 4 }),
    heads: fc.array(fc.record({ origin: anyOrigin, seq: count, holes: counts }), { maxLength: 3 }),
    gaps: fc.array(span, { maxLength: 2 }),
    ranges: fc.array(range, { maxLength: 2 }),
    floor: count,
    gapSum: uint32,
    valueSum: uint32,
    doubtSum: uint32,
    leaving: flag,
    identities: fc.array(fc.oneof(fc.nat(2), fc.nat(2 ** 32 - 1)), { maxLength: 20, size: 'max' }),
    moving: flag,
    contact,
    compares: flag,
    repair: fc.record({
      origin: anyOrigin,
      after: count,
      maxBytes: fc.nat(),
      complete: flag,
      doubted: counts,
    }),
    toSeed: flag,
    position: count,
    through: count,
    catchingUp: flag,
    callsBack: flag,
    starting: flag,
    hasEntries: flag,
    receiving: flag,
    foreign: flag,
    unsaved: count,
    unsure: flag,
    checks: fc.oneof(
      // Each check makes two calls, whose replies must not bring more than one on average.
      { arbitrary: fc.array(check, { maxLength: 1 }), weight: 400 },
      fc.array(check, { minLength: 130, maxLength: 130 }),
    ),
    pulled: uint32,
    depth: uint32,
    report: fc.record({ name: member, id: uint32, closed: flag }),
    unreached: flag,
    zone: label,
    tags,
  };
  return fc.record(fields, { requiredKeys: [] });
}

/** Seals a request as note.proto says, with any bytes before the note. */
function sealAfter(preamble: number[], note: NoteInit, name: string, token: string): SealedMessage {
  const header = randomBytes(18);
  const key = hkdfSync('sha256', token, header.subarray(0, 12), 'gossip.v1.Note', 32);
  const text = Buffer.concat([
    Buffer.from(preamble),
    toBinary(NoteSchema, create(NoteSchema, note)),
  ]);
  const cipher = createCipheriv('chacha20-poly1305', Buffer.from(key), header.subarray(6));
  cipher.setAAD(Buffer.from(`\0${name}`), { plaintextLength: text.length });
  const parts = [header, cipher.update(text), cipher.final(), cipher.getAuthTag()];
  return { name, sealed: Buffer.concat(parts).toString('base64') };
}

/**
 * Returns garbage, and notes with hostile fields, under the node's token or another, and of its protocol or another. Only
 * their seals are random.
 */
function sealedMessagesOf(receiver: Receiver): fc.Arbitrary<SealedMessage> {
  const seals = [receiver.name, ...NAMES].map((name) => createSeal(name, [receiver.peerToken]));
  const sealed = fc
    .tuple(fc.nat(seals.length), notesOf(receiver))
    .map(([index, note]) => (seals[index] ?? createSeal('x', ['another'])).seal(note));
  const protocol = fc.constantFrom(0, NOTE_PROTOCOL, NOTE_PROTOCOL + 1, 255);
  const preamble = fc.oneof(
    fc.constantFrom([], [0]),
    protocol.map((number) => [0, number]),
  );
  const ofAnyProtocol = fc
    .tuple(preamble, notesOf(receiver), fc.constantFrom(...NAMES))
    .map((parts) => sealAfter(...parts, receiver.peerToken));
  const text = fc.oneof(
    fc.base64String({ maxLength: 200, size: 'max' }),
    fc.string({ unit: 'binary' }),
    fc.integer({ min: -40, max: 40 }).map((more) => 'A'.repeat(MAX_SEALED_BYTES + more)),
  );
  const name = fc.oneof(fc.constantFrom(...NAMES), fc.string({ unit: 'binary' }));
  return fc.oneof(
    { arbitrary: sealed, weight: 4 },
    ofAnyProtocol,
    fc.record({ name, sealed: text }),
  );
}

/** Returns valid and invalid sealed messages, as the bytes of a connection to the peer port. */
export function notesOverTcp(receiver: Receiver): fc.Arbitrary<Uint8Array> {
  const framing = fc.constantFrom('keep-alive', 'keep-alive', 'close', 'none');
  const bytes = fc
    .tuple(sealedMessagesOf(receiver), framing)
    .map((parts) => Buffer.from(formatPeerMessage(...parts)));
  return spoiled(bytes, 4);
}

/** Returns the same over HTTP. */
export function notesOverHttp(receiver: Receiver): fc.Arbitrary<Uint8Array> {
  const headers = { 'content-type': 'application/json' };
  const json = sealedMessagesOf(receiver).map((message) => Buffer.from(JSON.stringify(message)));
  return fc
    .tuple(spoiled(json, 4), fc.constantFrom(http1, http2))
    .map(([body, encode]) =>
      encode({ method: 'POST', path: EXCHANGE_PATH, headers, body }, receiver.port),
    );
}
