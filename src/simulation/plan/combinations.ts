/** Expands lists of setting values into simulations. Flags, studies and the library all use this logic. */

import { bytesToHex } from '@noble/hashes/utils.js';
import { flagOf, inputError } from '../../base/errors/index.ts';
import { createSha256 } from '../../base/runtime/sha256.ts';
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
import { sharesOfProtocols } from './model/protocol-lists.ts';
import { withoutOrderNotice } from './notices.ts';
import type { Overrides } from './overrides.ts';
import { LONGEST_NAME, type SimulationPlan } from './plan.ts';
import {
  type PlannedSimulation,
  type Planning,
  type PlanProblem,
  type PlanRequest,
  planResources,
} from './plan-resources.ts';

/** The maximum number of combinations. It is limited because planning each combination takes time. */
const MOST = 10_000;

/**
 * The names of stored simulations depend on the order of these settings. All other settings follow in the order of
 * `SETTINGS`.
 */
const FIRST = [
  'schedule',
  'aggregate',
  'start',
  'source',
  'redraw',
  'communities',
  'seed',
] as const;

/** The settings that accept a list of values. Each value becomes a separate simulation. */
export const LISTED = [
  ...new Set([...FIRST, ...namesWhere(({ role, whyOne }) => role !== 'parameter' && !whyOne)]),
] as Exclude<SettingName, NamesWith<{ role: 'parameter' } | { whyOne: string }>>[];

/**
 * Settings that only apply if an earlier setting has a specific value. If the earlier setting lists that value among
 * others, the combinations with the other values omit the dependent setting.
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
  extends Omit<PlanRequest, 'overrides' | 'drawnSeed' | 'drawnMeasurement' | 'defaults'> {
  /** A value or a list of values for each setting in `LISTED`. A list for a single fault uses a key such as faults.loss. */
  readonly values: Fields;
  /** Additional groups of overrides, each of which is run with every combination. A group's `favor` may be a list. */
  readonly groups: readonly Overrides[];
}

/**
 * Plans Simulations for every combination of values. Each name gets a suffix for every setting that has several values.
 * All simulations share one drawn seed, so that their runs are paired, and live simulations share one measurement.
 *
 * @throws GossipError `input` if there are too many combinations
 */
export async function planCombinations({
  values,
  groups,
  resources,
  ...request
}: CombinationRequest): Promise<Planning> {
  const given = Object.entries(values).filter(([, value]) => value !== undefined);
  const all = Object.fromEntries(given.map(([field, value]) => [field, [value].flat()]));
  refuseTooMany(all, groups, resources.simulations.length);
  const lists = settledLists(all);
  const drawn = { drawnSeed: drawSeed(), drawnMeasurement: drawMeasurement() };
  const planned = new Map<string, PlannedSimulation>();
  const warnings = new Set<string>();
  const problems: PlanProblem[] = [];
  const said = new Set<string>();
  const doubles: PlannedSimulation[] = [];
  const specs = resources.simulations.map(({ spec }) => spec);
  const shares = await sharesOfProtocols(lists, groups, specs, request.strategies);
  const played = shares.flatMap((share) =>
    playedCombinations(share.lists).map((combination) => ({ share, combination })),
  );
  for (const { share, combination } of played) {
    const words = Object.entries(combination)
      .filter(([field]) => lists[field].length > 1)
      .map(([field, value]) => nameWord(field, value));
    for (const { name, ...group } of share.groups) {
      const simulations = resources.simulations.map((one) => ({
        ...one,
        name: nameWith(name ?? one.name, words, group.algorithms),
        spec: share.specFor(one.spec, { ...combination, ...group.fields }),
      }));
      const planning = await planResources({
        ...{ ...request, ...drawn, resources: { ...resources, simulations } },
        overrides: overridesWith(group, combination),
        defaults: share.defaults,
      });
      for (const problem of planning.problems) problems.push(problem);
      for (const warning of planning.warnings) warnings.add(warning);
      for (const one of planning.planned) {
        if (planned.has(one.plan.folder)) doubles.push(one);
        const isUnset = (field: keyof SimulationSpec) =>
          !(field in combination || field in group.fields) &&
          specs.every((spec) => spec[field] === undefined);
        if (shares.length > 1) for (const text of describeShared(one, isUnset)) warnings.add(text);
        const plan = withoutRepeated(
          withoutOrderNotice(one.plan),
          words.length > 0 ? said : new Set(),
        );
        planned.set(plan.folder, { ...one, plan });
      }
    }
  }
  if (doubles.length > 0) problems.push(doubleProblem(doubles[0], lists));
  return { planned: [...planned.values()], warnings: [...warnings], problems };
}

/**
 * Returns a warning that lists the settings that were changed to match the other listed protocols, compared to running
 * this protocol alone.
 */
function describeShared(
  { plan: { spec, protocol, timedKind }, shared }: PlannedSimulation,
  isUnset: (field: keyof SimulationSpec) => boolean,
): string[] {
  const ofExchanges = timedKind?.isBroadcast === false && {
    ...(isUnset('latency') && isUnset('regions') && !spec.live && { latency: spec.latency }),
    ...(isUnset('start') &&
      spec.nodes === undefined &&
      spec.start && { start: spec.start, redraw: spec.redraw }),
  };
  const flags = Object.entries({ ...ofExchanges, ...shared }).map(
    ([field, value]) => `${flagOf(field)} ${value}`,
  );
  return flags.length === 0
    ? []
    : [
        `${protocol.name} runs with ${flags.join(' ')}, to do the same work as the other listed protocols`,
      ];
}

/** Returns the cartesian product of the fields' values. The last field varies fastest. */
export function combinationsOf(lists: Lists): Fields[] {
  return Object.entries(lists).reduce<Fields[]>(
    (all, [field, values]) =>
      all.flatMap((some) => values.map((one) => ({ ...some, [field]: one }))),
    [{}],
  );
}

/** Returns the number of combinations of the lists' values. */
export function countCombinations(lists: Lists): number {
  return Object.values(lists).reduce((count, { length }) => count * length, 1);
}

function refuseTooMany(lists: Lists, groups: readonly Overrides[], simulations: number): void {
  const algorithms = groups.reduce((sum, { algorithms }) => sum + (algorithms?.length ?? 1), 0);
  const count = countCombinations(lists);
  if (count === 1 || count * algorithms * simulations <= MOST) return;
  const factors = [
    ...Object.entries(lists).map(([field, { length }]) => [length, groups[0].written(field)]),
    [algorithms, groups[0].written('algorithm')],
    [simulations, 'Simulations'],
  ].filter(([length]) => length !== 1);
  throw inputError(
    `the lists result in more than ${MOST} simulations (${factors.map(([length, of]) => `${of}: ${length}`).join(', ')}): use fewer values`,
  );
}

/** Normalizes the lists: sorts them in the order of `LISTED`, and converts each value to its canonical form. */
function settledLists(lists: Lists): Lists {
  const ofFaults = Object.entries(lists).flatMap(([field, values]) =>
    field.startsWith('faults.') ? [[field.slice('faults.'.length), values]] : [],
  );
  const faults = ofFaults.length > 0 ? combinationsOf(Object.fromEntries(ofFaults)) : lists.faults;
  const all: Lists = { ...lists, faults: faults && settledFaults(faults) };
  return Object.fromEntries(
    LISTED.filter((field) => all[field] !== undefined).map((field) => [
      field,
      // Keep invalid values as they are. Planning reports them later.
      all[field].map((value) => SETTINGS[field].schema.safeParse(value).data ?? value),
    ]),
  );
}

/**
 * Replaces each fault that affects no nodes with 0. Values that become equal as a result are merged into a single
 * control.
 */
function settledFaults(values: readonly unknown[]): Fields[] {
  const controls = new Set<string>();
  return values.flatMap((value) => {
    let isControl = false;
    const faults: Record<string, unknown> = {};
    for (const [kind, schema] of Object.entries(faultSpec.shape)) {
      const fault = Object(value)[kind];
      const isNone = AMOUNTS.some((field) => fault?.[field] === 0);
      if (fault !== undefined) faults[kind] = isNone ? 0 : (schema.safeParse(fault).data ?? fault);
      isControl ||= isNone;
    }
    const text = JSON.stringify(faults);
    if (isControl && controls.has(text)) return [];
    controls.add(text);
    return [faults];
  });
}

/** Returns the combinations to run, omitting settings from the combinations in which they would have no effect. */
function playedCombinations(lists: Lists): Fields[] {
  // A single tolerance is part of the id for every aggregate, so only a list of tolerances is restricted to the mean.
  const needs =
    lists.tolerance?.length > 1 ? { ...ONLY_WITH, tolerance: ['aggregate', 'mean'] } : ONLY_WITH;
  let all: Fields[] = [{}];
  for (const [field, values] of Object.entries(lists)) {
    const [other, needed] = Object(needs)[field] ?? [];
    all = all.flatMap((some) =>
      lists[other]?.includes(needed) && some[other] !== needed
        ? [some]
        : values.map((value) => ({ ...some, [field]: value })),
    );
  }
  return all;
}

function overridesWith(group: Overrides, combination: Fields): Overrides {
  const fields = { ...combination, ...group.fields };
  if (fields.faults !== undefined) {
    // Unlike other faults, a loss of 0 is kept, because it is part of simulation ids.
    const faults = Object.entries(fields.faults!).map(([kind, fault]) =>
      fault === 0 && kind !== 'loss' ? [kind, undefined] : [kind, fault],
    );
    fields.faults = Object.fromEntries(faults);
  }
  if (!Array.isArray(fields.favor)) return { ...group, fields };
  return { ...group, fields: { ...fields, favor: fields.favor[0] }, sides: fields.favor };
}

/**
 * Appends the words for a combination's values to a name. If the result would be too long, as can happen with several
 * faults, a hash replaces the words.
 */
function nameWith(name: string, words: readonly string[], algorithms: readonly string[] = []) {
  const whole = [name, ...words].join('-');
  const suffix = Math.max(0, ...algorithms.map(({ length }) => 1 + length));
  if (words.length === 0 || whole.length + suffix <= LONGEST_NAME) return whole;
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
  const isGroup = typeof value === 'object';
  const hasNames = field === 'faults' || field === 'until';
  const text = hasNames
    ? describeFields(value!)
    : isGroup
      ? Object.values(value!).join('-')
      : `${value}`;
  // Selections that differ only in their operator need different names.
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
 * warnings in `said`.
 */
function withoutRepeated(plan: SimulationPlan, said: Set<string>): SimulationPlan {
  const warnings = plan.warnings.filter((warning) => {
    if (!warning.startsWith(`${plan.name}: `)) return true;
    const key = warning.replace(plan.name, plan.algorithm.name);
    return !said.has(key) && said.add(key);
  });
  return { ...plan, warnings };
}

function doubleProblem({ plan }: PlannedSimulation, lists: Lists): PlanProblem {
  const [field] =
    Object.entries(lists).find(
      ([, values]) => new Set(values.map((value) => JSON.stringify(value))).size < values.length,
    ) ?? [];
  const options = { field: field && `spec.${field}` };
  const error = inputError(`${plan.name} is defined twice: list each value only once`, options);
  return { error, simulation: null };
}
