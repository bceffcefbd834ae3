const PROXY_HEADERS = [
  'forwarded',
  'via',
  'x-forwarded-for',
  'x-forwarded-host',
  'x-forwarded-proto',
  'x-real-ip',
];

/** Returns whether a proxy has marked a request. Its caller can then be anywhere, even if it arrives over loopback. */
export function isProxied(hasHeader: (name: string) => boolean): boolean {
  return PROXY_HEADERS.some(hasHeader);
}
