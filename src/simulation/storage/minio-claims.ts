/**
 * Writes an object only if it does not exist, on any S3 server. Some servers honor `If-None-Match: *`. Others refuse or
 * ignore it, and there writers take turns: each stores an empty object beside the key, its claim, and writes only if a
 * listing then shows no other claim. Of several claims, all but the first give way. This is the one-bit algorithm for mutual
 * exclusion of Burns (1981) and Lamport (1986). It needs a server whose reads and listings show every finished write.
 */
import { createHash, randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from 'minio';
import { GossipError, inputError } from '../../base/errors/index.ts';
import type { StorageListener } from './minio-connection.ts';
import { delayOf, isForbidden, shortly, statusOf } from './minio-errors.ts';
import type { PutOptions } from './storage.ts';

/** A bucket. Its calls, except `remove`, throw the errors of the `minio` client. */
interface Bucket {
  readonly client: Client;
  readonly bucket: string;
  /** Name of the server for messages. */
  readonly server: string;
  /** Returns false if the server keeps an existing object because of `ifAbsent`. */
  write(name: string, content: string, options?: PutOptions): Promise<boolean>;
  /** Retries temporary errors. Throws GossipError, and the reason of the signal. */
  remove(name: string): Promise<void>;
}

/** Writes the object itself, with or without the condition. Returns false if the condition does not hold. */
type Send = (isConditional: boolean) => Promise<boolean>;

/** The age, in milliseconds of the server's clock, at which a claim counts as left behind by a process that was killed. */
const STALE = 60_000;
/** Time between two looks at the claims of others, in milliseconds. It doubles up to the longest. */
const FIRST_PAUSE = 20;
const LONGEST_PAUSE = 1000;

/** Checks whether an object is a claim, which is no part of the results. */
export function isClaim(name: string): boolean {
  return /(^|\/)\.gossip-claim-[0-9a-f]{8}-[0-9a-f]{16}$/.test(name);
}

/**
 * Returns a function that prepares the attempt to write an object unless it exists. An attempt says whether it wrote, and can
 * be repeated. The first one finds out whether the server has conditional writes.
 */
export function createIfAbsentAttempts(
  { client, bucket, server, write, remove }: Bucket,
  { notice = () => {}, signal }: StorageListener,
): (name: string, send: Send) => () => Promise<boolean> {
  let hasConditions: Promise<boolean> | null = null;
  const reported = new Set<string>();

  // A claim that stays is hidden and becomes stale, so this is no reason to fail.
  const withdraw = (claim: string) =>
    remove(claim).catch((error: Error) => {
      if (reported.has(claim)) return;
      reported.add(claim);
      notice(
        `cannot remove the temporary object s3://${bucket}/${claim} (${shortly(error.cause) || error.message}); the results are not affected, and you can delete it`,
      );
    });

  /** Tries to overwrite an object of our own. A server that ignores the condition would damage any other. */
  async function tryCondition(claim: string): Promise<boolean> {
    await write(claim, '');
    const isHonored = await write(claim, '', { ifAbsent: true })
      .then(
        (isWritten) => !isWritten,
        (error: unknown) => (delayOf(error) === null ? false : Promise.reject(error)),
      )
      .finally(() => withdraw(claim));
    if (!isHonored)
      notice(`${server} has no conditional writes, so commands take turns to start a simulation`);
    return isHonored;
  }

  /** Throws the error of a look at objects. The usual message would ask for the permission to write, which the user has. */
  function cannotLook(cause: unknown): never {
    if (!isForbidden(cause)) throw cause;
    throw inputError(
      `cannot take turns in s3://${bucket}: ${server} forbids reading or listing (${shortly(cause)}); without conditional writes, its user needs the permissions to read, list and delete`,
      { reason: 'StorageSettings', cause },
    );
  }

  const exists = (name: string) =>
    client.statObject(bucket, name).then(
      () => true,
      (error: unknown) => (statusOf(error) === 404 ? false : cannotLook(error)),
    );

  /** Stores a claim, and returns the claims of others that are not stale; null if the listing lacks this one. */
  async function rivalsOf(claim: string, start: string): Promise<string[] | null> {
    await write(claim, '');
    const { objects } = await client
      .listObjectsV2Query(bucket, start, '', '', 1000, '')
      .catch(cannotLook);
    const now = objects.find(({ name }) => name === claim)?.lastModified;
    if (now === undefined) return null;
    const rivals: string[] = [];
    for (const { name = '', lastModified = now } of objects) {
      if (now.getTime() - lastModified.getTime() > STALE) await withdraw(name);
      else if (name !== claim) rivals.push(name);
    }
    return rivals;
  }

  async function inTurn(name: string, send: Send, claim: string, start: string): Promise<boolean> {
    const end = performance.now() + 2 * STALE;
    try {
      for (let pause = FIRST_PAUSE; !(await exists(name)); pause *= 2) {
        const rivals = await rivalsOf(claim, start);
        if (rivals?.length === 0) return !(await exists(name)) && (await send(false));
        if (rivals?.some((rival) => rival < claim)) await withdraw(claim);
        if (performance.now() > end) {
          throw new GossipError(
            'failed',
            `cannot write s3://${bucket}/${name}: ${rivals === null ? `the listings of ${server} lack new objects, so it cannot keep results safely; choose another server` : 'another command has claimed it for minutes; stop that command, then start again'}`,
          );
        }
        if (pause >= LONGEST_PAUSE && pause < 2 * LONGEST_PAUSE)
          notice(`waiting up to a minute for another command's claim on s3://${bucket}/${name} …`);
        await sleep(Math.min(pause, LONGEST_PAUSE));
        signal?.throwIfAborted();
      }
      return false;
    } finally {
      await withdraw(claim);
    }
  }

  return (name, send) => {
    // With a hash instead of the name, a claim stays within the limits of servers for a segment.
    const hash = createHash('sha256').update(name).digest('hex').slice(0, 8);
    const start = `${name.slice(0, name.lastIndexOf('/') + 1)}.gossip-claim-${hash}-`;
    // A retry uses the same claim, so that it does not wait for the one that it could not remove.
    const claim = start + randomBytes(8).toString('hex');
    return async () => {
      hasConditions ??= tryCondition(claim).catch((error: unknown) => {
        hasConditions = null;
        throw error;
      });
      return (await hasConditions) ? send(true) : inTurn(name, send, claim, start);
    };
  };
}
