import { useEffect, useState } from 'preact/hooks';
import { goTo, parsePlace, placeLink } from './place.ts';

/** The files that the user opened or dropped onto the page. The start view reads them. */
let given: readonly File[] = [];
const listeners = new Set<() => void>();

/** Replaces the opened files, and shows the start view. */
export function giveFiles(files: readonly File[]): void {
  given = files;
  for (const changed of [...listeners]) changed();
  // Do not navigate if the start view is already shown, because that would clear its form.
  const isThere = parsePlace(location.hash).view === 'start';
  if (files.length > 0 && !isThere) goTo(placeLink('start'));
}

/** Returns the most recently opened files. */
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
