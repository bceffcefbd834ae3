import { useEffect, useState } from 'preact/hooks';
import { goTo, parsePlace, placeLink } from './place.ts';

/** The files that the user dropped on the page or opened, for the start view. */
let given: readonly File[] = [];
const listeners = new Set<() => void>();

/** Replaces the opened files, and shows the start view. */
export function giveFiles(files: readonly File[]): void {
  given = files;
  for (const changed of [...listeners]) changed();
  // Navigating again would clear the form.
  const isThere = parsePlace(location.hash).view === 'start';
  if (files.length > 0 && !isThere) goTo(placeLink('start'));
}

/** Returns the files opened last. */
export function useFiles(): readonly File[] {
  const [files, setFiles] = useState(given);
  useEffect(() => {
    const changed = () => setFiles(given);
    changed();
    listeners.add(changed);
    return () => {
      listeners.delete(changed);
    };
  }, []);
  return files;
}
