import { placeLink, type ViewName } from './place.ts';

/** The new value or values of a URL parameter; null or empty removes it. */
export type Change = string | readonly string[] | null;

/** Returns a link to a view with some parameters changed and the others kept. */
export function linkWith(
  view: ViewName,
  params: URLSearchParams,
  changes: Readonly<Record<string, Change>>,
): string {
  const all: Record<string, string[]> = {};
  for (const name of new Set(params.keys())) all[name] = params.getAll(name);
  for (const [name, value] of Object.entries(changes)) all[name] = [value ?? []].flat();
  return placeLink(view, all);
}
