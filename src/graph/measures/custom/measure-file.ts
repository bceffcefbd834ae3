/** Loads and calls the file of a custom measure. */
import * as z from 'zod';
import { inputError } from '../../../base/errors/index.ts';
import { describeThrown, loadPluginFile, type PluginKind } from '../../../base/plugins/index.ts';
import { mustNotBlock } from '../../../base/runtime/signals.ts';
import { createTaskThread } from '../../../base/runtime/task-thread.ts';
import type { Graph } from '../../graph.ts';
import { exactly, type Finding, missing } from '../finding.ts';
import { MEASURES, type Measure } from '../table.ts';
import type { CustomMeasure } from './custom-measure.ts';

/** A call of a custom measure in another thread. */
export interface MeasureTask {
  readonly file: string;
  readonly graph: Graph;
}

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
export const MEASURE: PluginKind<CustomMeasure, Measure> = {
  noun: 'measure',
  builtin: MEASURES,
  shape,
  isName: (name) => /^[a-z][A-Za-z0-9_]{0,62}$/.test(name),
  nameRule: 'has up to 63 letters, digits and _, and begins with a lower case letter',
  whyReserved: (name) =>
    RESERVED.includes(name) ? `the name "${name}" is reserved; rename the file` : null,
};

const inThread = createTaskThread<MeasureTask>('src/graph/measures/custom/measure.worker');

/**
 * Loads the measure in a file, which runs the file's code.
 *
 * @throws GossipError `input` if the file exports no measure. The returned measure throws the same kind of error if the
 * file's function throws or returns an invalid value
 */
export async function loadMeasureFile(file: string): Promise<Measure> {
  const { code, sha256, imports } = await loadPluginFile(MEASURE, file);
  return {
    meaning: code.meaning,
    isCount: code.isCount ?? false,
    file: { path: file, sha256, ...(imports && { imports }) },
    find: async ({ graph }) =>
      mustNotBlock() ? inThread<Finding>({ file, graph }) : callMeasure(code, { file, graph }),
  };
}

/** Calls a custom measure in this thread, and checks its value. */
export function callMeasure(code: CustomMeasure, { file, graph }: MeasureTask): Finding {
  let value: unknown;
  try {
    value = code.measure(graph);
  } catch (cause) {
    throw inputError(`${file}: measure threw ${describeThrown(cause)}`, { cause });
  }
  if (value === null) return missing(null);
  const isRight = code.isCount ? Number.isSafeInteger(value) : Number.isFinite(value);
  if (isRight) return exactly(value as number);
  const right = code.isCount ? 'an integer, because isCount is true,' : 'a finite number';
  const shown = typeof value === 'number' ? String(value) : `a value of type ${typeof value}`;
  throw inputError(
    `${file}: the function "measure" returned ${shown}; it must return ${right} or null`,
  );
}
