// For tests: HTTP/2 frames as bytes, for clients that do what no library allows.
const PREFACE = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');

/** The types of HTTP/2 frames. */
export const FRAME = { data: 0, headers: 1, reset: 3, settings: 4, ping: 6, continuation: 9 };

/** The flags of HTTP/2 frames. Acknowledged settings and the end of a stream share a bit. */
export const FLAG = { endStream: 1, endHeaders: 4 };

/** A frame of HTTP/2. */
export function frame(type: number, flags: number, stream: number, payload: Uint8Array): Buffer {
  const head = Buffer.alloc(9);
  head.writeUIntBE(payload.length, 0, 3);
  head[3] = type;
  head[4] = flags;
  head.writeUInt32BE(stream, 5);
  return Buffer.concat([head, payload]);
}

/** The first bytes that an HTTP/2 client sends. */
export const GREETING = Buffer.concat([PREFACE, frame(FRAME.settings, 0, 0, new Uint8Array(0))]);

/** Encodes headers for HTTP/2 without compression. */
export function packed(headers: Readonly<Record<string, string>>): Buffer {
  return Buffer.concat(
    Object.entries(headers).flatMap(([name, value]) => [
      Buffer.of(0),
      ...[name, value].flatMap((text) => [lengthOf(text), Buffer.from(text, 'latin1')]),
    ]),
  );
}

/** An integer with a prefix of 7 bits. */
function lengthOf({ length }: string): Buffer {
  if (length < 127) return Buffer.of(length);
  const bytes = [127];
  let left = length - 127;
  for (; left > 127; left >>>= 7) bytes.push(128 | (left & 127));
  return Buffer.of(...bytes, left);
}
