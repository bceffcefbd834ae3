import { errorText, type GossipError, inputError, msg } from '../errors/index.ts';

/** Matches a stack frame of custom code, whose URL has the query of `importCode`. */
const CUSTOM_FRAME = /([^/]+)\?sha256=\w+:(\d+):\d+/;

/**
 * Explains an uncaught error, if it comes from a promise or a timer that custom code has left behind. Returns null for an
 * error of Gossip itself.
 */
export function explainUncaught(error: unknown): GossipError | null {
  const frame = error instanceof Error ? CUSTOM_FRAME.exec(error.stack ?? '') : undefined;
  if (frame === null) return null;
  return inputError(
    msg`custom code failed in a promise or a timer: ${errorText(error)}; keep its functions synchronous`,
    {
      place: frame && { file: decodeURIComponent(frame[1]), line: Number(frame[2]) },
      cause: error,
    },
  );
}
