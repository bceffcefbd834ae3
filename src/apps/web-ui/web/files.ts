import { useEffect, useState } from 'preact/hooks';
import { goTo, parsePlace, placeLink } from './place.ts';

/**
 * The files that the user opened or dropped onto the page. They are read by the view `start`, which has the form for a
 * new simulation.
 */
let openedFiles: readonly File[] = [];
let areNew = false;
const listeners = new Set<() => void>();

/** Replaces the opened files, and shows the start view. */
export function openFiles(files: readonly File[]): void {
  openedFiles = files;
  areNew = true;
  for (const changed of [...listeners]) changed();
  // Do not navigate if the start view is already shown, because that would clear its form.
  const isOnStartView = parsePlace(location.hash).view === 'start';
  if (files.length > 0 && !isOnStartView) goTo(placeLink('start'));
}

/** Returns true once after files were opened. Only then may they change the form; later, its URL decides. */
export function claimNewFiles(): boolean {
  const wereNew = areNew;
  areNew = false;
  return wereNew;
}

/** Returns the most recently opened files. */
export function useFiles(): readonly File[] {
  const [files, setFiles] = useState(openedFiles);
  useEffect(() => {
    const changed = () => setFiles(openedFiles);
    changed();
    listeners.add(changed);
    return () => {
      listeners.delete(changed);
    };
  }, []);
  return files;
}
