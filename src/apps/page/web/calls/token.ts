const KEY = 'gossip-token';

/** Returns the token that was entered in this tab; empty: none. */
export function storedToken(): string {
  try {
    return sessionStorage.getItem(KEY) ?? '';
  } catch {
    return lastToken;
  }
}

/** The token if storage is disabled. It lasts until the page is closed. */
let lastToken = '';

/** Keeps a token until the tab is closed. */
export function storeToken(token: string): void {
  lastToken = token.trim();
  try {
    sessionStorage.setItem(KEY, lastToken);
  } catch {
    // Storage is disabled.
  }
}

/** Returns the headers for requests that start or cancel simulations. */
export function tokenHeaders(): Record<string, string> {
  const token = storedToken();
  // Headers cannot contain other characters.
  return /^[\x21-\x7e]+$/.test(token) ? { 'gossip-token': token } : {};
}
