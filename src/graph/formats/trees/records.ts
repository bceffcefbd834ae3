/** Turns a record with nested fields into named cells. */
import { formatPosition, LATITUDE, LONGITUDE } from '../position-names.ts';
import { copyTree, isBranch, type Tree, use } from './tree.ts';

/** Matches the names of the fields in which a node lists its peers. Cardano calls them producers. */
export const PEERS =
  /^((in|out)(bound|going|coming)?|connected)?[ _-]?(peers|peer[ _-]?ids|neighbou?rs|connections|links|producers|adjacent)$/i;

/** Objects with a longer path are skipped, because the name of each field in them would repeat it. */
export const MAX_PATH_LENGTH = 64;

/** The fields of a record by name: scalars and lists. */
export type Fields = ReadonlyMap<string, Tree>;

/**
 * Returns the fields of a record. A nested field is named by its path, as in "rtt.avg". A nested coordinate or region
 * keeps its plain name if that is free, because it is found by that name. A position becomes a scalar, and objects of
 * peers are left out. A scalar or a list has no fields.
 */
export function flattenRecord(record: Tree): Map<string, Tree> {
  const fields = new Map<string, Tree>();
  const lists = new Map<string, Tree>();

  function addFields({ children }: Tree, prefix: string): void {
    if (prefix.length > MAX_PATH_LENGTH) return;
    const addPlace = (name: string, field: Tree) =>
      fields.set(fields.has(name) ? prefix + name : name, field);
    const isGeoJson = children.some(({ key, text }) => key === 'type' && text === 'Point');
    for (const field of children) {
      const { kind, key } = field;
      if (kind === 'list') {
        const numbers = field.children.map((item) => item.text);
        // GeoJSON has the longitude first, and may add an altitude.
        const text = formatPosition(key, isGeoJson ? numbers.slice(0, 2) : numbers);
        if (text === undefined) lists.set(prefix + key, field);
        else addPlace(isGeoJson ? 'lon_lat' : key, copyTree(field, { kind: 'scalar', text }));
      } else if (kind === 'scalar') {
        if (LATITUDE.test(key) || LONGITUDE.test(key) || key === 'region') addPlace(key, field);
        else fields.set(prefix + key, field);
      }
    }
    for (const field of children)
      if (field.kind === 'object' && !PEERS.test(field.key))
        addFields(field, `${prefix}${field.key}.`);
  }

  if (record.kind === 'object') addFields(record, '');
  for (const [name, list] of lists) if (!fields.has(name)) fields.set(name, list);
  return fields;
}

/** Returns the text of each scalar by name. `read` returns a scalar's text, and by default marks it as used. */
export function toCells(fields: Fields, read = use): [name: string, text: string][] {
  return [...fields]
    .filter(([, field]) => !isBranch(field))
    .map(([name, field]) => [name, read(field)]);
}
