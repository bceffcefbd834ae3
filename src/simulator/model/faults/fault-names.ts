/** What texts call each kind of fault. Most kinds are called by their field in a spec. */

const NAMES: Readonly<Record<string, string>> = {
  loss: 'burst of loss',
  slow: 'slowdown',
  rollingRestart: 'rolling restart',
};

type Nouns = readonly [singular: string, plural: string];

const OCCURRENCES: Readonly<Record<string, Nouns>> = {
  crash: ['crash', 'crashes'],
  churn: ['outage from churn', 'outages from churn'],
  loss: [NAMES.loss, 'bursts of loss'],
  rollingRestart: ['batch', 'batches'],
};

/** Returns the name of a kind of fault: "rolling restart". */
export function faultName(kind: string): string {
  return NAMES[kind] ?? kind;
}

/** Returns the nouns that count how often a kind of fault occurs: "batch" and "batches". */
export function occurrenceNouns(kind: string): Nouns {
  return OCCURRENCES[kind] ?? [faultName(kind), `${faultName(kind)}s`];
}
