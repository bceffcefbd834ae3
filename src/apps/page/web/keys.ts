import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';

/** A group of keyboard shortcuts, for the dialog that "?" opens. */
export interface KeyGroup {
  readonly title: string;
  /** Key names ("Space", "← →") and what each does. */
  readonly keys: readonly (readonly [key: string, does: string])[];
}

const groups = new Set<KeyGroup>();

/** Returns the shortcuts of the components shown now, in the order in which they were mounted. */
export function keyGroups(): KeyGroup[] {
  return [...groups];
}

/** Lists shortcuts in the dialog while a component is shown. `group` must be a constant. */
export function useKeyHelp(group: KeyGroup): void {
  useEffect(() => {
    groups.add(group);
    return () => {
      groups.delete(group);
    };
  }, [group]);
}

/** Returns whether a key press belongs to a field, a dialog or the browser instead of the page. */
export function isTaken(event: KeyboardEvent): boolean {
  if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return true;
  const { target } = event;
  if (!(target instanceof Element)) return false;
  return target.closest('input, select, textarea, dialog, [contenteditable]') !== null;
}

/** Calls the handler of the latest render for each key press on the page. */
export function useKeyDown(handler: (event: KeyboardEvent) => void): void {
  const latest = useRef(handler);
  latest.current = handler;
  useLayoutEffect(() => {
    const pressed = (event: KeyboardEvent) => latest.current(event);
    addEventListener('keydown', pressed);
    return () => removeEventListener('keydown', pressed);
  }, []);
}
