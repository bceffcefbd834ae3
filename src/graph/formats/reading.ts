import { shellWord, wordsOf } from '../../base/errors/index.ts';

/** The formats of graph files. docs/guides/graph-files.md describes them. */
export const INPUT_FORMATS = [
  ...['edgelist', 'bipartite', 'adjlist', 'matrix', 'edge-index', 'metis', 'dimacs', 'sif'],
  ...['mtx', 'pajek', 'gml', 'graphml', 'gexf', 'json', 'dot'],
] as const;

export type InputFormat = (typeof INPUT_FORMATS)[number];

/** The separators that have a name. `blank` is any number of spaces and tabs. */
export const SEPARATORS = { tab: '\t', semicolon: ';', comma: ',', pipe: '|', blank: ' ' } as const;

/** How to read a graph file. What is not given is found from its content. Each field is also a flag. */
export interface Reading {
  readonly inputFormat?: InputFormat;
  /**
   * The columns with nodes, by name or by number from 1. Two are the ends of an edge. With more, the first is joined with
   * each of the others. Lines may then have any number of cells.
   */
  readonly columns?: readonly (string | number)[];
  /** Whether the first line that is not a comment has the names of the columns. */
  readonly header?: boolean;
  /** Number of lines to skip at the beginning, such as a title. */
  readonly skipLines?: number;
  /** What separates cells: `comma`, `semicolon`, `tab`, `blank`, `pipe`, or one character. */
  readonly separator?: string;
  /** Whether "#ann" begins a comment or is a label. "# ann" at the beginning of a line is always a comment. */
  readonly comments?: boolean;
  /** Cells that mean no node, unless they are in quotes; `none` for none. Default: NA, if the labels are in quotes. */
  readonly missing?: readonly string[];
  /** Which arcs become edges: `any` (default), or only those with a reverse (`mutual`). */
  readonly direction?: 'any' | 'mutual';
  /** The column or attribute with the weights of edges; `count` is the number of times that an edge is listed. */
  readonly weight?: string | number;
}

/** Returns the flags that give a reading, as typed in a shell: "--columns 2,3 --no-header". */
export function readingFlags(reading: Reading): string {
  return Object.entries(reading)
    .filter(([, value]) => value !== undefined)
    .map(([field, value]) => {
      const flag = wordsOf(field, '-');
      if (typeof value !== 'boolean') return `--${flag} ${shellWord(String(value))}`;
      return value ? `--${flag}` : `--no-${flag}`;
    })
    .join(' ');
}
