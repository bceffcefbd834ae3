import type { DescribedSample } from '../samples.ts';
import type { Levels } from '../variables.ts';

/**
 * Returns for each sample the newest revision of the simulation rules under which its runs are still valid. A manifest
 * has the oldest, which would tell rows apart just because a correction affects only some of them.
 */
export function listRulesLevels(
  samples: readonly Pick<DescribedSample, 'settings' | 'correctedIn'>[],
): Levels[] {
  const latest = Math.max(...new Set(samples.map(({ settings }) => Number(settings.rules ?? 1))));
  return samples.map(
    ({ settings, correctedIn = Infinity }): Levels =>
      latest > 1 && 'rules' in settings ? { rules: Math.min(latest, correctedIn - 1) } : {},
  );
}
