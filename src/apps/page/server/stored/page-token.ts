import type { z } from 'zod';
import { invalid } from './refusals.ts';

/** Maximum length of a valid token. */
const LONGEST = 4000;

/** Encodes the end of a page as an opaque token. */
export function pageToken(place: readonly (string | number)[]): string {
  return Buffer.from(JSON.stringify(place)).toString('base64url');
}

/** Decodes the end of the previous page; null for the first page. Throws ConnectError if the token is invalid. */
export function placeOfToken<T>(token: string, schema: z.ZodType<T>): T | null {
  if (token === '') return null;
  const result = schema.safeParse(token.length > LONGEST ? null : jsonOf(token));
  if (result.success) return result.data;
  throw invalid(
    'page_token: invalid token. Use next_page_token of the previous response; leave it empty for the first page',
  );
}

function jsonOf(token: string): unknown {
  try {
    return JSON.parse(Buffer.from(token, 'base64url').toString());
  } catch {
    return null;
  }
}

/** Returns the requested page size, or `standard` for 0. Throws ConnectError if it is larger than `most`. */
export function pageSize(asked: number, standard: number, most: number): number {
  if (asked > most) throw invalid(`page_size: ${asked} is too large. Use 0 to ${most}`);
  return asked === 0 ? standard : asked;
}
