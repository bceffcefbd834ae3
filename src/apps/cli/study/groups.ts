import { inputError } from '../../../base/errors/index.ts';
import type { Strategies } from '../../../model/strategies/index.ts';
import { at } from '../../../simulation/plan/index.ts';
import type { StudySpec } from './spec.ts';

/** Algorithms that run with the same parameters. */
export interface Group {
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
export async function groupsOf(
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
