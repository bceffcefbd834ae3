/**
 * Declares each outcome of a round-based run once. Rows, runs.csv, Parquet files, summaries, tables, captions and the
 * web UI are all derived from this table and from the table in timed-outcomes.ts. Browsers load both modules, so their
 * imports must stay small.
 */
import { msg, setting } from '../../base/errors/index.ts';
import type { Counts } from '../model/node/counters.ts';
import type { Protocol } from '../model/protocols/index.ts';
import type { SimulationSpec } from '../model/settings.ts';
import type { EndedRun, OutcomeDeclaration } from './outcome-declaration.ts';
import { TIMED_OUTCOMES, type TimedKind, type TimedOutcomeDeclaration } from './timed-outcomes.ts';

/** The raw measurements of a round-based run, from which its outcomes are computed. */
export interface Measurements {
  /** The counters, summed over all rounds. */
  readonly counts: Readonly<Counts>;
  readonly nodes: number;
  readonly rounds: number;
  /** Number of nodes that hold the final value at the end. */
  readonly holding: number;
  /**
   * If the run was cut off, the number of nodes that are permanently down or outside the largest connected component;
   * otherwise 0.
   */
  readonly cutOff: number;
  /** The first rounds in which 50%, 90% and 99% of the nodes hold the final value; null if that never happens. */
  readonly t50: number | null;
  readonly t90: number | null;
  readonly t99: number | null;
  /** The last round in which the number of nodes holding the final value grew; 0 if it never did. */
  readonly tLast: number;
  /** The number of nodes that forgot the rumor of an epidemic, and lack it at the end. 0 in other runs. */
  readonly forgetful: number;
  /** The largest number of active nodes, from round 0 on. Valid only in an epidemic. */
  readonly peak: number;
  /** See the outcome `mean_error`. Null without a mean, or if no node is up at the end. */
  readonly meanError: number | null;
  /** The number of exchanges per round that the busiest node took part in. */
  readonly maxLoad: number;
  /**
   * The times, in rounds, at which 50%, 90%, 99% and 100% of the nodes held the final value; null if that never
   * happens. Valid only if nodes have clocks.
   */
  readonly times: readonly (number | null)[] | null;
  /**
   * How the sum of all values is distributed at the end: on nodes that are up, on nodes that are down, or lost. Null
   * without faults, or if the protocol does not conserve the sum.
   */
  readonly sums: { readonly up: number; readonly down: number; readonly missing: number } | null;
}

/** The declaration of a round-based outcome. */
interface RoundsOutcomeDeclaration extends OutcomeDeclaration {
  /**
   * Checks whether a simulation's runs have this outcome. If the method is absent, all runs have the outcome. Every new
   * outcome must define this method, because results that are already stored lack its column.
   *
   * @param builtIn the simulation's protocol; undefined for a custom protocol
   * @param isPlain whether the protocol and all node settings have their defaults
   * @param endsCutOff whether the runs stop when nodes are permanently cut off
   */
  exists?(
    spec: SimulationSpec,
    builtIn: Protocol | undefined,
    isPlain: boolean,
    endsCutOff: boolean,
  ): boolean;
  /**
   * Checks whether a new simulation has this outcome, although earlier versions stored the same simulation without it.
   * Its manifest then lists the outcome in `addedOutcomes`.
   */
  isAddedTo?(
    spec: {
      readonly [Name in 'start' | 'aggregate' | 'interest' | 'beta' | 'gamma']?: unknown;
    },
    isDisconnected: boolean,
  ): boolean;
  /** Computes the outcome for a run that has it. */
  of(run: Measurements): number | null;
  /** Derives the outcome from other cells, for a row that lacks it. Returns null if those cells do not determine it. */
  implied?(row: ImplyingRow): number | null;
}

/** The cells of a row from which missing outcomes can be derived. */
interface ImplyingRow {
  readonly converged: boolean;
  readonly exchanges?: number | null;
  readonly t99?: number | null;
  readonly residue?: number;
  readonly reached?: number;
}

const COUNT = { type: 'integer', dimension: 'number', min: 0, lessIsBetter: true } as const;
const AMOUNT = { ...COUNT, type: 'number', storedDecimals: 4 } as const;
const SHARE = { ...AMOUNT, dimension: 'share', unit: 'share of nodes', max: 1 } as const;
const ROUNDS = { dimension: 'rounds', unit: 'rounds', subject: 'speed' } as const;

/** Checks whether a round-based run was stopped at the round limit. */
export function isAtRoundLimit(run: EndedRun): boolean {
  return !run.converged && !run.cut_off;
}

/**
 * A run that hits the round limit is censored: its true cost is unknown and higher than recorded. Such a run must not
 * appear fast or cheap.
 */
const CENSORED_UNLESS_CONVERGED = {
  policy: 'censored',
  reason: 'did not converge',
  isUnfinished: isAtRoundLimit,
} as const;
const MESSAGES = {
  traits: ['cumulative'],
  dimension: 'messages',
  subject: 'load',
  missing: CENSORED_UNLESS_CONVERGED,
} as const;
const IF_REACHED = {
  isNullable: true,
  missing: { policy: 'partial', reason: 'did not get that far' },
} as const;

/** Returns 1 - share, rounded to the precision of stored shares. */
const complement = (share?: number) =>
  share === undefined ? undefined : Number((1 - share).toFixed(SHARE.storedDecimals));

/**
 * Checks whether all nodes hold the final value at the end of a run without faults. `converged` alone does not prove
 * this. With some protocols, nodes agree on a value other than the true mean, and `t99` is then null.
 *
 * Rows from the original Python implementation never have `t99`. Such rows are recognized because they also lack
 * `exchanges`. For them, `converged` is enough.
 */
const isAllReached = ({ converged, t99, exchanges }: ImplyingRow) =>
  converged && (t99 !== null || exchanges === null);

const IF_NODES_STOP = {
  exists: ({ interest, gamma }: SimulationSpec) => Boolean(interest || gamma),
  existsWith: msg`${setting('interest')}, ${setting({ protocol: 'cascade' })}, or ${setting('gamma')} above 0`,
};

const EPIDEMIC_COUNT = {
  ...COUNT,
  unit: 'nodes',
  subject: 'reach',
  ceiling: 'nodes',
  exists: (spec: SimulationSpec) => spec.beta !== undefined,
  existsWith: msg`${setting('protocol')} sir, si or cascade`,
  missing: CENSORED_UNLESS_CONVERGED,
  summary: { kind: 'interval', decimals: 1 },
} as const;

const roundUntil = (percent: 50 | 90 | 99) => {
  const name = `t${percent}` as const;
  return {
    ...COUNT,
    ...ROUNDS,
    ...IF_REACHED,
    traits: [],
    milestone: percent / 100,
    heading: name,
    definition: `first round in which ${percent} % of nodes hold the final value`,
    of: (run: Measurements) => run[name],
  } as const;
};

const timeUntil = (percent: number, index: number) =>
  ({
    ...AMOUNT,
    ...ROUNDS,
    ...IF_REACHED,
    traits: [],
    milestone: percent / 100,
    heading: `time${percent}`,
    definition: `time, in rounds, at which ${percent} % of nodes hold the final value`,
    isDetail: true,
    exists: (spec: SimulationSpec) => spec.schedule === 'asynchronous' && spec.aggregate !== 'mean',
    existsWith: msg`${setting({ schedule: 'asynchronous' })}, except with ${setting({ aggregate: 'mean' })}`,
    of: (run: Measurements) => run.times?.[index] ?? null,
  }) as const;

/**
 * Declares an outcome for one part of the sum of all node values: held by nodes that are up, held by nodes that are
 * down, or lost. The three parts add up to the initial sum, apart from rounding.
 */
const partOfSum = (part: 'up' | 'down' | 'missing', definition: string) =>
  ({
    traits: [],
    heading: `sum_${part}`,
    dimension: 'number',
    unit: 'as the values',
    definition,
    lessIsBetter: null,
    type: 'number',
    isDetail: true,
    exists: (spec: SimulationSpec, builtIn: Protocol | undefined) =>
      spec.faults !== undefined && spec.aggregate === 'mean' && builtIn?.sum !== undefined,
    existsWith: msg`${setting('faults')}, ${setting({ aggregate: 'mean' })} and a built-in protocol that conserves the sum of all values`,
    of: (run: Measurements) => run.sums![part],
  }) as const;

/** The outcomes by column name, in the order of runs.csv. Add new outcomes at the end. */
const TABLE = {
  num_rounds: {
    ...COUNT,
    ...ROUNDS,
    traits: ['cumulative', 'speed'],
    heading: 'rounds',
    definition: 'rounds until the end of the run',
    of: (run) => run.rounds,
    missing: CENSORED_UNLESS_CONVERGED,
    summary: { kind: 'censored', decimals: 2 },
    priority: 1,
  },
  exchanges: {
    ...COUNT,
    traits: ['cumulative'],
    heading: 'exchanges',
    unit: 'exchanges',
    definition: 'contacts between two nodes, including those in which neither sends a value',
    of: (run) => run.counts.exchanges,
    missing: CENSORED_UNLESS_CONVERGED,
  },
  useful: {
    ...COUNT,
    traits: ['cumulative'],
    heading: 'useful',
    label: 'useful exchanges',
    unit: 'exchanges',
    definition:
      'exchanges in which a node receives a better value than its own (when computing a mean, any different value); in a synchronous round, the received value is compared with the value that the node had at the start of the round',
    lessIsBetter: null,
    of: (run) => run.counts.useful,
    missing: CENSORED_UNLESS_CONVERGED,
  },
  t50: roundUntil(50),
  t90: roundUntil(90),
  t99: { ...roundUntil(99), summary: { kind: 'mean', decimals: 1 }, priority: 4 },
  max_load: {
    ...AMOUNT,
    traits: [],
    heading: 'busiest node',
    label: 'load of the busiest node',
    subject: 'load',
    unit: 'exchanges per round',
    definition: 'exchanges per round that the busiest node takes part in, as initiator or partner',
    of: (run) => run.maxLoad,
    summary: { kind: 'mean', decimals: 1 },
    priority: 3,
  },
  messages: {
    ...COUNT,
    ...MESSAGES,
    heading: 'messages',
    unit: 'messages',
    definition: 'all requests and replies, including those without a value',
    exists: (spec, _, isPlain) => !isPlain || spec.faults !== undefined,
    existsWith: msg`${setting('protocol')}, ${setting('fanOut')}, ${setting('interest')} or ${setting('faults')}`,
    of: (run) => run.counts.messages,
    // With the default protocol, each exchange consists of one request and one reply.
    implied: ({ exchanges }) => (typeof exchanges === 'number' ? 2 * exchanges : null),
    summary: {
      kind: 'mean',
      decimals: 1,
      isPerNode: true,
      heading: 'messages per node',
      isImplied: true,
    },
    priority: 1,
  },
  residue: {
    ...SHARE,
    traits: ['missed share'],
    heading: 'residue',
    noun: 'share of nodes never reached',
    // Not formatted as a percentage, for two reasons. Papers on rumor spreading report the residue as a fraction. Also,
    // a stored 0 may be a small value that was rounded, so "0 %" could mislead.
    dimension: 'number',
    subject: 'reach',
    definition: 'share of nodes that never got the rumor',
    ...IF_NODES_STOP,
    of: (run) => 1 - (run.holding + run.forgetful) / run.nodes,
    implied: (row) => complement(row.reached) ?? (isAllReached(row) ? 0 : null),
    summary: { kind: 'interval', decimals: 4 },
    priority: 1,
  },
  traffic: {
    ...AMOUNT,
    ...MESSAGES,
    heading: 'traffic',
    unit: 'messages per node',
    definition: 'messages that carry the rumor, per node',
    isDetail: true,
    exists: ({ interest, beta }) => (interest ?? beta) !== undefined,
    isAddedTo: ({ start, aggregate, interest, beta }) =>
      start === 'source' && aggregate !== 'mean' && (interest ?? beta) === undefined,
    existsWith: msg`${setting({ start: 'source' })}, except with ${setting({ aggregate: 'mean' })}`,
    // Some stored runs lack the count. To verify them, `listStoredForms` sets it to 0.
    of: ({ counts, tLast, nodes }) =>
      counts.rumors === 0 && tLast > 0 ? null : counts.rumors / nodes,
    isNullable: true,
    missing: { ...CENSORED_UNLESS_CONVERGED, isMoot: () => true },
    summary: { kind: 'mean', decimals: 2 },
    priority: 2,
  },
  t_last: {
    ...COUNT,
    ...ROUNDS,
    traits: [],
    heading: 't_last',
    definition: 'last round in which a node got the rumor; 0 if none did',
    isDetail: true,
    ...IF_NODES_STOP,
    of: (run) => run.tLast,
    summary: { kind: 'mean', decimals: 1 },
    priority: 3,
  },
  time50: timeUntil(50, 0),
  time90: timeUntil(90, 1),
  time99: timeUntil(99, 2),
  time100: {
    ...timeUntil(100, 3),
    summary: { kind: 'mean', decimals: 2, heading: 'time' },
    priority: 2,
  },
  lost: {
    ...COUNT,
    ...MESSAGES,
    heading: 'lost',
    label: 'lost messages',
    unit: 'messages',
    definition: 'messages that were lost to simulated faults',
    exists: (spec) => spec.faults !== undefined,
    existsWith: setting('faults'),
    of: (run) => run.counts.lost,
    implied: () => 0,
  },
  reached: {
    ...SHARE,
    traits: [],
    heading: 'reached',
    label: 'share of nodes reached',
    subject: 'reach',
    definition: 'share of all nodes that hold the final value at the end',
    lessIsBetter: false,
    exists: (spec) => (spec.faults ?? spec.until?.coverage ?? spec.until?.fixed) !== undefined,
    // Elsewhere, it follows from `residue`, or from convergence.
    isAddedTo: ({ interest, gamma }, isDisconnected) => isDisconnected && !interest && !gamma,
    existsWith: msg`${setting('faults')}, ${setting('until.coverage')}, ${setting('until.fixed')} or a disconnected graph`,
    of: (run) => run.holding / run.nodes,
    implied: (row) => complement(row.residue) ?? (isAllReached(row) ? 1 : null),
    summary: { kind: 'mean', decimals: 1 },
    priority: 1,
  },
  sum_up: partOfSum('up', 'part of the sum of all values that is held by nodes that are up'),
  sum_down: partOfSum('down', 'part of the sum of all values that is held by nodes that are down'),
  sum_missing: partOfSum(
    'missing',
    'amount that faults removed from the sum of all values; negative if they added to it',
  ),
  cut_off: {
    ...SHARE,
    traits: [],
    heading: 'cut off',
    label: 'share of nodes cut off',
    definition:
      'in a run that ended because nodes were permanently unreachable, the share of all nodes that have crashed or are outside the largest connected component; 0 in other runs',
    // Keep enough decimal places that a single node in a million is not rounded to 0.
    storedDecimals: 12,
    exists: (_spec, _builtIn, _isPlain, endsCutOff) => endsCutOff,
    existsWith: msg`${setting('faults.crash')} without ${setting('faults.crash.recover')}, or a disconnected graph that is simulated unchanged and with the default ${setting('maxRounds')}; in both cases, ${setting('until.fixed')} must not be set`,
    of: (run) => run.cutOff / run.nodes,
    implied: ({ converged }) => (converged ? 0 : null),
  },
  final_size: {
    ...EPIDEMIC_COUNT,
    traits: ['cumulative', 'outbreak size'],
    heading: 'final size',
    definition: 'number of nodes that ever had the rumor, including the sources',
    lessIsBetter: false,
    of: (run) => run.holding + run.forgetful,
    priority: 1,
  },
  peak: {
    ...EPIDEMIC_COUNT,
    traits: ['cumulative'],
    heading: 'peak',
    noun: 'peak of active nodes',
    definition: 'largest number of nodes that are active at once, from round 0 on',
    lessIsBetter: null,
    of: (run) => run.peak,
    priority: 1,
  },
  mean_error: {
    ...TIMED_OUTCOMES.mean_error,
    isDetail: true,
    exists: () => false,
    isAddedTo: (spec) => spec.aggregate === 'mean',
    of: (run) => run.meanError,
    // The error at the round limit can still grow. Timed runs are read by this declaration too, and have no such limit.
    missing: {
      policy: 'partial',
      reason: 'did not converge',
      isUnfinished: (run) => 'num_rounds' in run && isAtRoundLimit(run),
      isMoot: () => true,
    },
  },
} as const satisfies Record<string, RoundsOutcomeDeclaration>;

type Table = typeof TABLE & typeof TIMED_OUTCOMES;

/** The name of an outcome's column. The columns that a timed protocol declares are also cast to this type. */
export type OutcomeName = keyof Table;

type ValueOf<Name extends OutcomeName> = Table[Name] extends { isNullable: true }
  ? number | null
  : number;

/** The outcomes that the row of every round-based run has. */
export type CommonOutcomeCells = {
  readonly [Name in keyof typeof TABLE as Table[Name] extends { exists: unknown }
    ? never
    : Name]: ValueOf<Name>;
};

/** The outcomes in a run's row. A row has either round-based or timed outcomes, never both. */
export type OutcomeCells = { readonly [Name in OutcomeName]?: ValueOf<Name> } & {
  /** The delivery times of a timed run, as written by `formatDelays`. */
  readonly delivery_histogram?: string;
};

/** A round-based or timed outcome, with its name. */
export interface RunOutcome
  extends OutcomeDeclaration,
    Pick<RoundsOutcomeDeclaration, 'implied'>,
    Pick<TimedOutcomeDeclaration, 'derive'> {
  readonly name: OutcomeName;
  /**
   * Computes the outcome from a run's measurements: `Measurements` for a round-based outcome, or `TimedMeasurements`
   * for a timed outcome.
   */
  of(run: never): number | null;
}

/** Converts a table of outcome declarations to a list, in table order, and adds each outcome's name. */
export function namedOutcomes<Declaration>(
  table: Readonly<Record<string, Declaration>>,
): (Declaration & { readonly name: OutcomeName })[] {
  return Object.entries(table).map(([name, declared]) => ({
    ...declared,
    name: name as OutcomeName,
  }));
}

/** All round-based outcomes, in the order of runs.csv. */
export const OUTCOMES: readonly (RunOutcome & RoundsOutcomeDeclaration)[] =
  namedOutcomes<RoundsOutcomeDeclaration>(TABLE);

/** All timed outcomes, in the order of runs.csv, except those that protocols declare. */
export const TIMED_OUTCOME_LIST: readonly (RunOutcome & TimedOutcomeDeclaration)[] =
  namedOutcomes<TimedOutcomeDeclaration>(TIMED_OUTCOMES);

/**
 * Returns `addedOutcomes` for a new simulation in rounds. A strategy's parameter that has the name of such an outcome
 * keeps its column, so that outcome is left out.
 */
export function listAddedOutcomes(
  spec: SimulationSpec,
  parameters: object,
  isDisconnected: boolean,
): string[] | undefined {
  const added = OUTCOMES.filter(
    ({ name, isAddedTo, exists }) =>
      isAddedTo?.(spec, isDisconnected) &&
      !exists!(spec, undefined, true, false) &&
      !Object.hasOwn(parameters, name),
  );
  return added.length === 0 ? undefined : added.map(({ name }) => name);
}

const listAfter = (outcomes: readonly RunOutcome[], last: OutcomeName): readonly RunOutcome[] =>
  outcomes.slice(outcomes.findIndex(({ name }) => name === last) + 1);

/**
 * The outcomes whose columns end a table of runs: all that are declared after these two. Earlier ones stand before the
 * settings, where a further column would move those of released tables.
 */
export const LATER_OUTCOMES: readonly RunOutcome[] = [
  ...listAfter(OUTCOMES, 'mean_error'),
  ...listAfter(TIMED_OUTCOME_LIST, 'queued_at_last'),
];

const EPIDEMIC_OUTCOMES: readonly string[] = ['final_size', 'peak'] satisfies OutcomeName[];
const ADDED = TIMED_OUTCOME_LIST.filter(({ isAdded }) => isAdded);

/**
 * Completes the `TimedKind` of a new simulation. Sets `addedOutcomes` to the names of the outcomes that are marked
 * `isAdded` and that this simulation can record.
 */
export function withAddedOutcomes(kind: TimedKind): TimedKind {
  const addedOutcomes = ADDED.filter(
    ({ name, exists }) => (exists?.(kind) ?? true) && !Object.hasOwn(kind.counters, name),
  ).map(({ name }) => name);
  return addedOutcomes.length === 0 ? kind : { ...kind, addedOutcomes };
}

/** Returns the timed outcomes that a simulation's runs record, except those that its protocol declares. */
export function recordedOutcomes(kind: TimedKind): (RunOutcome & TimedOutcomeDeclaration)[] {
  return TIMED_OUTCOME_LIST.filter(({ name, isAdded, exists }) =>
    isAdded ? kind.addedOutcomes?.includes(name) : (exists?.(kind) ?? true),
  );
}

/** All round-based and timed outcomes, by name. */
export const OUTCOME = Object.fromEntries(
  [...OUTCOMES, ...TIMED_OUTCOME_LIST].map((outcome): [string, RunOutcome] => [
    outcome.name,
    outcome,
  ]),
) as Readonly<Record<OutcomeName, RunOutcome>>;

/** Returns the names of the outcomes that a timed simulation with these `TimedKind` fields can have. */
function namesWith(sort: Partial<TimedKind> = {}): string[] {
  const kind = { hasRegions: true, kinds: [], counters: {}, ...sort };
  return [true, false]
    .flatMap((isBroadcast) => recordedOutcomes({ ...kind, isBroadcast, isMean: !isBroadcast }))
    .map(({ name }) => name);
}

const ALWAYS_RESERVED = namesWith();

/**
 * Maps the name of an optional outcome to the `TimedKind` field that enables the outcome and thereby reserves its name.
 * The outcomes that `views` enables are not listed.
 */
const RESERVED_BY = new Map<string, keyof TimedKind>(
  (['isLive', 'hasBacklog', 'hasUpdates'] as const).flatMap((field) =>
    namesWith({ [field]: true }).map((name) => [name, field] as const),
  ),
);

/**
 * The names of the outcomes that only some kinds of simulation have, such as live simulations. Other simulations may
 * use these names for counters and parameters. Call `hasOutcome` to find out whether such a column is an outcome in a
 * given simulation.
 */
export const UNRESERVED: readonly string[] = [
  ...TIMED_OUTCOME_LIST.map(({ name }) => name).filter((name) => !ALWAYS_RESERVED.includes(name)),
  ...EPIDEMIC_OUTCOMES,
];

/**
 * Checks whether, in the given simulation, a column name refers to a built-in outcome rather than to a counter or
 * parameter of the same name.
 */
export function hasOutcome(
  { timedKind }: { readonly timedKind?: Partial<TimedKind> },
  name: string,
): boolean {
  if (!UNRESERVED.includes(name)) return true;
  if (EPIDEMIC_OUTCOMES.includes(name)) return timedKind === undefined;
  if (ADDED.some((added) => added.name === name)) {
    return timedKind?.addedOutcomes?.includes(name) ?? false;
  }
  return timedKind?.[RESERVED_BY.get(name) ?? 'views'] !== undefined;
}

/** Checks whether an outcome is summarized from the histograms of the runs. */
export function isPooled({ summary }: Pick<OutcomeDeclaration, 'summary'>): boolean {
  return summary?.kind === 'pooled' || summary?.kind === 'maximum';
}

/** Returns the outcome that replaces the named one if all these simulations record it, and otherwise `name` itself. */
export function preferredOutcome(
  simulations: readonly { readonly timedKind?: Partial<TimedKind> }[],
  name: OutcomeName,
): OutcomeName {
  const replacement = OUTCOME[name]?.replacedBy as OutcomeName | undefined;
  const isRecorded =
    replacement !== undefined &&
    simulations.every((simulation) => hasOutcome(simulation, replacement));
  return isRecorded ? replacement : name;
}

/** Checks whether a row belongs to a timed run. */
export function isTimedRow(row: Pick<OutcomeCells, 'duration_ms'>): boolean {
  return row.duration_ms !== undefined;
}

/** The outcomes that all round-based simulations have. */
export const COMMON_OUTCOMES = OUTCOMES.filter(({ exists }) => exists === undefined);

/** Returns a sentence, without a final period, that says how many runs were cut off and what that means. */
export function cutOffText(cutOff: number, runs: number): string {
  const [some, all] = [cutOff, runs].map((count) => count.toLocaleString('en-US'));
  const [were, they] = cutOff === 1 ? ['was', 'that run'] : ['were', 'those runs'];
  return `${some} of ${all} ${runs === 1 ? 'run' : 'runs'} ${were} cut off: crashes or a disconnected graph made nodes permanently unreachable, so ${they} ended without converging once no value could change`;
}
