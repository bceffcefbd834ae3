import type { ComponentType } from 'preact';
import { useEffect, useState } from 'preact/hooks';

/** The views. Each has a folder in views/. */
export const VIEWS = ['simulations', 'run', 'compare', 'start', 'hosts'] as const;

export type ViewName = (typeof VIEWS)[number];

/** A location within the page. It determines what a view shows, so links reproduce it. */
export interface Place {
  readonly view: ViewName;
  readonly params: URLSearchParams;
}

/** A view. The parameters determine what it shows. Its heading is an h1. */
export type View = ComponentType<Pick<Place, 'params'>>;

/** Parses a URL's fragment, such as "#/run?simulation=club-1a2b3c4d&graph=karate&round=2". */
export function parsePlace(fragment: string): Place {
  const [, name = '', query = ''] = /^#?\/?([a-z]*)(?:\?(.*))?$/s.exec(fragment) ?? [];
  const view = VIEWS.find((known) => known === name) ?? 'simulations';
  return { view, params: new URLSearchParams(query) };
}

/** Returns a link, the inverse of parsePlace. Parameters that are null, undefined or empty are omitted. */
export function placeLink(
  view: ViewName,
  params: Readonly<Record<string, string | number | null | undefined | readonly string[]>> = {},
): string {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(params)) {
    for (const one of Array.isArray(value) ? value : [value]) {
      if (one !== null && one !== undefined && one !== '') query.append(name, `${one}`);
    }
  }
  const text = query.toString();
  return `#/${view}${text === '' ? '' : `?${text}`}`;
}

/** Navigates to a link of placeLink. `replace` replaces the entry in the browser's history, for frequent changes. */
export function goTo(link: string, { replace = false } = {}): void {
  if (link === location.hash) return;
  if (replace) history.replaceState(null, '', link);
  else history.pushState(null, '', link);
  dispatchEvent(new HashChangeEvent('hashchange'));
}

/** Returns the current place, and renders the component again when it changes. */
export function usePlace(): Place {
  const [fragment, setFragment] = useState(location.hash);
  useEffect(() => {
    const changed = () => setFragment(location.hash);
    addEventListener('hashchange', changed);
    addEventListener('popstate', changed);
    return () => {
      removeEventListener('hashchange', changed);
      removeEventListener('popstate', changed);
    };
  }, []);
  return parsePlace(fragment);
}
