import { useCallback, useEffect, useRef, useState } from 'preact/hooks';
import { type Change, linkWith } from './link-with.ts';
import { goTo, parsePlace, type ViewName } from './place.ts';

/** Delay before the URL changes, in milliseconds. Browsers allow about 100 changes in 30 seconds. */
const PAUSE = 350;

/**
 * Keeps a fast-changing value, such as typed text, in the URL. The value changes at once, and the URL changes when the
 * value has been stable for a moment. If the URL changes otherwise, for example by a link, the value follows.
 *
 * @param inUrl the value in the URL now
 * @param changesOf returns the URL parameters of a value, for linkWith; equal values must have equal parameters
 */
export function useInUrl<T>(
  view: ViewName,
  inUrl: T,
  changesOf: (value: T) => Readonly<Record<string, Change>>,
): [T, (value: T) => void] {
  const textOf = (one: T) => JSON.stringify(changesOf(one));
  const [value, setValue] = useState(inUrl);
  const text = textOf(inUrl);
  const written = useRef(text);
  useEffect(() => {
    if (text === written.current) return;
    written.current = text;
    setValue(inUrl);
  }, [text]);
  useEffect(() => {
    const changed = textOf(value);
    if (changed === written.current) return;
    const timer = setTimeout(() => {
      written.current = changed;
      // Reads the current URL, since other components may have changed other parameters.
      const place = parsePlace(location.hash);
      if (place.view === view) {
        goTo(linkWith(view, place.params, changesOf(value)), { replace: true });
      }
    }, PAUSE);
    return () => clearTimeout(timer);
  }, [value]);
  const change = useCallback((next: T) => {
    setValue((now) => (textOf(now) === textOf(next) ? now : next));
  }, []);
  return [value, change];
}
