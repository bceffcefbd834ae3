/** A function call takes only so many arguments. */
const CHUNK_BYTES = 8192;

/** Encodes bytes. Node 24 lacks `Uint8Array.toBase64`, and protobuf's encoder is then many times slower than this. */
export function toBase64(bytes: Uint8Array): string {
  let binary = '';
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES)
    binary += Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + CHUNK_BYTES));
  return btoa(binary);
}
