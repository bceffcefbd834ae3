import { useEffect, useState } from 'preact/hooks';

/**
 * Debounces a value: returns a new value only after it has been stable for `delayMs` milliseconds. The initial value is
 * returned immediately.
 */
export function useSettled<T>(value: T, delayMs: number): T {
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), delayMs);
    return () => clearTimeout(timer);
  }, [value, delayMs]);
  return settled;
}

/** A call that takes longer than this many milliseconds is announced. */
const SLOW_MS = 1000;

/** Tells whether a call has been pending for so long that the user should be told. */
export function useSlow(isPending: boolean): boolean {
  return useSettled(isPending, SLOW_MS) && isPending;
}
