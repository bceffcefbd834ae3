import { Code, ConnectError, type Interceptor } from '@connectrpc/connect';
import { linkWith, parsePlace } from '../place.ts';

const KEY = 'gossip-token';

/** Returns the token that the user entered in this tab, or an empty string if there is none. */
export function storedToken(): string {
  try {
    return sessionStorage.getItem(KEY) ?? '';
  } catch {
    return lastToken;
  }
}

/** An in-memory copy of the token, which is used if session storage is disabled. It is lost when the page is closed. */
let lastToken = '';

/** Keeps a token until the tab is closed. */
export function storeToken(token: string): void {
  lastToken = token.trim();
  try {
    sessionStorage.setItem(KEY, lastToken);
  } catch {
    // Session storage is disabled, so the token is kept only in `lastToken`.
  }
}

/**
 * Stores the token of a link such as "#/hosts?token=…", and removes it from the address bar, so that copied links and
 * screenshots do not reveal it.
 */
export function takeTokenFromLink(): void {
  const { view, params } = parsePlace(location.hash);
  const token = params.get('token');
  if (token === null) return;
  storeToken(token);
  history.replaceState(null, '', linkWith(view, params, { token: null }));
}

const refusalListeners = new Set<() => void>();

/** Calls `listener` whenever the server refuses a call for its token. Returns a function that unsubscribes. */
export function onTokenRefused(listener: () => void): () => void {
  refusalListeners.add(listener);
  return () => refusalListeners.delete(listener);
}

/** Sends the stored token with every call, and reports refusals to the listeners of `onTokenRefused`. */
export const sendToken: Interceptor = (next) => async (request) => {
  const token = storedToken();
  // Send the token only if it is printable ASCII, because other characters are not valid in a header.
  if (/^[\x21-\x7e]+$/.test(token)) request.header.set(KEY, token);
  try {
    return await next(request);
  } catch (error) {
    if (ConnectError.from(error).code === Code.Unauthenticated)
      for (const listener of refusalListeners) listener();
    throw error;
  }
};
