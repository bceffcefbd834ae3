import { z } from 'zod';
import { inputError } from '../../../base/errors/index.ts';
import { describeThrown, loadCodeFile } from '../../../base/plugins/index.ts';
import { withDefaultSignals } from '../../../base/runtime/index.ts';
import { exactly, missing } from '../finding.ts';
import type { Measure } from '../table.ts';
import type { OwnMeasure } from './own-measure.ts';

const shape = z.strictObject(
  {
    meaning: z
      .string('it must be a string of one line')
      .regex(/^[^\r\n]+$/, 'it must be a string of one line'),
    isCount: z.boolean('it must be true or false').optional(),
    measure: z.custom((value) => typeof value === 'function', 'it must be a function (graph)'),
  },
  {
    error: (issue) =>
      issue.code === 'invalid_type'
        ? 'it must be a measure: an object with meaning and measure'
        : undefined,
  },
);

/**
 * Loads the measure in a file and runs its code.
 *
 * @throws GossipError `input` if the file has no measure. The measure throws one if its function returns an invalid
 * value
 */
export async function loadMeasureFile(file: string): Promise<Measure> {
  const { exported, sha256 } = await loadCodeFile<OwnMeasure>(file, { kind: 'measure', shape });
  const { meaning, isCount = false } = exported;
  return {
    meaning,
    isCount,
    file: { path: file, sha256 },
    async find({ graph }) {
      // The object prevents that a returned promise is awaited.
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
        `${file}: measure returned ${shown(value)}; it must return ${right} or null`,
      );
    },
  };
}

function shown(value: unknown): string {
  return typeof value === 'number' ? String(value) : `a value of type ${typeof value}`;
}
