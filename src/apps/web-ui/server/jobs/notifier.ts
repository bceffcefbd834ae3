/** A signal that wakes all waiting tasks. */
export interface Notifier {
  notify(): void;
  /** Resolves at the next notification. Call it before reading the state, so that no change is missed. */
  next(): Promise<void>;
}

/** Creates a notifier. */
export function createNotifier(): Notifier {
  let pending = Promise.withResolvers<void>();
  return {
    notify() {
      pending.resolve();
      pending = Promise.withResolvers();
    },
    next: () => pending.promise,
  };
}
