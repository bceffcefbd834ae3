import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';

/** A group of keyboard shortcuts, for the help dialog that the "?" key opens. */
export interface KeyGroup {
  readonly title: string;
  /** Key names ("Space", "← →") and what each does. */
  readonly keys: readonly (readonly [key: string, does: string])[];
}

const groups = new Set<KeyGroup>();

/** Returns the shortcuts of the currently mounted components, in mount order. */
export function keyGroups(): KeyGroup[] {
  return [...groups];
}

/** Lists shortcuts in the help dialog while the calling component is mounted. `group` must be a constant. */
export function useKeyHelp(group: KeyGroup): void {
  useEffect(() => {
    groups.add(group);
    return () => {
      groups.delete(group);
    };
  }, [group]);
}

/**
 * Returns whether a key press is meant for a form field, a dialog or the browser rather than for the web UI's
 * shortcuts.
 */
export function isHandledElsewhere(event: KeyboardEvent): boolean {
  if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return true;
  const { target } = event;
  // Shortcuts stay active on the slider of a timeline, so that the arrow keys take the same steps there.
  if (!(target instanceof Element) || target.matches('.timeline [type=range]')) return false;
  return target.closest('input, select, textarea, dialog, [contenteditable]') !== null;
}

/** Calls `handler` for each key press on the page. It always uses the handler from the latest render. */
export function useKeyDown(handler: (event: KeyboardEvent) => void): void {
  const latest = useRef(handler);
  latest.current = handler;
  useLayoutEffect(() => {
    const pressed = (event: KeyboardEvent) => latest.current(event);
    addEventListener('keydown', pressed);
    return () => removeEventListener('keydown', pressed);
  }, []);
}
