/** The limits on calls, which the gate and the fetch handler share. */
export const GATE_LIMITS = {
  /** Maximum number of open calls from unauthenticated callers. */
  unauthenticated: 2048,
  /** The read timeout, in milliseconds. It restarts each time another 64 KiB of a message has arrived. */
  patience: 10_000,
};
