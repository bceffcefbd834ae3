import * as z from 'zod';
import { inputError } from '../../base/errors/index.ts';
import { createMemo } from '../../base/runtime/memo.ts';
import type { RunOutcome } from '../record/outcomes.ts';
import { RUN_COLUMNS, type RunRow, rowSchema } from './runs-csv.ts';

/**
 * Returns a schema for a list of numbers >= 0. It avoids `z.array`, which would create a separate error message for
 * each invalid number in the list.
 */
function curveSchema(message: string, isValue: (value: unknown) => boolean) {
  const isCurve = (list: unknown) =>
    Array.isArray(list) && list.every((value) => isValue(value) && value >= 0);
  return z.custom<number[]>(isCurve, message);
}

/**
 * The curves of a round-based run, starting at round 0. A curve ends at its last change, and its last value applies
 * until the end of the run.
 */
const roundCurves = {
  /**
   * The number of nodes that hold the final value after each round. Present if the aggregate is `minimum` or `maximum`.
   */
  holding: curveSchema('it must be a list of node counts', Number.isSafeInteger).optional(),
  /**
   * The largest node value minus the smallest after each round, to 4 significant digits. Present if the aggregate is
   * `mean`.
   */
  spread: curveSchema('it must be a list of non-negative numbers', Number.isFinite).optional(),
  /** The number of active nodes after each round of an epidemic. A protocol's counter cannot have such a name. */
  activeNodes: curveSchema('it must be a list of node counts', Number.isSafeInteger).optional(),
  /** The outcome `mean_error` after each round, to 4 significant digits. Present if the row has that outcome. */
  meanErrors: curveSchema('it must be a list of non-negative numbers', Number.isFinite).optional(),
};

const timedCurves = {
  /** Entry k is the share of (item, node) pairs that were delivered within `curveTime(k)`. */
  delivery: curveSchema(
    'it must be a list of numbers from 0 to 1',
    (share) => typeof share === 'number' && share <= 1,
  ),
};

/** A run's curves. At most one of `holding`, `spread` and `delivery` is set. */
export type RunCurve = Readonly<
  Partial<z.infer<z.ZodObject<typeof roundCurves & typeof timedCurves>>>
>;

/** The stored data of every run: its row and its curve. Results of format 1 have no curves. */
export type RunRecord = RunRow & RunCurve;

/** The format that a simulation's stored rows must have. */
export interface RowForm {
  /** The leading columns of the simulation's runs.csv. */
  readonly first: readonly string[];
  /** The outcomes whose columns end it, after those that describe the simulation. */
  readonly last?: readonly string[];
  readonly row: z.ZodObject;
  readonly record: z.ZodObject;
}

const roundsRow = rowSchema();

/** The row format of all round-based runs. */
export const ROUNDS_FORM: RowForm = {
  first: RUN_COLUMNS,
  row: roundsRow,
  record: roundsRow.extend(roundCurves),
};

/** Compiling a schema takes longer than reading a simulation's rows, and many simulations have the same outcomes. */
const timedSchemas = createMemo<Omit<RowForm, 'first'>>(100);

/** Returns the row format of a timed simulation with these leading columns and outcomes. */
export function timedForm(first: readonly string[], outcomes: readonly RunOutcome[]): RowForm {
  const schemas = timedSchemas(JSON.stringify(outcomes), () => {
    const row = rowSchema(outcomes);
    return { row, record: row.extend(timedCurves) };
  });
  return { first, ...schemas };
}

/** Identifies a run of a simulation. */
export type RunName = Pick<RunRow, 'graph' | 'execution' | 'run'>;

/** Returns the name of a run for messages. */
export function describeRun({ graph, execution, run }: RunName): string {
  return `run ${run} of execution ${execution} on ${graph}`;
}

/** Returns the text of `<simulation>_run.json` in results of format 1. */
export function runObject(row: RunRow): string {
  return JSON.stringify(row, [...RUN_COLUMNS], 2);
}

/** Returns a run's record as a line, for `<simulation>_run.json` and for blocks. */
export function recordLine(record: RunRecord): string {
  return `${JSON.stringify(record)}\n`;
}

/**
 * Reads a `<simulation>_run.json`.
 *
 * @param key the name of the object in messages
 * @param run the expected run (default: any)
 * @throws GossipError `input` with the field if the object is invalid
 */
export function parseRunObject(bytes: Uint8Array, key: string, run?: RunName): RunRow {
  return rowOfRecord(parseRunRecord(bytes, key, run));
}

/** Reads a `<simulation>_run.json` like parseRunObject, with the run's curve if it has one. */
export function parseRunRecord(bytes: Uint8Array, key: string, run?: RunName): RunRecord {
  return parseRecord(decodeObjectText(bytes, key), key, run);
}

/** Returns a record without its curve. */
export function rowOfRecord<Record extends RunCurve>({
  holding: _holding,
  spread: _spread,
  activeNodes: _activeNodes,
  meanErrors: _meanErrors,
  delivery: _delivery,
  ...row
}: Record): Omit<Record, keyof RunCurve> {
  return row;
}

const ADVICE = 'remove the file, so that its runs are simulated again';
/** Maximum length of a record in characters, enough for a curve of two million rounds. */
const MAX_RECORD_LENGTH = 2 ** 24;

/**
 * Parses a run's record from its JSON text. `place` names the record in messages, and `run` is the expected run
 * (default: any).
 *
 * @throws GossipError `input` with the field if the record is invalid
 */
export function parseRecord(
  text: string,
  place: string,
  run?: RunName,
  form = ROUNDS_FORM,
): RunRecord {
  if (text.length > MAX_RECORD_LENGTH)
    throw inputError(`${place} is too long for a run; ${ADVICE}`);
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (error) {
    throw inputError(`${place} is not JSON: ${(error as Error).message}; ${ADVICE}`, {
      cause: error,
    });
  }
  const result = form.record.safeParse(json);
  if (result.success) {
    const record = result.data as RunRecord;
    const [found, wanted] = [record, run ?? record].map(describeRun);
    if (found === wanted) return record;
    throw inputError(`${place}: expected ${wanted}, found ${found}; ${ADVICE}`);
  }
  const { path, message } = result.error.issues[0];
  const field = path.length === 0 ? '' : `, field ${path.join('.')}`;
  throw inputError(`${place}${field}: ${message}; ${ADVICE}`);
}

/** Decodes an object as UTF-8 text. Throws GossipError `input` if it is not UTF-8. */
export function decodeObjectText(bytes: Uint8Array, key: string): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch (error) {
    throw inputError(`${key} is not UTF-8 text; ${ADVICE}`, { cause: error });
  }
}
