/** The default results folder. */
export const DEFAULT_RESULTS = './results';

/** The flag of all commands that write results, without a default that commander would set. */
export const RESULTS_FLAG = [
  '--results <where>',
  `results folder, or s3://bucket[/prefix] at MINIO_ENDPOINT (default: ${DEFAULT_RESULTS})`,
] as const;
