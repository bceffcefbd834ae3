/**
 * Each timed protocol can describe itself with method texts, caveats and features. This module selects the parts of
 * those descriptions that apply to given rows.
 */
import { parseAmount } from '../../../base/schema/units.ts';
import {
  changesAddresses,
  readFaults,
  type WithFaults,
} from '../../../simulator/evidence/faults.ts';
import { NODE_FAULTS } from '../../../simulator/model/faults/fault-list.ts';
import type {
  Caveat,
  ConditionalText,
  RunConditions,
} from '../../../simulator/model/protocols/description.ts';
import type { StoredDescription } from '../../../simulator/model/protocols/stored-description.ts';
import { type OutcomeName, preferredOutcome } from '../../../simulator/record/outcomes.ts';
import type { TimedKind } from '../../../simulator/record/timed-outcomes.ts';
import { listText } from '../../answer/format.ts';

/** The row fields that determine which statements in a protocol's description apply. */
export interface DescribedRow extends WithFaults {
  readonly timedKind?: TimedKind;
  readonly settings: Readonly<Record<string, number | string>>;
  readonly parameterValues: Readonly<Record<string, number | string>>;
}

/** Returns a parameter, a setting or a fault of a row as a number. Durations are in milliseconds. */
function readNumber(row: Omit<DescribedRow, 'timedKind'>, name: string): number {
  const { settings, parameterValues } = row;
  if (Object.hasOwn(parameterValues, name)) {
    const value = parameterValues[name];
    if (typeof value === 'number') return value;
    return value === 'true' ? 1 : (parseAmount(value, 'duration') ?? 0) / 1000;
  }
  if (name === 'newAddress') return Number(changesAddresses(row));
  const faults = readFaults(row);
  if (name === 'loss')
    return Math.max(
      row.faultSpec.loss ?? 0,
      ...faults.map(({ fields }) => fields.probability ?? 0),
    );
  if (NODE_FAULTS.some((kind) => kind === name))
    return Number(
      faults.some(({ kind, rollout }) => kind === name || (rollout && name === 'rollingRestart')),
    );
  return Number(settings[name === 'warmUp' ? 'warm_up_ms' : name] ?? settings.preset === name);
}

/** Returns the name of the first condition that a row does not meet, if any. */
export function findUnmet(
  row: Omit<DescribedRow, 'timedKind'>,
  when: RunConditions = {},
): string | undefined {
  return Object.keys(when).find((name) => {
    const wanted = when[name];
    const value = readNumber(row, name);
    return !(typeof wanted === 'boolean' ? (value !== 0) === wanted : value < wanted.below);
  });
}

const holds = (row: DescribedRow, { when }: ConditionalText): boolean =>
  findUnmet(row, when) === undefined;

/** Returns the plural noun that a row's protocol has for its items, if any. */
export function findItemLabel(row: DescribedRow): string | undefined {
  const label = row.timedKind?.description?.itemLabel;
  if (typeof label !== 'object') return label;
  return holds(row, label) ? label.text : undefined;
}

/** Returns the distinct sentences that the protocols of these rows declare for a report's methods section. */
export function methodSentences(rows: readonly DescribedRow[]): string[] {
  const all = rows.flatMap((row) => row.timedKind?.description?.methods ?? []);
  const textOf = (method: string | ConditionalText) =>
    typeof method === 'string' ? method : method.text;
  const applicable = new Set(
    rows.flatMap((row) =>
      (row.timedKind?.description?.methods ?? [])
        .filter((method) => typeof method === 'string' || holds(row, method))
        .map(textOf),
    ),
  );
  // Keep the order of the descriptions, regardless of which row comes first.
  return [...new Set(all.map(textOf))].filter((text) => applicable.has(text));
}

/** Returns the caveats of a row that apply to its runs. */
function findCaveats(row: DescribedRow, isWanted: (caveat: Caveat) => boolean): Caveat[] {
  const { caveats = [] } = row.timedKind?.description ?? {};
  return caveats.filter((caveat) => isWanted(caveat) && holds(row, caveat));
}

/** Returns one sentence per caveat, naming the protocols that it applies to. */
function stateCaveats(rows: readonly DescribedRow[], isWanted: (caveat: Caveat) => boolean) {
  const found = rows.flatMap((row) =>
    findCaveats(row, isWanted).map(({ text }) => ({ text, protocol: `${row.settings.protocol}` })),
  );
  return Array.from(
    Map.groupBy(found, ({ text }) => text),
    ([text, same]) => {
      const protocols = new Set(same.map(({ protocol }) => protocol));
      return `With ${listText([...protocols])}, ${text}.`;
    },
  );
}

/** Returns the caveats of these rows that apply to all outcomes. */
export function generalCaveats(rows: readonly DescribedRow[]): string[] {
  return stateCaveats(rows, ({ about }) => about === undefined);
}

/** Returns the caveats of these rows that concern the values of the given outcomes. */
export function outcomeCaveats(
  rows: readonly DescribedRow[],
  outcomes: readonly string[],
): string[] {
  // A caveat about an outcome also holds for its replacement, which the protocol may not know yet.
  const isShown = (name: string) =>
    outcomes.includes(name) || outcomes.includes(preferredOutcome(rows, name as OutcomeName));
  return stateCaveats(
    rows,
    ({ about = [], explainsAbsence }) => !explainsAbsence && about.some(isShown),
  );
}

/** Returns the reasons, as declared by the protocols, why even longer runs would lack the given outcome. */
export function absenceCaveats(rows: readonly DescribedRow[], outcome: string): string[] {
  return stateCaveats(
    rows,
    ({ about = [], explainsAbsence = false }) => explainsAbsence && about.includes(outcome),
  );
}

/**
 * Some outcomes exist only if a full-view membership protocol has a certain feature. Maps each such outcome to the
 * field of the protocol's description that declares the feature.
 */
const FEATURES: ReadonlyMap<string, 'probes' | 'suspects'> = new Map([
  ['false_suspicions', 'probes'],
  ['first_suspect_ms', 'suspects'],
]);

/** The outcomes of a run that reveal whether nodes send probes, raise suspicions and report every copy of an item. */
interface ObservedRun {
  readonly hops?: number | null;
  readonly mean_ms?: number | null;
  readonly false_suspicions?: number;
  readonly first_suspect_ms?: number | null;
  readonly first_dead_ms?: number | null;
  readonly duplicates?: number | null;
}

/**
 * Adds the features observed in runs to a protocol's description. For example, if runs recorded failed probes, the
 * protocol must send probes, regardless of what it declares.
 */
export function withObserved(kind: TimedKind, runs: readonly ObservedRun[]): TimedKind {
  if (kind.views !== 'full') return kind;
  const description: StoredDescription = {
    ...kind.description,
    ...(runs.some((run) => run.false_suspicions) && { probes: true }),
    ...(kind.description?.suspects !== null &&
      runs.some((run) => run.first_suspect_ms !== run.first_dead_ms) && { suspects: true }),
  };
  return { ...kind, description };
}

/**
 * Checks whether an outcome is meaningful for a row's protocol. The result can be false only for membership protocols
 * with full views. A protocol without probes has no false suspicions. In a protocol without a "suspect" state, the time
 * of the first suspicion is just the time of the first death.
 */
export function isMeaningful(
  { timedKind }: Pick<DescribedRow, 'timedKind'>,
  outcome: string,
): boolean {
  const feature = FEATURES.get(outcome);
  return (
    feature === undefined ||
    timedKind?.views !== 'full' ||
    timedKind.description?.[feature] === true
  );
}

/** What to say if a protocol lacks a feature, or does not report it, and which outcome to ask about instead. */
const MISSING_FEATURES = {
  probes: ['has no probes that could fail', 'failed probes', 'false_deaths'],
  suspects: ['declares members dead without suspecting them first', 'suspicions', 'first_dead_ms'],
} as const;

/** Explains that an outcome needs something that the protocol lacks or does not report; otherwise returns null. */
export function explainInapplicable(
  { timedKind, runs }: { timedKind?: Partial<TimedKind>; runs: readonly ObservedRun[] },
  outcome: string,
): { problem: string; fix: string } | null {
  const explain = (problem: string, other: string) => ({
    problem: `the protocol ${problem}`,
    fix: `ask about ${other} instead`,
  });
  if (/^(first_|later_)?duplicates$/.test(outcome) && runs.some((run) => run.duplicates === null))
    return explain('does not report duplicates', 'bytes_per_item');
  if (
    /^(max_)?hops$/.test(outcome) &&
    runs.some((run) => run.hops === null && run.mean_ms !== null)
  )
    return explain('does not report the senders of items', 'mean_ms');
  const feature = FEATURES.get(outcome);
  if (feature === undefined) return null;
  const [lack, unreported, other] = MISSING_FEATURES[feature];
  const declared = timedKind?.description?.[feature];
  if (declared === null) return explain(`does not report ${unreported}`, other);
  return declared === false && timedKind?.views === 'full' ? explain(lack, other) : null;
}
