/** Expands a request into its rows: one Simulation for each combination of values and each algorithm. */

import { bytesToHex } from '@noble/hashes/utils.js';
import {
  fieldError,
  GossipError,
  inputError,
  joinMessages,
  type Message,
  msg,
  setting,
  withErrorPlace,
} from '../../base/errors/index.ts';
import { createSha256 } from '../../base/runtime/sha256.ts';
import { isObject, type Settings } from '../../base/schema/record.ts';
import { PARAMETER_FIELDS } from '../../strategies/parameter-fields.ts';
import { withDefaultStagger } from '../model/faults/rollout.ts';
import { countCombinations, type Lists, MAX_VALUES } from '../model/notation/lists.ts';
import { appliesIn, describeFields, SETTINGS, type SettingName } from '../model/settings.ts';
import type { Strategies } from '../model/strategies.ts';
import { describeUnknownParameter, hasParameter } from '../plan/model/executions.ts';
import {
  asksForAll,
  listAllAlgorithms,
  resolveGroups,
  withCanonicalAlgorithm,
} from './algorithm-lists.ts';
import {
  describeUnusedFields,
  type LoadedSimulation,
  loadSimulation,
  type Overrides,
  withOverrides,
  withUsedParameters,
} from './overrides.ts';
import type { Request } from './parse-request.ts';
import { divideAmongProtocols } from './protocol-lists.ts';
import { findOwnWork, type SharedWork, shareWork } from './shared-work.ts';
import { MAX_SIMULATION_NAME_LENGTH, type SimulationSource } from './simulation.ts';

/** One simulation of a request. */
export interface Row extends LoadedSimulation {
  /** The Simulation that the request overrides. */
  readonly origin: SimulationSource;
  /** The settings that were added only so that all rows of a sweep do the same work. */
  readonly shared: SharedWork;
}

/** A problem that prevents a Simulation from running. */
export interface Problem {
  readonly error: GossipError;
  /** The affected Simulation; null if the problem affects all Simulations. */
  readonly simulation: SimulationSource | null;
}

/** The valid rows of a request, and what is wrong with the others. */
export interface Expansion {
  readonly rows: readonly Row[];
  readonly warnings: readonly Message[];
  readonly problems: readonly Problem[];
}

/** Returns the result of `make`. If it throws a GossipError, adds that to `problems` and returns undefined. */
export async function attempt<T>(
  problems: Problem[],
  simulation: SimulationSource | null,
  make: () => T | Promise<T>,
): Promise<T | undefined> {
  try {
    return await make();
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    problems.push({ error, simulation });
    return undefined;
  }
}

/**
 * Applies each combination of a request's values to each Simulation. For each setting that has several values, the value
 * is appended to the name. The rows of each Simulation get the same work. Separate Simulations do not, because a cluster
 * plans each of them alone.
 *
 * @param hasGraphs whether the user gave graphs
 * @throws GossipError `input` if there are too many combinations
 */
export async function expand(
  given: Request,
  sources: readonly SimulationSource[],
  strategies: Strategies,
  hasGraphs: boolean,
): Promise<Expansion> {
  const request = { ...given, groups: resolveGroups(given.groups, strategies) };
  const simulations = sources.map((source) => withCanonicalAlgorithm(source, strategies));
  rejectTooMany(request, simulations.length);
  const rows: Row[] = [];
  const warnings: Message[] = [];
  const problems: Problem[] = [];
  for (const { overrides, words, specFor } of await listCombinations(
    request,
    simulations,
    strategies,
    hasGraphs,
  )) {
    const variants: Row[] = [];
    for (const origin of simulations) {
      const spec = specFor(origin.spec, overrides.fields);
      const isAmongAll = asksForAll(given.groups, origin, strategies);
      const own = isAmongAll ? listAllAlgorithms(strategies) : origin.isPlain && [spec.algorithm];
      const { algorithms = own } = overrides;
      const name = nameWith(request.name ?? origin.name, words, algorithms);
      const hasDefaultLatency = origin.spec.latency === undefined && spec.latency !== undefined;
      for (const simulation of withOverrides(
        { ...origin, name, spec, ...(hasDefaultLatency && { hasDefaultLatency }) },
        { ...overrides, algorithms },
      )) {
        const loaded = await attempt(problems, simulation, () =>
          loadSimulation(simulation, strategies),
        );
        if (loaded !== undefined) variants.push({ ...loaded, origin, shared: {} });
      }
    }
    for (const same of Map.groupBy(variants, ({ origin }) => origin).values())
      warnings.push(...describeUnusedFields(same, overrides));
    rows.push(...withUsedParameters(variants, overrides));
  }
  // An algorithm that did not load might have the parameters that seem unused.
  if (problems.length > 0)
    return { rows: await withSharedWork(rows, problems), warnings: [], problems };
  problems.push(
    ...[request, ...request.groups].flatMap((group) => findUnusedParameters(group, rows)),
  );
  return { rows: await withSharedWork(rows, problems), warnings, problems };
}

/** Lists the overrides of each combination and each group of algorithms, with the words that tell them apart. */
async function listCombinations(
  { lists, groups, fields, parameters }: Request,
  simulations: readonly SimulationSource[],
  strategies: Strategies,
  hasGraphs: boolean,
) {
  const complete = groups.map((group) => ({
    ...group,
    fields: { ...fields, ...group.fields },
    parameters: { ...parameters, ...group.parameters },
  }));
  const specs = simulations.map(({ spec }) => spec);
  const shares = await divideAmongProtocols(lists, complete, specs, strategies, hasGraphs);
  return shares.flatMap((share) =>
    listEffectiveCombinations(share.lists).flatMap((combination) => {
      const words = Object.entries(combination)
        .filter(([field]) => lists[field].length > 1)
        .map(([field, value]) => nameWord(field, value));
      return share.groups.map((group) => ({
        overrides: { ...group, fields: { ...combination, ...group.fields } },
        words,
        specFor: share.specFor,
      }));
    }),
  );
}

function findUnusedParameters(
  { algorithms, fields, parameters }: Overrides,
  all: readonly Row[],
): Problem[] {
  const rows = all.filter(
    ({ simulation }) => algorithms?.includes(simulation.spec.algorithm) ?? true,
  );
  return [...PARAMETER_FIELDS.filter((name) => name in fields), ...Object.keys(parameters)]
    .filter((name) => !rows.some((row) => hasParameter(row, name)))
    .map((name) => {
      const field = Object.hasOwn(parameters, name) ? 'parameters' : name;
      return { error: fieldError(field, describeUnknownParameter(name, rows)), simulation: null };
    });
}

/** Gives the rows of each Simulation the same work, and leaves out the rows whose work is invalid. */
async function withSharedWork(rows: readonly Row[], problems: Problem[]): Promise<Row[]> {
  const valid = [];
  for (const row of rows) {
    const { simulation, protocol } = row;
    const faults = withDefaultStagger(simulation.spec.faults);
    const work = await attempt(problems, simulation, () =>
      withErrorPlace(simulation.place, () => findOwnWork({ ...simulation.spec, faults }, protocol)),
    );
    if (work !== undefined) valid.push({ row, work });
  }
  const sweeps = new Map(
    Array.from(
      Map.groupBy(valid, ({ row }) => row.origin),
      ([origin, sweep]) => [origin, shareWork(sweep.flatMap(({ work }) => work ?? []))],
    ),
  );
  return valid.map(({ row, work }) => {
    const shared = work === null ? {} : sweeps.get(row.origin)!(work);
    const spec = { ...row.simulation.spec, ...shared };
    return { ...row, simulation: { ...row.simulation, spec }, shared };
  });
}

function rejectTooMany({ lists, groups }: Request, simulations: number): void {
  const algorithms = groups.reduce((sum, { algorithms }) => sum + (algorithms?.length ?? 1), 0);
  const count = countCombinations(lists);
  if (count === 1 || count * algorithms * simulations <= MAX_VALUES) return;
  const factors: [Message, number][] = [
    ...Object.entries(lists).map(([field, { length }]): [Message, number] => [
      setting(field),
      length,
    ]),
    [setting('algorithm'), algorithms],
    ['Simulations', simulations],
  ];
  const listed = factors
    .filter(([, length]) => length > 1)
    .map(([of, length]) => msg`${of}: ${length}`);
  throw inputError(
    msg`the combinations of the listed values result in more than ${MAX_VALUES} simulations (${joinMessages(listed, ', ')}): use fewer values`,
  );
}

/**
 * Settings that only apply if another setting has a specific value. For example, `clock` only applies if `schedule` is
 * `asynchronous`. If the user lists `asynchronous` together with other schedules, `clock` is left out of the
 * combinations that use those other schedules.
 */
const ONLY_WITH: Readonly<Record<string, readonly [setting: string, value: string]>> = {
  source: ['start', 'source'],
  sources: ['start', 'source'],
  clock: ['schedule', 'asynchronous'],
};

/** Returns the combinations to run, omitting settings from the combinations in which they would have no effect. */
function listEffectiveCombinations(lists: Lists): Settings[] {
  // If several tolerances are listed, they only apply to combinations that compute the mean. If there is only one
  // tolerance, it is kept in all combinations, whatever their `aggregate`, because the tolerance is part of the
  // simulation's id.
  const needs: typeof ONLY_WITH =
    lists.tolerance?.length > 1 ? { ...ONLY_WITH, tolerance: ['aggregate', 'mean'] } : ONLY_WITH;
  let all: Settings[] = [{}];
  for (const [field, values] of Object.entries(lists)) {
    const [other, needed] = needs[field] ?? [];
    all = all.flatMap((partial) =>
      lists[other]?.includes(needed) && partial[other] !== needed
        ? [partial]
        : values.map((value) => ({ ...partial, [field]: value })),
    );
  }
  return all;
}

/**
 * Appends `words`, which identify a combination's values, to a simulation's name. If the name would be too long, as can
 * happen with several faults, a hash of the words is appended instead.
 */
function nameWith(name: string, words: readonly string[], algorithms: readonly string[] = []) {
  const whole = [name, ...words].join('-');
  const suffix = Math.max(0, ...algorithms.map(({ length }) => 1 + length));
  if (words.length === 0 || whole.length + suffix <= MAX_SIMULATION_NAME_LENGTH) return whole;
  const hash = createSha256();
  hash.update(words.join('-'));
  return `${name}-${bytesToHex(hash.digest().subarray(0, 8))}`;
}

/**
 * Returns the word that identifies a value in a simulation's name. Stored simulations use these names, so the output
 * must stay stable.
 */
function nameWord(field: string, value: unknown): string {
  if (field === 'nodeTable' && String(value).includes('\n'))
    return SETTINGS.nodeTable.text(String(value)).replace(':', '-');
  const isGroup = isObject(value);
  const hasNames = isGroup && (field === 'faults' || field === 'until');
  const text = hasNames
    ? describeFields(value)
    : isGroup
      ? Object.values(value).join('-')
      : `${value}`;
  // Spell out `!=`, so that the selections `a=b` and `a!=b` get different names.
  const word = text
    .replaceAll('!=', '-not-')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
  const isClear =
    (isGroup || typeof value === 'string') &&
    !['clock', 'until', 'connect', 'orderNodes'].includes(field) &&
    appliesIn(SETTINGS[field as SettingName], 'rounds');
  return isClear ? word : `${field.toLowerCase()}-${word}`;
}
