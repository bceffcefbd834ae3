/** A signal that wakes all waiting tasks. */
export interface Bell {
  ring(): void;
  /** Resolves at the next ring. Call it before reading the state, so that no change is missed. */
  next(): Promise<void>;
}

/** Creates a bell. */
export function createBell(): Bell {
  let rung = Promise.withResolvers<void>();
  return {
    ring() {
      rung.resolve();
      rung = Promise.withResolvers();
    },
    next: () => rung.promise,
  };
}
