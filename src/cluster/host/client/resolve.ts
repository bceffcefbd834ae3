import { lookup } from 'node:dns/promises';
import { inputError } from '../../../base/errors/index.ts';
import { parseAddress } from '../../transport/address.ts';

/**
 * Looks up the names in all addresses "host:port".
 *
 * @throws GossipError `input`, naming the first address that is invalid or does not resolve
 */
export async function resolveAll(addresses: readonly string[]): Promise<void> {
  await Promise.all(
    addresses.map(async (address) => {
      const { host } = parseAddress(address);
      try {
        await lookup(host);
      } catch (cause) {
        throw inputError(
          `the host name in ${address} does not resolve (${(cause as Error).message}): use the name or address of an existing machine`,
          { cause },
        );
      }
    }),
  );
}
