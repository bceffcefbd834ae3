/** The parts of the released JSON that the audit reads. */

export type Verdict = 'meets' | 'fails' | 'undecided';

export interface Objection {
  readonly reason: string;
  readonly problem: string;
  readonly fix: string;
}

/** A check, a search, a candidate, or one limit of a candidate. */
export interface Judgment {
  readonly verdict: Verdict;
  readonly objection?: Objection | null;
}

export interface Check extends Judgment {
  readonly violations: readonly { kind: string; text: string }[];
  readonly evidence?: { deliveries: number; excused: number };
}

export interface Candidate extends Judgment {
  readonly checks: readonly Judgment[];
}

export interface Row {
  readonly nodes: number;
  /** Rows of rounds have this instead of `settings`. */
  readonly behavior?: { protocol: string };
  readonly settings?: { protocol: string; items?: number; max_duration_ms: number };
  readonly outcomes?: Partial<
    Record<string, { mean: number | null; interval: { low: number; high: number } | null }>
  >;
  readonly meanRounds?: number;
}

/** A line of the exported runs. A column is absent if the simulation or the version lacks it, and null if it is empty. */
export type Run = Readonly<Partial<Record<string, number | null>>> & {
  readonly nodes: number;
  readonly duration_ms: number;
};

export interface Table {
  readonly columns: readonly { id: string; label: string; type: string }[];
  readonly rows: readonly (readonly { value: unknown; text: string }[])[];
}

export interface Answer {
  readonly headline: readonly string[];
  readonly tables: readonly Table[];
}
