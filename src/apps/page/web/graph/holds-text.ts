import { shortNumber } from '../../../../simulation/pictures/film.ts';

/** Explains the color of nodes with the final value, for legends. */
export function holdsText(final: number, isMean: boolean): string {
  return isMean
    ? `within the tolerance of ${shortNumber(final)}`
    : `holds the final value, ${shortNumber(final)}`;
}
