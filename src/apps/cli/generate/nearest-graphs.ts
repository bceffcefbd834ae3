import { availableParallelism } from 'node:os';
import { inputError } from '../../../base/errors/index.ts';
import { generate, type Request } from '../../../graph/generators/index.ts';
import {
  knownMeasures,
  loadMeasures,
  type Measures,
  measureBy,
} from '../../../graph/measures/index.ts';
import { measureNames } from '../flags/measure-names.ts';

/** A measure and the value that selected graphs should have. */
export interface Near {
  readonly measure: string;
  readonly value: number;
  /** The loaded measure, by its name. */
  readonly by: Measures;
}

/**
 * Reads --near: a measure and a value, such as transitivity=0.3.
 *
 * @param directory the folder with custom measures
 */
export async function parseNear(text: string, directory?: string): Promise<Near> {
  const [name, value, ...more] = text.split('=');
  const known = knownMeasures(directory);
  const [measure] = measureNames('--near', [name], known);
  if (value?.trim() && Number.isFinite(Number(value)) && more.length === 0)
    return { measure, value: Number(value), by: await loadMeasures(known, [measure]) };
  throw inputError(`--near ${text}: it must be a measure and a number, such as ${measure}=0.3`);
}

/**
 * Returns the requests whose graphs are nearest to the value, in their original order. Of equally near graphs, the
 * first wins. Graphs without the measure are never selected. Each graph is generated and measured once, and not kept in
 * memory.
 *
 * @throws GossipError `input` if no graph has the measure
 */
export async function chooseNearest(
  requests: readonly Request[],
  count: number,
  { measure, value, by }: Near,
): Promise<readonly Request[]> {
  const found: { readonly request: Request; readonly distance: number }[] = [];
  for (const request of requests) {
    const { findings } = await measureBy(
      generate(request).graph,
      { seed: 0, jobs: availableParallelism() },
      by,
    );
    const is = findings.get(measure)?.value ?? null;
    if (is !== null) found.push({ request, distance: Math.abs(is - value) });
  }
  if (found.length === 0)
    throw inputError(`--near ${measure}=${value}: none of the graphs has this measure`);
  const chosen = new Set(
    found
      .toSorted((a, b) => a.distance - b.distance)
      .slice(0, count)
      .map(({ request }) => request),
  );
  return requests.filter((request) => chosen.has(request));
}
