/** The formats of graph files. docs/reference/input-files.md describes them. */
export const INPUT_FORMATS = [
  'edgelist',
  'bipartite',
  'adjlist',
  'matrix',
  'edge-index',
  'metis',
  'dimacs',
  'sif',
  'mtx',
  'pajek',
  'gml',
  'graphml',
  'gexf',
  'json',
  'dot',
] as const;

export type InputFormat = (typeof INPUT_FORMATS)[number];

/** The separators that have a name. `blank` is any number of spaces and tabs. */
export const SEPARATORS = { tab: '\t', semicolon: ';', comma: ',', pipe: '|', blank: ' ' } as const;

/** Options for reading a graph file. Omitted options are inferred from the content. Each field is also a CLI flag. */
export interface Reading {
  readonly inputFormat?: InputFormat;
  /**
   * The columns that contain nodes, by name or 1-based number. Two columns are the endpoints of an edge. With more
   * columns, the node in the first is connected to the nodes in all the others. If this option is set, lines may have
   * any number of cells.
   */
  readonly columns?: readonly (string | number)[];
  /** Whether the first line that is not a comment has the names of the columns. */
  readonly header?: boolean;
  /** Number of lines to skip at the beginning, such as a title. */
  readonly skipLines?: number;
  /** The cell separator: `comma`, `semicolon`, `tab`, `blank`, `pipe`, or a single character. */
  readonly separator?: string;
  /**
   * True if "#ann" begins a comment, and false if it is a label. "# ann" at the beginning of a line is always a
   * comment.
   */
  readonly comments?: boolean;
  /**
   * Unquoted cell values that stand for a missing node, or for no edge in a matrix. With `none`, no value does. By
   * default, values such as NA count as missing if the other labels are quoted or are integers.
   */
  readonly missing?: readonly string[];
  /**
   * Which directed arcs become edges: all arcs (`any`, the default), or only arcs that are listed in both directions
   * (`mutual`).
   */
  readonly direction?: 'any' | 'mutual';
  /**
   * The column or attribute with the edge weights. The special value `count` weights each edge by the number of times
   * it is listed.
   */
  readonly weight?: string | number;
}

/** The options of a reader. Users cannot set the additional ones, and manifests do not record them. */
export interface ReaderOptions extends Reading {
  /** Takes the likelier reading of a doubtful file. Stored results know their graph's hash, which settles the doubt. */
  readonly isStored?: true;
  /**
   * Leaves out the parts of a file that Gossip left out up to commit 39fe323f, such as a single peer or a column of units.
   * Results that do not store their graph need this to find it again.
   */
  readonly isEarlier?: true;
}
