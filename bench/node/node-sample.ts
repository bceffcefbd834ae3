/** One measurement of a row of `npm run bench -- --node-services`. */
export interface Sample {
  readonly figures: Readonly<Record<string, number>>;
  /** Must be the same in all samples. */
  readonly results?: string;
}
