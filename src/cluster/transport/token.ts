import { createHash, timingSafeEqual } from 'node:crypto';

/** The header or metadata key with which callers send a token. */
export const TOKEN_HEADER = 'gossip-token';

/** Compares a caller's token with ours in constant time, even if their lengths differ. */
export function tokensMatch(ours: string, theirs: string): boolean {
  return timingSafeEqual(digest(ours), digest(theirs));
}

function digest(token: string): Buffer {
  return createHash('sha256').update(token).digest();
}
