/** When a run ends, unless all nodes that are up agree once. */
export type Until =
  /** When nodes agree for this many rounds in a row: those that are up, or all. */
  | { readonly kind: 'agreement'; readonly among: 'up' | 'all'; readonly rounds: number }
  /** When this share of all nodes holds the final value; for mean, a value within the tolerance. */
  | { readonly kind: 'coverage'; readonly share: number }
  /** After this number of rounds. */
  | { readonly kind: 'rounds'; readonly rounds: number };
