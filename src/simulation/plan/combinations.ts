/** Expands lists of setting values into simulations. Flags, studies and the library all use this logic. */

import { bytesToHex } from '@noble/hashes/utils.js';
import { inputError, type Message, messageKey, toFlag } from '../../base/errors/index.ts';
import { createSha256 } from '../../base/runtime/sha256.ts';
import { isObject, isRecord, toRecord } from '../../base/schema/record.ts';
import { AMOUNTS, faultSpec } from '../../model/faults/fault-spec.ts';
import type { SimulationSpec } from '../../model/settings.ts';
import {
  appliesIn,
  describeFields,
  type NamesWith,
  namesWhere,
  SETTINGS,
  type SettingName,
} from '../../model/settings.ts';
import { drawSeed } from './draw-seed.ts';
import { drawMeasurement } from './measurement.ts';
import { divideAmongProtocols } from './model/protocol-lists.ts';
import { shareWork } from './model/shared-work.ts';
import { withoutOrderNotice } from './notices.ts';
import type { Overrides } from './overrides.ts';
import { MAX_SIMULATION_NAME_LENGTH, type SimulationPlan } from './plan.ts';
import {
  listOwnWork,
  type PlannedSimulation,
  type Planning,
  type PlanProblem,
  type PlanRequest,
  planResources,
} from './plan-resources.ts';

/** The maximum number of combinations. It is limited because planning each combination takes time. */
const MAX_COMBINATIONS = 10_000;

/**
 * The settings whose values come first in a simulation's name, in this order. Do not reorder them, because that would
 * change the names of stored simulations. All other settings follow in the order of `SETTINGS`.
 */
const LEADING_SETTINGS = [
  'schedule',
  'aggregate',
  'start',
  'source',
  'redraw',
  'communities',
  'seed',
] as const;

/** The settings that accept a list of values. Each value becomes a separate simulation. */
export const LISTABLE_SETTINGS = [
  ...new Set([
    ...LEADING_SETTINGS,
    ...namesWhere(({ role, singleValueReason }) => role !== 'parameter' && !singleValueReason),
  ]),
] as Exclude<SettingName, NamesWith<{ role: 'parameter' } | { singleValueReason: string }>>[];

/**
 * Splits settings into the `values` of a `CombinationRequest`, and the `fields` that take only one value.
 *
 * @param whole settings whose array is one value, even though they could be listed
 */
export function splitListable(
  settings: Fields,
  whole: readonly string[] = [],
): { values: Fields; fields: Fields } {
  const listable: string[] = LISTABLE_SETTINGS.filter((field) => !whole.includes(field));
  const { values = [], fields = [] } = Object.groupBy(Object.entries(settings), ([path]) =>
    listable.includes(path.split('.')[0]) ? 'values' : 'fields',
  );
  return { values: Object.fromEntries(values), fields: Object.fromEntries(fields) };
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

type Fields = Readonly<Record<string, unknown>>;
type Lists = Readonly<Record<string, readonly unknown[]>>;

/** A request to plan Simulations for several values of their settings. */
export interface CombinationRequest
  extends Omit<PlanRequest, 'overrides' | 'drawnSeed' | 'drawnMeasurement' | 'shareWork'> {
  /**
   * A value or a list of values for each setting in `LISTABLE_SETTINGS`. To list values for just one kind of fault, use
   * a key such as `faults.loss`.
   */
  readonly values: Fields;
  /**
   * Additional sets of overrides. Each set is simulated with every combination of `values`. Within a set, the `favor`
   * setting may be a list.
   */
  readonly groups: readonly Overrides[];
}

/**
 * Plans a simulation for every combination of values. For each setting that has several values, the value is appended
 * to the simulation's name. If a seed has to be drawn, all simulations get the same seed, so that their runs use the
 * same random draws (paired runs). All live simulations get the same measurement name. The rows of each Simulation get
 * the same work. Separate Simulations do not, because a cluster plans each of them alone.
 *
 * @throws GossipError `input` if a list is empty, or if there are too many combinations
 */
export async function planCombinations({
  values,
  groups,
  resources,
  ...request
}: CombinationRequest): Promise<Planning> {
  const given = Object.entries(values).filter(([, value]) => value !== undefined);
  const all = Object.fromEntries(given.map(([field, value]) => [field, [value].flat()]));
  const empty = Object.keys(all).find((field) => all[field].length === 0);
  if (empty !== undefined)
    throw inputError(`${empty}: the list is empty: give at least one value`, {
      field: `spec.${empty}`,
    });
  rejectTooMany(all, groups, resources.simulations.length);
  const lists = normalizeLists(all);
  const drawn = { drawnSeed: drawSeed(), drawnMeasurement: drawMeasurement() };
  const planned = new Map<string, PlannedSimulation>();
  const warnings = new Set<Message>();
  const problems: PlanProblem[] = [];
  const reportedWarnings = new Set<string>();
  const duplicates: PlannedSimulation[] = [];
  const specs = resources.simulations.map(({ spec }) => spec);
  const shares = await divideAmongProtocols(lists, groups, specs, request.strategies);
  const combinations = shares.flatMap((share) =>
    listEffectiveCombinations(share.lists).map((combination) => ({ share, combination })),
  );
  const rows = combinations.flatMap(({ share, combination }) => {
    const words = Object.entries(combination)
      .filter(([field]) => lists[field].length > 1)
      .map(([field, value]) => nameWord(field, value));
    return share.groups.map(({ name, ...group }) => {
      const fields = { ...combination, ...group.fields };
      const simulations = resources.simulations.map((simulation) => ({
        ...simulation,
        name: nameWith(name ?? simulation.name, words, group.algorithms),
        spec: share.specFor(simulation.spec, fields),
      }));
      const overrides = overridesWith(group, combination);
      const row = { ...request, ...drawn, resources: { ...resources, simulations }, overrides };
      return { row, fields, isListed: words.length > 0 };
    });
  });
  const sharing = await createSharing(rows.map(({ row }) => row));
  const added: AddedFlags[] = [];
  for (const { row, fields, isListed } of rows) {
    const planning = await planResources({ ...row, shareWork: sharing });
    for (const problem of planning.problems) problems.push(problem);
    for (const warning of planning.warnings) warnings.add(warning);
    const isUnset = (field: keyof SimulationSpec) =>
      shares.length > 1 && !(field in fields) && specs.every((spec) => spec[field] === undefined);
    for (const simulation of planning.planned) {
      if (planned.has(simulation.plan.folder)) duplicates.push(simulation);
      added.push(findAddedFlags(simulation, isUnset, lists));
      const plan = withoutRepeated(
        withoutOrderNotice(simulation.plan),
        isListed ? reportedWarnings : new Set(),
      );
      planned.set(plan.folder, { ...simulation, plan });
    }
  }
  for (const text of describeAddedFlags(added)) warnings.add(text);
  const plans = Array.from(planned.values(), ({ plan }) => plan);
  const exchange = plans.find(({ timedKind }) => timedKind?.isBroadcast === false);
  if (
    exchange &&
    plans.some(({ timedKind }) => timedKind?.isBroadcast) &&
    !plans.some(({ spec }) => spec.items === 1)
  ) {
    warnings.add(
      `${exchange.protocol.name} spreads one item, so it is not ranked against protocols with another number of items: to rank it, use --items 1`,
    );
  }
  if (duplicates.length > 0) problems.push(createDuplicateProblem(duplicates[0], lists));
  return { planned: [...planned.values()], warnings: [...warnings], problems };
}

/** Resolves the default work of each Simulation once, for all of its rows. */
async function createSharing(requests: readonly PlanRequest[]): Promise<PlanRequest['shareWork']> {
  const rows = [];
  for (const request of requests) rows.push(...(await listOwnWork(request)));
  const sweeps = new Map(
    Array.from(
      Map.groupBy(rows, ({ simulation }) => simulation.place),
      ([place, sweep]) => [place, shareWork(sweep.map(({ work }) => work))],
    ),
  );
  return (work, { place }) => sweeps.get(place)?.(work) ?? {};
}

/** The flags that a row would need in order to run alone as it does in its sweep. */
interface AddedFlags {
  /** The protocol, with its duration and interval if those are swept, because they have separate item counts. */
  readonly name: string;
  readonly flags: string;
}

function findAddedFlags(
  { plan: { spec, protocol, timedKind }, shared }: PlannedSimulation,
  isUnset: (field: keyof SimulationSpec) => boolean,
  lists: Lists,
): AddedFlags {
  const ofExchanges = timedKind?.isBroadcast === false && {
    ...(isUnset('latency') && isUnset('regions') && !spec.live && { latency: spec.latency }),
    ...(isUnset('start') &&
      spec.nodes === undefined &&
      spec.start && { start: spec.start, redraw: spec.redraw }),
  };
  const toFlags = (entries: readonly [string, unknown][]) =>
    entries.map(([field, value]) => `${toFlag(field)} ${value}`).join(' ');
  const timing = toFlags(
    (['duration', 'itemInterval'] as const)
      .filter((field) => shared?.items !== undefined && lists[field]?.length > 1)
      .map((field) => [field, spec[field]]),
  );
  return {
    name: `${protocol.name}${timing && ` (${timing})`}`,
    flags: toFlags(Object.entries({ ...ofExchanges, ...shared })),
  };
}

/** Returns one warning that says which flags were added for which protocols; none if no flag was added. */
function describeAddedFlags(rows: readonly AddedFlags[]): string[] {
  const changed = rows.filter(({ flags }) => flags !== '');
  const clauses = Array.from(
    Map.groupBy(changed, ({ flags }) => flags),
    ([flags, same]) => {
      const names = new Set(same.map(({ name }) => name));
      return `${new Intl.ListFormat('en').format(names)} ${names.size > 1 ? 'run' : 'runs'} with ${flags}`;
    },
  );
  return clauses.length === 0 ? [] : [`to match the other rows, ${clauses.join('; ')}`];
}

/** Returns the cartesian product of the fields' values. The last field varies fastest. */
export function cartesianProduct(lists: Lists): Fields[] {
  return Object.entries(lists).reduce<Fields[]>(
    (all, [field, values]) =>
      all.flatMap((partial) => values.map((value) => ({ ...partial, [field]: value }))),
    [{}],
  );
}

/** Returns the number of combinations of values. Each field has a list of values, or a single one. */
export function countCombinations(values: Fields): number {
  return Object.values(values).reduce<number>(
    (count, list) => count * (Array.isArray(list) ? list.length : 1),
    1,
  );
}

function rejectTooMany(lists: Lists, groups: readonly Overrides[], simulations: number): void {
  const algorithms = groups.reduce((sum, { algorithms }) => sum + (algorithms?.length ?? 1), 0);
  const count = countCombinations(lists);
  if (count === 1 || count * algorithms * simulations <= MAX_COMBINATIONS) return;
  const factors = [
    ...Object.entries(lists).map(([field, { length }]) => [length, groups[0].written(field)]),
    [algorithms, groups[0].written('algorithm')],
    [simulations, 'Simulations'],
  ].filter(([length]) => length !== 1);
  throw inputError(
    `the combinations of the listed values result in more than ${MAX_COMBINATIONS} simulations (${factors.map(([length, of]) => `${of}: ${length}`).join(', ')}): use fewer values`,
  );
}

/** Sorts the lists in the order of `LISTABLE_SETTINGS`, and converts each value to its canonical form. */
function normalizeLists(lists: Lists): Lists {
  const ofFaults = Object.entries(lists).flatMap(([field, values]) =>
    field.startsWith('faults.') ? [[field.slice('faults.'.length), values]] : [],
  );
  if (ofFaults.length > 0 && lists.faults !== undefined) {
    throw inputError(
      `faults and faults.${ofFaults[0][0]} are both given: put all faults into "faults", or give each fault its own field`,
      { field: 'spec.faults' },
    );
  }
  const faults =
    ofFaults.length > 0 ? cartesianProduct(Object.fromEntries(ofFaults)) : lists.faults;
  const all: Lists = { ...lists, faults: faults && normalizeFaults(faults) };
  return Object.fromEntries(
    LISTABLE_SETTINGS.filter((field) => all[field] !== undefined).map((field) => [
      field,
      // Keep invalid values as they are. Planning reports them later.
      all[field].map((value) => SETTINGS[field].schema.safeParse(value).data ?? value),
    ]),
  );
}

/**
 * Normalizes a list of `faults` values. A fault whose `share`, `count` or `rate` is 0 affects no nodes, so the whole
 * fault is replaced with the number 0. List entries with such a fault serve as the control case of a sweep. If the
 * replacement makes several of these entries identical, only the first is kept. Invalid values and unknown fields are
 * kept, so that planning reports them.
 */
function normalizeFaults(values: readonly unknown[]): unknown[] {
  const controls = new Set<string>();
  return values.flatMap((value) => {
    if (!isRecord(value)) return [value];
    let isControl = false;
    const faults: Record<string, unknown> = {};
    for (const [kind, schema] of Object.entries(faultSpec.shape)) {
      const fault = value[kind];
      const { data = fault, error } = schema.safeParse(fault);
      const isNone =
        AMOUNTS.some((field) => toRecord(fault)[field] === 0) &&
        !error?.issues.some(({ code }) => code === 'unrecognized_keys');
      if (fault !== undefined) faults[kind] = isNone ? 0 : data;
      isControl ||= isNone;
    }
    if (Object.keys(value).some((kind) => !Object.hasOwn(faultSpec.shape, kind))) return [value];
    const text = JSON.stringify(faults);
    if (isControl && controls.has(text)) return [];
    controls.add(text);
    return [faults];
  });
}

/** Returns the combinations to run, omitting settings from the combinations in which they would have no effect. */
function listEffectiveCombinations(lists: Lists): Fields[] {
  // If several tolerances are listed, they only apply to combinations that compute the mean. If there is only one
  // tolerance, it is kept in all combinations, whatever their `aggregate`, because the tolerance is part of the
  // simulation's id.
  const needs: typeof ONLY_WITH =
    lists.tolerance?.length > 1 ? { ...ONLY_WITH, tolerance: ['aggregate', 'mean'] } : ONLY_WITH;
  let all: Fields[] = [{}];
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

function overridesWith(group: Overrides, combination: Fields): Overrides {
  const fields = { ...combination, ...group.fields };
  if (isRecord(fields.faults)) {
    // Remove faults that are set to 0. A loss of 0 is the exception: it is kept, because it is part of the simulation's
    // id.
    const faults = Object.entries(fields.faults).map(([kind, fault]) =>
      fault === 0 && kind !== 'loss' && Object.hasOwn(faultSpec.shape, kind)
        ? [kind, undefined]
        : [kind, fault],
    );
    fields.faults = Object.fromEntries(faults);
  }
  if (!Array.isArray(fields.favor)) return { ...group, fields };
  return { ...group, fields: { ...fields, favor: fields.favor[0] }, sides: fields.favor };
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

/**
 * Removes the warnings that another combination of the same algorithm has already reported, and records the remaining
 * warnings in `reported`.
 */
function withoutRepeated(plan: SimulationPlan, reported: Set<string>): SimulationPlan {
  const warnings = plan.warnings.filter((text) => {
    const warning = messageKey(text);
    if (!warning.startsWith(`${plan.name}: `)) return true;
    const key = warning.replace(plan.name, plan.algorithm.name);
    return !reported.has(key) && reported.add(key);
  });
  return { ...plan, warnings };
}

function createDuplicateProblem({ plan }: PlannedSimulation, lists: Lists): PlanProblem {
  const [field] =
    Object.entries(lists).find(
      ([, values]) => new Set(values.map((value) => JSON.stringify(value))).size < values.length,
    ) ?? [];
  const options = { field: field && `spec.${field}` };
  const error = inputError(`${plan.name} is defined twice: list each value only once`, options);
  return { error, simulation: null };
}
