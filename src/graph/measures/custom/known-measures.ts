import { inputError, type Message, msg } from '../../../base/errors/index.ts';
import { listFiles } from '../../../base/plugins/files.ts';
import { findPluginFiles } from '../../../base/plugins/index.ts';
import { explainMissing, reportSkipped } from '../../../base/plugins/skipped-files.ts';
import { nearest } from '../../../base/text/index.ts';
import { MEASURES, type Measure } from '../table.ts';
import { loadMeasureFile, MEASURE } from './measure-file.ts';

/** Measures of whole graphs by name, in display order. */
export type Measures = Readonly<Record<string, Measure>>;

/**
 * The available measures by name. For a custom measure, the value is the path of its file, which has not been loaded
 * yet.
 */
export type KnownMeasures = Readonly<Record<string, Measure | string>>;

/**
 * Returns the built-in measures, followed by the custom measures in a folder. Each custom measure is named after its
 * file.
 *
 * @param wanted the names that the user has asked for
 * @param warn receives a notice for each file that seems meant as a measure, but is not loaded
 * @throws GossipError `input` if the folder cannot be read, a file's name is already in use, or a wanted name refers to
 * a file that is not loaded
 */
export function knownMeasures(
  directory?: string,
  wanted: readonly string[] = [],
  warn: (text: string) => void = () => {},
): KnownMeasures {
  if (directory === undefined) return MEASURES;
  const files = listFiles(MEASURE, [directory]);
  const known = { ...MEASURES, ...Object.fromEntries(findPluginFiles(MEASURE, files)) };
  for (const name of wanted.filter((name) => !Object.hasOwn(known, name))) {
    const why = explainMissing(MEASURE, files, name);
    if (why !== null) throw inputError(`unknown measure ${JSON.stringify(name)}: ${why}`);
  }
  for (const text of reportSkipped(MEASURE, files)) warn(text);
  return known;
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

/**
 * Returns the measures that a setting names, without duplicates.
 *
 * @param named the setting, for messages
 * @param measures all known measures, by name
 * @throws GossipError `input` for an unknown name
 */
export function parseMeasureNames<Name extends string>(
  named: Message,
  names: readonly string[],
  measures: Readonly<Record<Name, unknown>>,
): readonly Name[] {
  const known = Object.keys(measures) as Name[];
  const unknown = names.find((name) => !known.includes(name as Name));
  if (unknown === undefined) return [...new Set(names as readonly Name[])];
  const near = nearest(unknown, known);
  const hint = near === null ? `choose from ${known.join(', ')}` : `did you mean ${near}?`;
  throw inputError(msg`${named}: unknown measure ${JSON.stringify(unknown)}; ${hint}`);
}
