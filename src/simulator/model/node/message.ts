/** What a node sends to another in an exchange: the request of the initiator, or the reply of the partner. */
export interface Message {
  /** A bit mask of the flags below. */
  flags: number;
  /** The protocol's payload. Not valid if the `EMPTY` flag is set. */
  readonly content: Float64Array;
  /** The data piggybacked by a strategy that learns from exchanges. */
  readonly piggybacked: Float64Array;
  /** `content` followed by `piggybacked`, in one array, as they are sent. */
  readonly numbers: Float64Array;
}

/** The message has no payload: it is a pull request or an acknowledgment, or its sender has lost interest. */
export const EMPTY = 1;
/** The sender held the rumor before the exchange. */
export const KNOWS = 2;
/** In a reply: the request gave the partner new information. */
export const NEWS = 4;
/** In a request: the initiator skips this turn. The message only tells the partner not to wait. */
export const IDLE = 8;

/** Creates an empty message with room for `content` protocol values and `piggybacked` strategy values. */
export function createMessage(content: number, piggybacked: number): Message {
  const numbers = new Float64Array(content + piggybacked);
  return {
    flags: 0,
    numbers,
    content: numbers.subarray(0, content),
    piggybacked: numbers.subarray(content),
  };
}

/** Whether a request signals that the initiator skips its turn. */
export function isIdle({ flags }: Message): boolean {
  return (flags & IDLE) !== 0;
}
