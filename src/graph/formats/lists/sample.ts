import { cellsOf, type Separator } from './cells.ts';

/** A line at the beginning of a text. A placeholder without separators replaces each cell in quotes. */
export interface SampleLine {
  readonly text: string;
  readonly line: number;
}

/** The first lines of a text, which determine its layout. */
export interface TextSample {
  /** Lines that have more than separators and do not begin with # or %. */
  readonly data: readonly SampleLine[];
  /** Lines that begin with # or % before the first line of `data`. */
  readonly comments: readonly SampleLine[];
  /** Whether `data` has a cell in quotes. */
  readonly quoted: boolean;
  /** Splits a line into cells and removes their quotes. */
  cells(line: SampleLine, separator: Separator): string[];
}

const mostLines = 1000;
const quotedCell = /(?<=^[#%]?|[\t ,;])"(?:[^"]|"")*"(?=[\t ,;]|$)/gm;
const standIn = /\ue000(\d+)\ue000/g;
const lineEnd = /\r\n|\r|\n/;

/** Takes the first thousand lines of a text. */
export function createSample(start: string): TextSample {
  const quoted: string[] = [];
  const text = start.replace(quotedCell, (cell) => `\ue000${quoted.push(cell) - 1}\ue000`);
  const lines: SampleLine[] = [];
  let line = 1;
  for (const one of text.split(lineEnd, mostLines)) {
    if (/[^\s,;]/.test(one)) lines.push({ text: one, line });
    line++;
    // A cell in quotes may contain line ends.
    for (const [, index] of one.matchAll(standIn))
      line += quoted[+index]?.split(lineEnd).length - 1;
  }
  const isComment = ({ text }: SampleLine) => /^\s*[#%]/.test(text);
  const first = lines.findIndex((one) => !isComment(one));
  const data = lines.filter((one) => !isComment(one));
  return {
    data,
    comments: lines.slice(0, first < 0 ? lines.length : first),
    quoted: data.some(({ text }) => text.search(standIn) >= 0),
    cells: ({ text }, separator) =>
      cellsOf(text, separator).map((cell) =>
        cell.replace(
          standIn,
          (all, index) => quoted[index]?.slice(1, -1).replaceAll('""', '"') ?? all,
        ),
      ),
  };
}
