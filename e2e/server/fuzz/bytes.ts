import fc from 'fast-check';

/** A relative position in the bytes, from 0 to 1, and the change there. */
const change = fc.record({
  at: fc.double({ min: 0, max: 1, noNaN: true }),
  length: fc.nat(8),
  times: fc.constantFrom(0, 1, 2, 300),
  more: fc.uint8Array({ maxLength: 6 }),
});

/** Returns the same bytes, or in one of several cases changed at a few positions or truncated. */
export function spoiled(bytes: fc.Arbitrary<Uint8Array>, oneOf: number): fc.Arbitrary<Uint8Array> {
  const changed = fc
    .tuple(bytes, fc.array(change, { minLength: 1, maxLength: 3 }))
    .map(([whole, changes]) =>
      changes.reduce((all, { at, length, times, more }) => {
        const start = Math.floor(at * all.length);
        const part = Buffer.concat([all.subarray(start, start + length), more]);
        const parts = Array.from({ length: times }, () => part);
        return Buffer.concat([all.subarray(0, start), ...parts, all.subarray(start + length)]);
      }, whole),
    );
  const cut = fc.tuple(bytes, fc.nat(100)).map(([all, left]) => all.subarray(0, left));
  return fc.oneof(
    { arbitrary: bytes, weight: 4 * (oneOf - 1) },
    { arbitrary: changed, weight: 3 },
    { arbitrary: cut, weight: 1 },
  );
}
