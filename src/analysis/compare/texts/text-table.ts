/** A table as text, for terminals, Markdown, LaTeX and HTML. */
export interface TextTable {
  readonly title: string;
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** By column: numbers are aligned right, texts left. */
  readonly isNumber: readonly boolean[];
}
