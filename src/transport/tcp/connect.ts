import { connect, isIP, type Socket } from 'node:net';
import type { Address } from '../../server/address.ts';
import type { LookUp } from '../../server/lookup.ts';

/** The head start of each address over the next, in milliseconds. */
const ATTEMPT_DELAY_MS = 250;
export const REFUSED = 'ECONNREFUSED';

/**
 * Connects to the first address of a host that answers. As in RFC 8305 (Happy Eyeballs), an attempt goes on when the
 * next one begins. `net.connect` would end it, and so fail on a slow link.
 *
 * @param deadline for the lookup and all attempts, in milliseconds
 * @returns a socket whose errors only close it, unless the caller listens for them
 * @throws an error whose message gives the reason. Its `code` is ECONNREFUSED if that was the answer of all addresses
 */
export function connectTo(
  { host, port }: Address,
  lookUp: LookUp,
  deadline: number,
  signal?: AbortSignal,
): Promise<Socket> {
  const { promise, resolve, reject } = Promise.withResolvers<Socket>();
  const attempts = new Set<Socket>();
  const errors: NodeJS.ErrnoException[] = [];
  const timeout = setTimeout(expire, deadline);
  let delay: NodeJS.Timeout | undefined;
  let isOver = false;

  function end(): void {
    isOver = true;
    clearTimeout(timeout);
    clearTimeout(delay);
    signal?.removeEventListener('abort', abandon);
    for (const socket of attempts) socket.destroy();
  }

  function fail(reason: string, code?: string): void {
    end();
    reject(Object.assign(new Error(reason), { code }));
  }

  function abandon(): void {
    fail('the call was abandoned');
  }

  function expire(): void {
    const step = attempts.size === 0 ? ` to the lookup of ${host}` : '';
    fail(`no answer${step} in ${deadline} ms`);
  }

  function attemptNext(addresses: string[]): void {
    if (isOver) return;
    clearTimeout(delay);
    if (addresses.length === 0) {
      const code = errors.every(({ code }) => code === REFUSED) ? REFUSED : undefined;
      if (attempts.size === 0) fail(errors.map(({ message }) => message).join('; '), code);
      return;
    }
    const socket = connect({ host: addresses.shift(), port, noDelay: true });
    attempts.add(socket);
    delay = setTimeout(attemptNext, ATTEMPT_DELAY_MS, addresses);
    socket.on('error', (error) => {
      attempts.delete(socket);
      errors.push(error);
      attemptNext(addresses);
    });
    socket.once('connect', () => {
      attempts.delete(socket);
      end();
      resolve(socket);
    });
  }

  signal?.addEventListener('abort', abandon);
  const found = isIP(host) ? Promise.resolve([host]) : lookUp(host);
  found.then((addresses) => attemptNext([...addresses])).catch(({ message }) => fail(message));
  return promise;
}
