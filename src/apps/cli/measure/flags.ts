import { measureNames } from '../flags/measure-names.ts';

/** The flags of `gossip measure`. */
export interface MeasureFlags {
  readonly only?: readonly string[];
  /** The folder with custom measures. */
  readonly measures?: string;
  readonly nodes?: boolean;
  readonly published?: boolean;
  readonly format?: 'table' | 'json' | 'csv';
  readonly output?: string;
  readonly seed: number;
  readonly exact?: boolean;
  readonly sample?: number;
  readonly jobs: number;
}

/** Returns the measures that --only names, or all, in the order of `measures`. Throws as measureNames. */
export function chosenMeasures<Name extends string>(
  { only }: MeasureFlags,
  measures: Readonly<Record<Name, unknown>>,
): readonly Name[] {
  const known = Object.keys(measures) as Name[];
  const chosen = only === undefined ? known : measureNames('--only', only, measures);
  return known.filter((name) => chosen.includes(name));
}
