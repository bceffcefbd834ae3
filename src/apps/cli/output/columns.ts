/**
 * Finds what a new table would lose of an earlier one. Only the leading columns of CSV are a mark, and no list of names
 * could tell the others from a user's: they may be any setting, parameter or measure.
 */
import { readStart } from './marks.ts';

/** Returns a column of an old CSV file that the new one lacks, which is empty if it has no name. Other formats have none. */
export function findLostColumn(old: string, next: string): string | undefined {
  const kept = new Set(readColumns(next));
  return readColumns(old).find((name) => !kept.delete(name));
}

function readColumns(file: string): string[] {
  const text = readStart(file).toString();
  if (!/^\w+,/.test(text)) return [];
  const columns = text.split(/\r?\n/, 1)[0].split(',');
  const [header, ...rows] = text.replace(/"[^"]*("|$)/g, '').split('\n');
  const width = header.split(',').length;
  return rows.some((row) => row.split(',').length > width) ? [...columns, ''] : columns;
}
