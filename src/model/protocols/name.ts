/**
 * Checks whether a custom protocol may have this name, which is that of its file without the extension.
 */
export function isProtocolName(name: string): boolean {
  return /^[a-z][a-z0-9_-]{0,62}$/.test(name);
}
