import { inputError } from '../../../base/errors/index.ts';
import { findCodeFiles } from '../../../base/plugins/index.ts';
import { MEASURES, type Measure } from '../table.ts';
import { loadMeasureFile } from './load-measure.ts';

/** Measures of whole graphs by name, in display order. */
export type Measures = Readonly<Record<string, Measure>>;

/** Known measures by name. For a custom measure, the value is the path of its file, whose code has not run yet. */
export type KnownMeasures = Readonly<Record<string, Measure | string>>;

/** Fields beside the measures in the output. */
const RESERVED = ['errors', 'remarks', 'files'];

/**
 * Returns the built-in measures, then the custom measures in a folder. A file's name is the name of its measure:
 * letters, digits and _, beginning with a lower case letter.
 *
 * @throws GossipError `input` if the folder cannot be read, or a file's name is taken
 */
export function knownMeasures(directory?: string): KnownMeasures {
  if (directory === undefined) return MEASURES;
  const files = findCodeFiles([directory], {
    kind: 'measure',
    taken: Object.keys(MEASURES),
    isName(name, file) {
      if (RESERVED.includes(name))
        throw inputError(`${file}: the name ${name} is reserved; rename the file`);
      return /^[a-z][A-Za-z0-9_]{0,62}$/.test(name);
    },
  });
  return { ...MEASURES, ...Object.fromEntries(files) };
}

/**
 * Loads the named measures, in the order of `names`.
 *
 * @throws GossipError `input` if a file is not a measure
 */
export async function loadMeasures(
  known: KnownMeasures,
  names: readonly string[],
): Promise<Measures> {
  const measures: Record<string, Measure> = {};
  for (const name of names) {
    const measure = known[name];
    measures[name] = typeof measure === 'string' ? await loadMeasureFile(measure) : measure;
  }
  return measures;
}
