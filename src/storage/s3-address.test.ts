import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseS3Address } from './s3-address.ts';

test('reads a bucket and a prefix with or without a trailing /', () => {
  assert.equal(parseS3Address('s3://simulations'), { bucket: 'simulations', prefix: '' });
  assert.equal(parseS3Address('s3://simulations/'), { bucket: 'simulations', prefix: '' });
  assert.equal(parseS3Address('s3://a-b.c9/x'), { bucket: 'a-b.c9', prefix: 'x/' });
  assert.equal(parseS3Address('s3://abc/x/y z/'), { bucket: 'abc', prefix: 'x/y z/' });
});

test('the message for an invalid address has the correct form', () => {
  const cases: [string, RegExp][] = [
    ['s3:simulations', /write it as s3:\/\/bucket or s3:\/\/bucket\/prefix/],
    ['S3://simulations', /write it as/],
    ['https://minio/simulations', /write it as/],
    ['s3://', /the bucket name must have 3 to 63 characters, and contain only lowercase letters/],
    ['s3://ab', /the bucket name must have/],
    [`s3://${'a'.repeat(64)}`, /the bucket name must have/],
    ['s3://Simulations', /the bucket name must have/],
    ['s3://a_b', /the bucket name must have/],
    ['s3://-abc', /the bucket name must have/],
    ['s3://a..b', /the bucket name must have/],
    ['s3://192.168.0.1', /the bucket name must have/],
    ['s3://user:password@host/x', /the bucket name must have/],
    ['s3://abc//x', /a path segment is empty/],
    ['s3://abc/../x', /'\.\.' is not allowed/],
    ['s3://abc/a\0b', /NUL/],
    [`s3://abc/${'x'.repeat(2000)}`, /longer than 1024 bytes/],
  ];
  for (const [text, said] of cases) {
    try {
      parseS3Address(text);
      assert.unreachable(text);
    } catch (error) {
      assert.is((error as { code: string }).code, 'input', text);
      assert.match((error as Error).message, said);
      assert.ok((error as Error).message.length < 500);
    }
  }
});

test('any text is a bucket with a safe prefix, or an input error', () => {
  fc.assert(
    fc.property(
      fc.oneof(
        fc.string(),
        fc.string().map((rest) => `s3://abc/${rest}`),
      ),
      (text) => {
        try {
          const { bucket, prefix } = parseS3Address(text);
          assert.ok(!bucket.includes('/') && (prefix === '' || prefix.endsWith('/')));
          assert.not.ok(prefix.split('/').includes('..'));
        } catch (error) {
          assert.is((error as { code: string }).code, 'input');
        }
      },
    ),
    { seed: 1 },
  );
});

test.run();
