import * as z from 'zod';
import { inputError, type Message, msg } from '../../../base/errors/index.ts';
import { listFiles } from '../../../base/plugins/files.ts';
import {
  describeThrown,
  findPluginFiles,
  loadPluginFile,
  type PluginKind,
} from '../../../base/plugins/index.ts';
import { explainMissing, reportSkipped } from '../../../base/plugins/skipped-files.ts';
import { withDefaultSignals } from '../../../base/runtime/index.ts';
import { nearest } from '../../../base/text/index.ts';
import { exactly, missing } from '../finding.ts';
import { MEASURES, type Measure } from '../table.ts';
import type { CustomMeasure } from './custom-measure.ts';

/** Measures of whole graphs by name, in display order. */
export type Measures = Readonly<Record<string, Measure>>;

/**
 * The available measures by name. For a custom measure, the value is the path of its file, which has not been loaded
 * yet.
 */
export type KnownMeasures = Readonly<Record<string, Measure | string>>;

/** Names that a measure cannot have, because the output uses them for other fields. */
const RESERVED = ['errors', 'remarks', 'files'];

const shape = z.strictObject(
  {
    meaning: z
      .string('it must be a single-line string')
      .regex(/^[^\r\n]+$/, 'it must be a single-line string'),
    isCount: z.boolean('it must be true or false').optional(),
    measure: z.custom((value) => typeof value === 'function', 'it must be a function (graph)'),
  },
  {
    error: (issue) =>
      issue.code === 'invalid_type'
        ? 'it must be a measure: an object with the properties "meaning" and "measure"'
        : undefined,
  },
);

/** The plugin kind for measures of whole graphs. */
const MEASURE: PluginKind<CustomMeasure, Measure> = {
  noun: 'measure',
  builtin: MEASURES,
  shape,
  isName: (name) => /^[a-z][A-Za-z0-9_]{0,62}$/.test(name),
  nameRule: 'has up to 63 letters, digits and _, and begins with a lower case letter',
  whyReserved: (name) =>
    RESERVED.includes(name) ? `the name "${name}" is reserved; rename the file` : null,
};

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
 * Loads the measure in a file, which runs the file's code.
 *
 * @throws GossipError `input` if the file exports no measure. The returned measure throws the same kind of error if the
 * file's function returns an invalid value
 */
async function loadMeasureFile(file: string): Promise<Measure> {
  const { code: exported, sha256, imports } = await loadPluginFile(MEASURE, file);
  const { meaning, isCount = false } = exported;
  return {
    meaning,
    isCount,
    file: { path: file, sha256, ...(imports && { imports }) },
    async find({ graph }) {
      // Wrap the result in an object, so that it is not awaited. If the measure returns a promise, the promise is then
      // reported as an invalid value.
      const { value } = await withDefaultSignals(() => ({
        value: exported.measure(graph) as unknown,
      })).catch((cause) => {
        throw inputError(`${file}: measure threw ${describeThrown(cause)}`, { cause });
      });
      if (value === null) return missing(null);
      const isRight = isCount ? Number.isSafeInteger(value) : Number.isFinite(value);
      if (isRight) return exactly(value as number);
      const right = isCount ? 'an integer, because isCount is true,' : 'a finite number';
      throw inputError(
        `${file}: the function "measure" returned ${shown(value)}; it must return ${right} or null`,
      );
    },
  };
}

function shown(value: unknown): string {
  return typeof value === 'number' ? String(value) : `a value of type ${typeof value}`;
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
