/** The names that files give to a node's coordinates. Plain x and y are usually positions in a drawing. */
import { isNumeric } from './numeric-attributes.ts';

/** The names of an attribute that holds the latitude. */
export const LATITUDE = /^lat(itude)?$/i;
/** The names of an attribute that holds the longitude. */
export const LONGITUDE = /^(lon|long|lng|longitude)$/i;

/** The names of a pair such as "48.85,2.35" whose latitude is first, by its name or as in ISO 6709. */
export const LATITUDE_FIRST =
  /^(coords?|coordinates|loc|lat(itude)?[\W_]*(lon|long|lng|longitude))$/i;
/** The names of a pair whose longitude is first. */
export const LONGITUDE_FIRST = /^(lon|long|lng|longitude)[\W_]*lat(itude)?$/i;
/** The names of a pair that files write in either order. */
export const EITHER_FIRST = /^(pos|position|location|geo|gps)$/i;

/** Checks for the name of an attribute that holds both coordinates. */
export function isPositionName(name: string): boolean {
  return [LATITUDE_FIRST, LONGITUDE_FIRST, EITHER_FIRST].some((names) => names.test(name));
}

/**
 * Returns the text of a list that holds a position, or undefined for any other list. The brackets keep [9, 5] from being
 * read as a number with a decimal comma.
 */
export function formatPosition(name: string, list: readonly unknown[]): string | undefined {
  const isPair = list.length === 2 && list.every(isNumeric);
  return isPair && isPositionName(name) ? `[${list.join(', ')}]` : undefined;
}
