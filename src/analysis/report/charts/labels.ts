/** Approximate width of a character relative to the font size. */
const WIDTH = 0.54;

/** Returns the approximate width of a text, in pixels. */
export function textWidth(text: string, size: number): number {
  return text.length * size * WIDTH;
}

/**
 * Splits a name into at most `most` lines of `width` pixels, after spaces and underscores if possible. A name that does
 * not fit ends in "…".
 */
export function wrapName(name: string, size: number, width: number, most: number): string[] {
  const letters = Math.max(4, Math.floor(width / (size * WIDTH)));
  const lines: string[] = [''];
  for (const part of name.split(/(?<=[ _])/)) {
    const longer = `${lines.at(-1)}${part}`;
    if (longer.trimEnd().length <= letters) lines[lines.length - 1] = longer;
    else if (lines.at(-1) === '') lines[lines.length - 1] = part;
    else lines.push(part);
  }
  const kept = lines.slice(0, most).map((line) => line.trimEnd());
  return kept.map((line, index) => {
    const isCut = index === most - 1 && lines.length > most;
    if (!isCut && line.length <= letters) return line;
    return `${line.slice(0, letters - 1)}…`;
  });
}

/** Returns the largest font size, up to `size`, at which `longest` characters fit into `width` pixels. */
export function fittingSize(longest: number, size: number, width: number): number {
  return Math.min(size, Math.floor((10 * width) / (longest * WIDTH)) / 10);
}
