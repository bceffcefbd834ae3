import { isToken, TOKEN_HEADER } from '../../transport/token.ts';
import type { Asked } from './gate.ts';

/** Whether a request has this token. */
export function showsToken({ headers }: Asked, token: string): boolean {
  const shown = headers[TOKEN_HEADER];
  return shown !== undefined && isToken(token, `${shown}`);
}
