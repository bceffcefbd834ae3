/** What a node sends to another in an exchange: the request of the initiator, or the reply of the partner. */
export interface Message {
  /** The sum of the flags below. */
  flags: number;
  /** What the protocol says. Not valid if the message is EMPTY. */
  readonly content: Float64Array;
  /** What the strategy tells, if it learns from exchanges. */
  readonly told: Float64Array;
  /** Both of them in one array, as they are sent. */
  readonly numbers: Float64Array;
}

/** The message has no content: a question, an acknowledgment, or a node that has lost interest. */
export const EMPTY = 1;
/** The sender held the rumor before the exchange. */
export const KNOWS = 2;
/** In a reply: the request was news for the partner. */
export const NEWS = 4;
/** In a request: the initiator starts no exchange at this turn. The partner must only know that it need not wait. */
export const IDLE = 8;

/** Creates an empty message with room for these counts of numbers. */
export function createMessage(content: number, told: number): Message {
  const numbers = new Float64Array(content + told);
  return {
    flags: 0,
    numbers,
    content: numbers.subarray(0, content),
    told: numbers.subarray(content),
  };
}

/** Checks whether an initiator starts no exchange at its turn. */
export function isIdle({ flags }: Message): boolean {
  return (flags & IDLE) !== 0;
}
