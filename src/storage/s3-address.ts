import { inputError } from '../base/errors/index.ts';
import { redactUrl } from '../base/text/index.ts';
import { keySegments } from './storage.ts';

/** A location in an S3 storage. */
export interface S3Address {
  readonly bucket: string;
  /** The prefix of all keys: either '' or a string that ends in '/'. */
  readonly prefix: string;
}

/** Matches an S3 bucket name: dot-separated labels of lowercase letters, digits and '-'. */
const BUCKET = /^[a-z0-9]([a-z0-9-]*[a-z0-9])?(\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*$/;

/** Parses `s3://bucket[/prefix]`. Throws GossipError `input` if it is invalid. */
export function parseS3Address(text: string): S3Address {
  const refuse = (why: string) => {
    const safe = redactUrl(text);
    const shown = JSON.stringify(safe.length > 100 ? `${safe.slice(0, 100)}…` : safe);
    return inputError(`${shown} is not a valid results location: ${why}`);
  };
  const [, bucket, rest] = /^s3:\/\/([^/]*)(?:\/(.*))?$/s.exec(text) ?? [];
  if (bucket === undefined) throw refuse('write it as s3://bucket or s3://bucket/prefix');
  if (bucket.length < 3 || bucket.length > 63 || !BUCKET.test(bucket) || /^[\d.]+$/.test(bucket)) {
    throw refuse(
      'the bucket name must have 3 to 63 characters, and contain only lowercase letters, digits, "-" and ".", as in s3://simulations',
    );
  }
  const prefix = (rest ?? '').replace(/\/$/, '');
  if (prefix === '') return { bucket, prefix };
  try {
    keySegments(prefix);
  } catch (error) {
    throw refuse((error as Error).message);
  }
  return { bucket, prefix: `${prefix}/` };
}
