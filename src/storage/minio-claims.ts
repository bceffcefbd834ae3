/**
 * Writes an object only if it does not exist, on any S3 server. Some servers honor `If-None-Match: *`. Other servers
 * reject or ignore that header, so writers must take turns.
 *
 * To take a turn, a writer stores an empty "claim" object next to the target key, and then lists the claims. It writes
 * the target only if there is no other claim. If there are several claims, every writer withdraws its claim except the
 * writer whose claim sorts first.
 *
 * This is the one-bit mutual exclusion algorithm of Burns (1981) and Lamport (1986). It requires a server whose reads
 * and listings reflect every completed write.
 */
import { createHash, randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from 'minio';
import { GossipError, inputError } from '../base/errors/index.ts';
import type { StorageListener } from './minio-connection.ts';
import { getRetryDelay, isForbidden, statusOf, summarizeError } from './minio-errors.ts';
import type { PutOptions } from './storage.ts';

/** The operations on a bucket. All of them except `remove` throw the raw errors of the `minio` client. */
interface Bucket {
  readonly client: Client;
  readonly bucket: string;
  /** Name of the server for messages. */
  readonly server: string;
  /** Writes an object. Returns false if `ifAbsent` is set and the server refuses to replace an existing object. */
  write(name: string, content: string, options?: PutOptions): Promise<boolean>;
  /**
   * Removes an object, and retries after temporary errors. Throws GossipError if that fails, or the signal's reason if
   * it aborts.
   */
  remove(name: string): Promise<void>;
}

/** Writes the target object, with or without `If-None-Match`. Returns false if the precondition fails. */
type Send = (isConditional: boolean) => Promise<boolean>;

/**
 * A claim that is older than this is assumed to be left over from a killed process. The age is in milliseconds, and is
 * measured with the server's clock.
 */
const STALE_CLAIM_MS = 60_000;
/** The delay between polls of other writers' claims, in milliseconds. It doubles up to `MAX_BACKOFF_MS`. */
const INITIAL_BACKOFF_MS = 20;
const MAX_BACKOFF_MS = 1000;

/** Checks whether an object is a claim. Claims are not part of the results. */
export function isClaim(name: string): boolean {
  return /(^|\/)\.gossip-claim-[0-9a-f]{8}-[0-9a-f]{16}$/.test(name);
}

/**
 * Returns a function that prepares a write of an object that must not replace an existing object. That function takes
 * the object's name and a `Send`, and returns an `attempt` function.
 *
 * `attempt()` tries the write, and resolves to whether the object was written. It can be called again after an error.
 * The very first attempt also detects whether the server supports conditional writes.
 */
export function createIfAbsentAttempts(
  { client, bucket, server, write, remove }: Bucket,
  { notice = () => {}, signal }: StorageListener,
): (name: string, send: Send) => () => Promise<boolean> {
  let hasConditions: Promise<boolean> | null = null;
  const reported = new Set<string>();

  // Failing to remove a claim is not fatal: the claim is hidden from results and eventually becomes stale.
  const withdraw = (claim: string) =>
    remove(claim).catch((error: Error) => {
      if (reported.has(claim)) return;
      reported.add(claim);
      notice(
        `cannot remove the temporary object s3://${bucket}/${claim} (${summarizeError(error.cause) || error.message}); the results are not affected, and you can delete the object yourself`,
      );
    });

  /**
   * Detects whether the server supports conditional writes, by trying to overwrite this writer's own claim object. The
   * test must not use a real result, because a server that ignores the condition would overwrite that result.
   */
  async function probeConditionalWrites(claim: string): Promise<boolean> {
    await write(claim, '');
    const isHonored = await write(claim, '', { ifAbsent: true })
      .then(
        (isWritten) => !isWritten,
        (error: unknown) => (getRetryDelay(error) === null ? false : Promise.reject(error)),
      )
      .finally(() => withdraw(claim));
    if (!isHonored)
      notice(
        `${server} does not support conditional writes, so concurrent commands use a lock when they start the same simulation`,
      );
    return isHonored;
  }

  /**
   * Throws the error for a failed read or listing. A permission error gets its own message, because the generic message
   * would wrongly suggest that the user lacks write permission.
   */
  function throwReadError(cause: unknown): never {
    if (!isForbidden(cause)) throw cause;
    throw inputError(
      `cannot coordinate writes in s3://${bucket}: ${server} forbids reading or listing (${summarizeError(cause)}); because this server does not support conditional writes, the S3 user needs the permissions to read, list and delete`,
      { reason: 'StorageSettings', cause },
    );
  }

  const exists = (name: string) =>
    client.statObject(bucket, name).then(
      () => true,
      (error: unknown) => (statusOf(error) === 404 ? false : throwReadError(error)),
    );

  /**
   * Stores a claim and returns the other writers' claims that are not stale. Returns null if the listing does not
   * include the new claim.
   */
  async function claimAndListRivals(claim: string, start: string): Promise<string[] | null> {
    await write(claim, '');
    const { objects } = await client
      .listObjectsV2Query(bucket, start, '', '', 1000, '')
      .catch(throwReadError);
    const now = objects.find(({ name }) => name === claim)?.lastModified;
    if (now === undefined) return null;
    const rivals: string[] = [];
    for (const { name = '', lastModified = now } of objects) {
      if (now.getTime() - lastModified.getTime() > STALE_CLAIM_MS) await withdraw(name);
      else if (name !== claim) rivals.push(name);
    }
    return rivals;
  }

  async function writeWithClaim(
    name: string,
    send: Send,
    claim: string,
    start: string,
  ): Promise<boolean> {
    const end = performance.now() + 2 * STALE_CLAIM_MS;
    try {
      for (let pause = INITIAL_BACKOFF_MS; !(await exists(name)); pause *= 2) {
        const rivals = await claimAndListRivals(claim, start);
        if (rivals?.length === 0) return !(await exists(name)) && (await send(false));
        if (rivals?.some((rival) => rival < claim)) await withdraw(claim);
        if (performance.now() > end) {
          throw new GossipError(
            'failed',
            `cannot write s3://${bucket}/${name}: ${rivals === null ? `the listings of ${server} do not show newly written objects, so it cannot store results safely; choose another server` : 'another command has held the lock on this object for minutes; stop that command, then try again'}`,
          );
        }
        if (pause >= MAX_BACKOFF_MS && pause < 2 * MAX_BACKOFF_MS)
          notice(
            `waiting up to 2 minutes for another command to release its lock on s3://${bucket}/${name} …`,
          );
        await sleep(Math.min(pause, MAX_BACKOFF_MS));
        signal?.throwIfAborted();
      }
      return false;
    } finally {
      await withdraw(claim);
    }
  }

  return (name, send) => {
    // Use a hash instead of the object's name, so that the claim stays within servers' length limits for a key segment.
    const hash = createHash('sha256').update(name).digest('hex').slice(0, 8);
    const start = `${name.slice(0, name.lastIndexOf('/') + 1)}.gossip-claim-${hash}-`;
    // All retries use the same claim name. Otherwise, a retry could end up waiting for a claim that an earlier attempt
    // failed to remove.
    const claim = start + randomBytes(8).toString('hex');
    return async () => {
      hasConditions ??= probeConditionalWrites(claim).catch((error: unknown) => {
        hasConditions = null;
        throw error;
      });
      return (await hasConditions) ? send(true) : writeWithClaim(name, send, claim, start);
    };
  };
}
