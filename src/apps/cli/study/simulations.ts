import { inputError } from '../../../base/errors/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import { describeFields } from '../../../model/settings.ts';
import type { Strategies } from '../../../model/strategies/index.ts';
import {
  at,
  type PlannedSimulation,
  planResources,
  simulationSpec,
  withoutOrderNotice,
} from '../../../simulation/plan/index.ts';
import { notice } from '../terminal/print.ts';
import type { Study } from './spec.ts';
import { LISTED, SINGLE, type StudySpec } from './spec.ts';

const DEFAULT_REPETITIONS = 30;
/** A fixed seed, so that a study file alone determines the results. */
const DEFAULT_SEED = 1;

/** Maximum number of simulations, since planning each takes time. */
const MOST = 10_000;

/**
 * Plans the simulations of a study. They have the same ids and folders as if gossip run --name ran each of the
 * conditions. With `until`, each has the maximum number of repetitions.
 *
 * @throws GossipError `input` if one cannot run
 */
export async function simulationsOf(
  { name, file, spec }: Study,
  graphs: readonly GraphSource[],
  strategies: Strategies,
): Promise<readonly PlannedSimulation[]> {
  const planned = new Map<string, PlannedSimulation>();
  const repetitions = spec.until?.atMost ?? spec.repetitions ?? DEFAULT_REPETITIONS;
  const groups = await groupsOf(spec, file, strategies);
  const common = Object.fromEntries(SINGLE.map((field) => [field, spec[field]]));
  const said = new Set<string>();
  const combinations = LISTED.reduce((all, field) => all * (spec[field]?.length ?? 1), 1);
  if (combinations * spec.algorithm.length > MOST) {
    const place = { file, field: 'algorithm' };
    throw inputError(`the study has more than ${MOST} simulations: use fewer values`, { place });
  }
  for (const conditions of conditionsOf(spec)) {
    const several = LISTED.filter((field) => (spec[field]?.length ?? 0) > 1);
    const words = several.flatMap((field) => nameWords(field, conditions[field]));
    for (const { algorithms, fields, parameters } of groups) {
      const given = Object.entries({ ...common, ...conditions, ...fields, repetitions });
      const planning = await planResources({
        resources: { graphs, simulations: [{ name, place: file, spec: PLAIN }] },
        strategies,
        overrides: {
          name: [name, ...words].join('-'),
          algorithms,
          fields: Object.fromEntries(given.filter(([, value]) => value !== undefined)),
          parameters,
          written: (field) => `${file}: ${field}`,
        },
      });
      const [problem] = planning.problems;
      if (problem !== undefined) throw problem.error;
      for (const warning of planning.warnings) said.add(warning);
      for (const one of planning.planned) {
        if (planned.has(one.plan.folder))
          throw inputError(`${one.plan.name} is defined twice: name each value once`, {
            place: file,
          });
        planned.set(one.plan.folder, { ...one, plan: withoutOrderNotice(one.plan) });
      }
    }
  }
  for (const warning of said) notice(warning);
  return [...planned.values()];
}

const PLAIN = simulationSpec.parse({ graphSelector: { matchLabels: {} } });

/** Returns all combinations of values. */
function conditionsOf(spec: StudySpec): Record<string, unknown>[] {
  let all: Record<string, unknown>[] = [{ seed: DEFAULT_SEED }];
  for (const field of LISTED) {
    const values: readonly unknown[] = spec[field] ?? [];
    if (values.length === 0) continue;
    all = all.flatMap((some) => {
      // Only start: source uses the field source.
      const isLeftOut =
        field === 'source' && spec.start?.includes('source') && some.start !== 'source';
      return isLeftOut ? [some] : values.map((value) => ({ ...some, [field]: value }));
    });
  }
  return all;
}

/** Returns the words that identify a value in the name of a simulation. */
function nameWords(field: string, value: unknown): string[] {
  if (value === undefined) return [];
  const text =
    field === 'faults'
      ? describeFields(value!)
      : typeof value === 'object'
        ? Object.values(value!).join('-')
        : String(value);
  const word = text
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
  return [typeof value === 'number' || field === 'clock' ? `${field.toLowerCase()}-${word}` : word];
}

/** Algorithms that run with the same parameters. */
interface Group {
  readonly algorithms: readonly string[];
  /** Parameters that are fields of a Simulation, and all others. */
  readonly fields: Given;
  readonly parameters: Given;
}

type Given = Readonly<Record<string, unknown>>;

const FIELDS = ['factor', 'favor', 'priorPartnerFactor', 'weightingParamA'] as const;
type WithParameters = Pick<StudySpec, (typeof FIELDS)[number] | 'parameters'>;

/**
 * Groups the algorithms of a study. Algorithms without their own parameters form one group, and each other algorithm is
 * a group by itself. Parameters of the whole study apply to all algorithms that have them.
 *
 * @throws GossipError `input` if no algorithm has one of these parameters
 */
async function groupsOf(
  spec: StudySpec,
  file: string,
  strategies: Strategies,
): Promise<readonly Group[]> {
  const used = new Set<string>();
  async function usedBy(algorithms: readonly string[], given: Given): Promise<Given> {
    const names: string[] = [];
    for (const algorithm of algorithms) {
      const loaded = await at({ file, field: 'algorithm' }, () => strategies.load(algorithm));
      names.push(...Object.keys(loaded.parameters));
    }
    const entries = Object.entries(given).filter(([name]) => names.includes(name));
    for (const [name] of entries) used.add(name);
    return Object.fromEntries(entries);
  }
  const isPlain = (one: WithParameters) =>
    Object.keys({ ...fieldsOf(one), ...one.parameters }).length === 0;
  const plain = spec.algorithm.filter(isPlain).map(({ algorithm }) => algorithm);
  const groups: Group[] = [];
  for (const { algorithms, own } of [
    ...(plain.length > 0 ? [{ algorithms: plain, own: { parameters: {} } }] : []),
    ...spec.algorithm
      .filter((one) => !isPlain(one))
      .map((own) => ({ algorithms: [own.algorithm], own })),
  ]) {
    groups.push({
      algorithms,
      fields: { ...(await usedBy(algorithms, fieldsOf(spec))), ...fieldsOf(own) },
      parameters: { ...(await usedBy(algorithms, spec.parameters)), ...own.parameters },
    });
  }
  const given = Object.keys({ ...fieldsOf(spec), ...spec.parameters });
  const unused = given.find((name) => !used.has(name));
  if (unused === undefined) return groups;
  throw inputError('none of the algorithms has this parameter: remove it', {
    place: { file, field: unused },
  });
}

function fieldsOf(from: WithParameters): Given {
  const given = FIELDS.filter((field) => from[field] !== undefined);
  return Object.fromEntries(given.map((field) => [field, from[field]]));
}
