import { connectionSentences } from '../../../simulation/plan/graphs/connection.ts';
import {
  type BehaviorTexts,
  type Combination,
  combinationOf,
  otherSettings,
  PLAIN_TEXTS,
} from '../combination.ts';
import type { ComparedGraph } from '../compared-graph.ts';
import type { ComparedSeries } from '../compared-series.ts';

/** The data that a row's name is built from. */
export interface Named extends Combination {
  readonly seed?: number | null;
  readonly folder?: string;
}

/** Names of rows and graphs in the texts of a comparison. */
export interface Names {
  /** Returns the algorithm, followed by what distinguishes it from others: "weighted_factor (factor=1.5)". */
  rowName(row: Named): string;
  /** Returns the graph, followed by what distinguishes its table from others: "karate (schedule random)". */
  graphName(index: number): string;
  /** Returns the number of graphs, followed by what distinguishes their table from others: "5 graphs (schedule random)". */
  seriesName(series: Pick<ComparedSeries, 'graphs'>): string;
  /** Parameters that names omit because all rows that have them have the same value: "factor=1.5 favor=inside". */
  readonly parameters: string;
  /** Conditions that all tables share: "schedule ascending; aggregate minimum". */
  readonly conditions: string;
  /** Sentences about what was played of graphs in several parts. */
  readonly connections: readonly string[];
}

/** Creates names that are consistent over all tables of a comparison. */
export function createNames({ graphs }: { readonly graphs: readonly ComparedGraph[] }): Names {
  const rows = graphs.flatMap((graph) => graph.rows);
  const parameters = sharedOf(rows.map((row) => partsOf(row.parameters)));
  const isTwice = (keyOf: (row: Named) => string) =>
    graphs.some((graph) => new Set(graph.rows.map(keyOf)).size < graph.rows.length);
  const namesOf = namedBehavior(graphs);
  const hasSeeds = isTwice(combinationOf);
  const hasFolders = isTwice((row) => `${combinationOf(row)} ${row.seed}`);
  const others = commonOf(rows.map(otherSettings));

  const fields = graphs.map(({ conditions }) => Object.entries(conditions.fields));
  const conditions = commonOf(fields);
  const apartOf = (index: number) =>
    fields[index].filter(([name]) => !conditions.has(name)).map(conditionText);
  const hashes = Map.groupBy(graphs, ({ conditions: { graph } }) => graph);
  /** Returns the beginning of a graph's hash if another graph has the same name. */
  const hashOf = ({ graph, sha256 }: ComparedGraph['conditions']): string[] =>
    hashes.get(graph)!.some((other) => other.conditions.sha256 !== sha256)
      ? [sha256?.slice(0, 8) ?? 'no hash']
      : [];
  return {
    rowName(row) {
      if (row.name !== undefined) return row.name;
      const apart = [
        ...behaviorParts(row.behavior, namesOf(row.behavior)),
        ...partsOf(row.parameters)
          .filter(([name]) => !parameters.has(name))
          .map((part) => part.join('=')),
        ...otherSettings(row)
          .filter(([name]) => !others.has(name))
          .map(conditionText),
      ];
      if (hasSeeds && row.seed !== undefined) apart.push(`seed ${row.seed ?? 'unknown'}`);
      if (hasFolders && row.folder !== undefined) apart.push(row.folder);
      return withParts(row.algorithm, apart);
    },
    graphName(index) {
      const own = graphs[index].conditions;
      return withParts(own.graph, [...hashOf(own), ...apartOf(index)]);
    },
    // All graphs of a series have the same conditions.
    seriesName: ({ graphs }) => withParts(`${graphs.length} graphs`, apartOf(graphs[0])),
    parameters: [...parameters].map((part) => part.join('=')).join(' '),
    conditions: [
      ...sharedBehavior(rows),
      ...[...conditions].filter(([name]) => name !== 'rules').map(conditionText),
    ].join('; '),
    connections: connectionSentences(
      graphs.map(({ conditions: own }) => ({ ...own, graph: withParts(own.graph, hashOf(own)) })),
    ),
  };
}

type Part = readonly [name: string, value: string];

function conditionText([name, value]: Part): string {
  if (name === 'live') return name;
  // The end is a sentence part such as "until all nodes agree".
  return name === 'end' ? `runs ${value}` : `${name} ${value}`;
}

/** Splits "factor=1.5 favor=inside" into names and values. */
function partsOf(parameters: string): Part[] {
  const parts = parameters.split(' ').filter((part) => part !== '');
  return parts.map((part) => {
    const [name, ...value] = part.split('=');
    return [name, value.join('=')];
  });
}

/** Returns the parts whose value is the same wherever they occur. */
function sharedOf(all: readonly (readonly Part[])[]): Map<string, string> {
  const values = Map.groupBy(all.flat(), ([name]) => name);
  const shared = [...values].filter(([, parts]) => parts.every((part) => part[1] === parts[0][1]));
  return new Map(shared.map(([name, [[, value]]]) => [name, value]));
}

/** Returns the parts that all lists have, with the same value. */
function commonOf(all: readonly (readonly Part[])[]): Map<string, string> {
  return new Map(
    [...sharedOf(all)].filter(([name]) =>
      all.every((parts) => parts.some((part) => part[0] === name)),
    ),
  );
}

function withParts(name: string, parts: readonly string[]): string {
  return parts.length === 0 ? name : `${name} (${parts.join(', ')})`;
}

/** Returns "a, b and c"; of 5 and more names, the first three and the number of others. */
export function listText(names: readonly string[]): string {
  if (names.length < 2) return names.join('');
  const few = names.length < 5 ? names.slice(0, -1) : names.slice(0, 3);
  const last = names.length < 5 ? names.at(-1) : `${names.length - 3} more`;
  return `${few.join(', ')} and ${last}`;
}

interface Behaving {
  readonly behavior: BehaviorTexts;
}

/** Returns the names of what differs between the behaviors of rows. */
export function differingBehavior(rows: readonly Behaving[]): string[] {
  return Object.keys(PLAIN_TEXTS).filter(
    (name) => new Set(rows.map(({ behavior }) => behavior[name])).size > 1,
  );
}

/**
 * Returns the names to print for a row: what differs within the table of a graph, and what differs between tables
 * unless it is the default.
 */
function namedBehavior(
  graphs: readonly { readonly rows: readonly Behaving[] }[],
): (behavior: BehaviorTexts) => string[] {
  const inTables = new Set(graphs.flatMap(({ rows }) => differingBehavior(rows)));
  const differing = differingBehavior(graphs.flatMap(({ rows }) => rows));
  return (behavior) =>
    differing.filter((name) => inTables.has(name) || behavior[name] !== PLAIN_TEXTS[name]);
}

/** Returns texts such as "push" and "fan-out 2" for these names. */
function behaviorParts(behavior: BehaviorTexts, names: readonly string[]): string[] {
  return names.map((name) => (name === 'protocol' ? behavior[name] : `${name} ${behavior[name]}`));
}

/** Returns what all rows have in common, without the defaults. */
function sharedBehavior(rows: readonly Behaving[]): string[] {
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
  if (baselines[0]?.name !== undefined)
    return [...new Set(baselines.map(({ name }) => name))].join(' or ');
  const texts = new Set(
    baselines.map(({ behavior }) => behaviorParts(behavior, namesOf(behavior)).join(', ')),
  );
  const [text = ''] = texts;
  return texts.size !== 1 || text === '' ? algorithm : `${algorithm} (${text})`;
}
