/** A place in the input. */
export interface Place {
  /** Path or name of the file or another source. */
  readonly file: string;
  /** Line and column start at 1. */
  readonly line?: number;
  readonly column?: number;
  /** Path of a field, such as spec.factor[1]. */
  readonly field?: string;
}

/** Returns a place as text for messages: "graphs.yaml, line 12: spec.factor[1]". A text is returned unchanged. */
export function placeText(place: Place | string): string {
  if (typeof place === 'string') return place;
  const { file, line, column, field } = place;
  const inFile = [
    file,
    ...(line === undefined ? [] : [`line ${line}`]),
    ...(column === undefined ? [] : [`column ${column}`]),
  ].join(', ');
  return [inFile, field ?? ''].filter((part) => part !== '').join(': ');
}
