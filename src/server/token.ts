import { createSha256 } from '../base/runtime/sha256.ts';

/** The header or metadata key with which callers send a token. */
export const TOKEN_HEADER = 'gossip-token';

/** The header with which node services send the token that authorizes only exchanges. */
export const PEER_TOKEN_HEADER = 'gossip-peer-token';

/** Compares a caller's token with ours in constant time, even if their lengths differ. */
export function tokensMatch(ours: string, theirs: string): boolean {
  const expected = digest(ours);
  return digest(theirs).reduce((difference, byte, i) => difference | (byte ^ expected[i]), 0) === 0;
}

function digest(token: string): Uint8Array {
  const hash = createSha256();
  hash.update(token);
  return hash.digest();
}
