/** Turns a record with nested fields into named cells. */
import { formatPosition, LATITUDE, LONGITUDE } from '../position-names.ts';
import type { Tree } from './tree.ts';

/** Matches the names of the fields in which a node lists its peers. Cardano calls them producers. */
export const PEERS =
  /^((in|out)(bound|going|coming)?|connected)?[ _-]?(peers|peer[ _-]?ids|neighbou?rs|connections|links|producers|adjacent)$/i;

/** Objects with a longer path are skipped, because the name of each field in them would repeat it. */
export const MAX_PATH_LENGTH = 64;

/**
 * Returns the cells of a record by name. A nested field is named by its path, as in "rtt.avg". A nested coordinate or
 * region keeps its plain name if that is free, because it is found by that name. Peers are left out, as are lists other
 * than positions. A scalar or a list has no cells.
 */
export function flattenRecord(record: Tree): Map<string, string> {
  const cells = new Map<string, string>();

  function addFields({ children }: Tree, prefix: string): void {
    if (prefix.length > MAX_PATH_LENGTH) return;
    const addPlace = (name: string, text: string) =>
      cells.set(cells.has(name) ? prefix + name : name, text);
    const isGeoJson = children.some(({ key, text }) => key === 'type' && text === 'Point');
    for (const { kind, key, text, children: items } of children) {
      if (kind === 'list') {
        const numbers = items.map((item) => item.text);
        // GeoJSON has the longitude first, and may add an altitude.
        const position = formatPosition(key, isGeoJson ? numbers.slice(0, 2) : numbers);
        if (position !== undefined) addPlace(isGeoJson ? 'lon_lat' : key, position);
      } else if (kind === 'scalar') {
        if (LATITUDE.test(key) || LONGITUDE.test(key) || key === 'region') addPlace(key, text);
        else cells.set(prefix + key, text);
      }
    }
    for (const field of children)
      if (field.kind === 'object' && !PEERS.test(field.key))
        addFields(field, `${prefix}${field.key}.`);
  }

  if (record.kind === 'object') addFields(record, '');
  return cells;
}
