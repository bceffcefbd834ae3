/** Who may use the entries and members of a node. Offers, entries and a stop cannot be undone, so unlike a run, they are never open to a network. */
import { isProxied } from '../../server/http/gate/proxies.ts';
import { TOKEN_HEADER, tokensMatch } from '../../server/token.ts';
import type { NodeSettings } from '../settings.ts';

/** Who can call a node that has no token. A fetch handler cannot know, and so must assume `anyone`. */
export type Audience = 'anyone' | 'loopback' | 'certified';

/** An owner may do everything, and a reader may only read and watch entries and members. */
export type Role = 'owner' | 'reader' | 'stranger';

export function findRole(
  { token, readToken }: NodeSettings,
  audience: Audience,
  readHeader: (name: string) => string | undefined,
): Role {
  if (token === undefined) {
    const isLocal = audience === 'loopback' && !isProxied((name) => readHeader(name) !== undefined);
    return isLocal || audience === 'certified' ? 'owner' : 'stranger';
  }
  const presented = readHeader(TOKEN_HEADER) ?? '';
  if (tokensMatch(token, presented)) return 'owner';
  return readToken !== undefined && tokensMatch(readToken, presented) ? 'reader' : 'stranger';
}
