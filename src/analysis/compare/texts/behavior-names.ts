import { type BehaviorTexts, PLAIN_TEXTS } from '../behavior-texts.ts';
import type { ComparedGraph } from '../compared-graph.ts';

interface Behaving {
  readonly behavior: BehaviorTexts;
}

/** Returns the names of what differs between the behaviors of rows. */
function differingBehavior(rows: readonly Behaving[]): string[] {
  return Object.keys(PLAIN_TEXTS).filter(
    (name) => new Set(rows.map(({ behavior }) => behavior[name])).size > 1,
  );
}

/**
 * Returns the names to print for a row: what differs within the table of a graph, and what differs between tables
 * unless it is the default.
 */
export function namedBehavior(
  graphs: readonly { readonly rows: readonly Behaving[] }[],
): (behavior: BehaviorTexts) => string[] {
  const inTables = new Set(graphs.flatMap(({ rows }) => differingBehavior(rows)));
  const differing = differingBehavior(graphs.flatMap(({ rows }) => rows));
  return (behavior) =>
    differing.filter((name) => inTables.has(name) || behavior[name] !== PLAIN_TEXTS[name]);
}

/** Returns texts such as "push" and "fan-out 2" for these names. */
export function behaviorParts(behavior: BehaviorTexts, names: readonly string[]): string[] {
  return names.map((name) => (name === 'protocol' ? behavior[name] : `${name} ${behavior[name]}`));
}

/** Returns what all rows have in common, without the defaults. */
export function sharedBehavior(rows: readonly Behaving[]): string[] {
  if (rows.length === 0) return [];
  const [{ behavior }] = rows;
  const differing = differingBehavior(rows);
  const names = Object.keys(PLAIN_TEXTS).filter(
    (name) => !differing.includes(name) && behavior[name] !== PLAIN_TEXTS[name],
  );
  return names.map((name) => `${name} ${behavior[name]}`);
}

/** Returns the baseline's algorithm, with its behavior if this distinguishes it: "default (push)". */
export function baselineName(graphs: readonly ComparedGraph[], algorithm: string): string {
  const rows = graphs.flatMap((graph) => graph.rows);
  const namesOf = namedBehavior(graphs);
  const baselines = rows.filter(({ isBaseline }) => isBaseline);
  const texts = new Set(
    baselines.map(({ behavior }) => behaviorParts(behavior, namesOf(behavior)).join(', ')),
  );
  const [text = ''] = texts;
  return texts.size !== 1 || text === '' ? algorithm : `${algorithm} (${text})`;
}

/** Describes when the runs of rows end: "all nodes agree". */
export function endText(rows: readonly Behaving[]): string {
  const rumors = rows.filter(({ behavior }) => behavior.interest !== PLAIN_TEXTS.interest);
  if (rumors.length === 0) return 'all nodes agree';
  return rumors.length === rows.length
    ? 'no node spreads the rumor'
    : 'all nodes agree, or until no node spreads the rumor if nodes can lose interest';
}
