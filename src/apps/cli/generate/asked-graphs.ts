import { inputError } from '../../../base/errors/index.ts';
import {
  type Connect,
  checkParameters,
  familyNamed,
  type Request,
} from '../../../graph/generators/index.ts';
import type { Given } from './ask-missing.ts';
import { chooseNearest, type Near, parseNear } from './nearest-graphs.ts';
import type { ParameterFlag } from './parameter-flags.ts';
import { parameterSets, parseCount } from './parameter-sets.ts';

/** The options for generating graphs that do not depend on the family. */
export interface Asked {
  /** N, MxN, K/N or K/MxN. Default: 1. */
  readonly count?: string;
  /** A measure and a value, such as transitivity=0.3. */
  readonly near?: string;
  /** The folder with custom measures. */
  readonly measures?: string;
  /** The seed of the first graph. Each further graph uses the next seed. */
  readonly seed: number;
  readonly connect: Connect;
}

/**
 * Returns a request for each graph to generate, and the measure that selected them, if any.
 *
 * @throws GossipError `input` if parameters, count or measure are invalid or contradict each other
 */
export async function askedGraphs(
  family: string,
  flags: readonly ParameterFlag[],
  given: Given,
  { count: written = '1', near, measures, seed, connect }: Asked,
): Promise<{ readonly requests: readonly Request[]; readonly near: Near | null }> {
  const count = parseCount(written);
  const sets = parameterSets(flags, given, count, seed);
  for (const set of sets) checkParameters(familyNamed(family), set, family);
  const all = sets.map((parameters, i) => ({ family, parameters, seed: seed + i, connect }));
  if (count.kept !== null && near === undefined)
    throw inputError(`--count ${written} requires --near, which selects the graphs to keep`);
  if (count.kept !== null && count.kept > all.length)
    throw inputError(
      `--count ${written} would keep ${count.kept} of only ${all.length} graphs: use a smaller number`,
    );
  if (measures !== undefined && near === undefined)
    throw inputError('--measures requires --near, which selects a measure');
  if (near === undefined) return { requests: all, near: null };
  const chosenBy = await parseNear(near, measures);
  return { requests: await chooseNearest(all, count.kept ?? 1, chosenBy), near: chosenBy };
}
