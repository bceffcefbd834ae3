import type { StoredSimulation } from '../../../../analysis/results/index.ts';
import { describeRuns } from '../../../../simulation/index.ts';
import {
  csvRecords,
  type PartialRunRow,
  RUN_COLUMNS,
  runsCsvLine,
} from '../../../../simulation/storage/index.ts';
import { wellFormed } from './messages.ts';

/** The columns and cells of runs.csv for a simulation. */
export interface RunCells {
  /** The names of the columns, in order. */
  readonly columns: readonly string[];
  /** Returns the cells of a run, parallel to the columns. */
  cellsOf(row: PartialRunRow): string[];
}

/** Returns the columns and cells of a simulation. Runs of the published system have only the basic columns. */
export function createRunCells({ manifest }: StoredSimulation): RunCells {
  const description = manifest && describeRuns(manifest);
  const further = description?.columns.map(({ name }) => name) ?? [];
  return {
    columns: [...RUN_COLUMNS, ...further].map(wellFormed),
    cellsOf(row) {
      const described = { ...row, ...description?.cellsOf(row.graph, row.execution) };
      // Formats and parses a line, so that numbers have the same format as in the file.
      const [cells] = csvRecords(runsCsvLine(described, further));
      return cells!.map(wellFormed);
    },
  };
}
