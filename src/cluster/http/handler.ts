import type { connectNodeAdapter } from '@connectrpc/connect-node';

/** Answers an HTTP/1.1 or HTTP/2 request. */
export type Handler = ReturnType<typeof connectNodeAdapter>;
