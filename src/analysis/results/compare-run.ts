import {
  createRecorder,
  describeRuns,
  drawerOf,
  type RecordedExecution,
  type RecordedRun,
  recordOf,
} from '../../simulation/index.ts';
import type { Manifest, SimulationPlan } from '../../simulation/plan/index.ts';
import {
  blockOfKey,
  csvRecords,
  firstLines,
  RUN_COLUMNS,
  type RunRow,
  recordLine,
  runsCsvKey,
  runsCsvLine,
  type Storage,
} from '../../simulation/storage/index.ts';
import { type Difference, firstDifference, lineDifference } from './difference.ts';
import { createKept } from './memory-storage.ts';
import type { StoredRun } from './run-key.ts';

/** Compares the stored results of a run with those of its repetition; null: they are equal. */
export type CompareRun = (
  run: StoredRun,
  /** The graph's index in the plan. */
  graph: number,
  recorded: RecordedExecution,
  outcome: RecordedRun,
) => Promise<Difference | null>;

interface Comparison {
  readonly plan: SimulationPlan;
  readonly manifest: Manifest;
  readonly signal: AbortSignal;
  readonly notice: (text: string) => void;
}

/** Creates a function that compares the separate objects of each run. */
export function compareObjects(
  storage: Storage,
  { plan, manifest, signal, notice }: Comparison,
): CompareRun {
  const { objects, storage: kept } = createKept();
  const drawers = new Map<number, ReturnType<typeof drawerOf>>();
  return async (run, graph, recorded, outcome) => {
    if (!drawers.has(graph)) {
      drawers.clear();
      drawers.set(graph, drawerOf(plan, manifest, graph, { storage: kept, signal, notice }));
    }
    objects.clear();
    await createRecorder(kept, recorded, await drawers.get(graph)!).record(run.run, outcome);
    if (!objects.has(run.key)) {
      return { key: run.key, where: '', stored: 'a run', played: 'nothing: it has another key' };
    }
    // Histories are first, because a difference in a round is more informative than one in the result.
    for (const [key, played] of [...objects].sort(([a], [b]) => rank(a) - rank(b))) {
      const difference = firstDifference(key, await storage.get(key), played);
      if (difference !== null) return difference;
    }
    return null;
  };
}

function rank(key: string): number {
  return /_(node_value_history\.json|changes\.jsonl)$/.test(key) ? 0 : 1;
}

/** Creates a function that compares the lines of blocks. It keeps the last block in memory. */
export function compareLines(storage: Storage, { manifest }: Comparison): CompareRun {
  let held: { readonly key: string; readonly lines: readonly string[] } | null = null;
  return async (run, _graph, recorded, outcome) => {
    if (held?.key !== run.key) {
      const bytes = await storage.get(run.key);
      held = { key: run.key, lines: new TextDecoder().decode(bytes ?? undefined).split('\n') };
    }
    const place = (run.execution - 1) * manifest.spec.repetitions + run.run;
    const index = place - (blockOfKey(run.key)?.first ?? 1);
    const stored = held.lines[index];
    const bytes = stored === undefined ? null : Buffer.from(`${stored}\n`);
    const played = Buffer.from(recordLine(recordOf(recorded, run.run, outcome)));
    const found = firstDifference(run.key, bytes, played);
    return found && { ...found, where: `line ${index + 1}, ${found.where}`.replace(/, $/, '') };
  };
}

/** Creates a function that compares a run's record in runs.csv (from 1; 0 is the header), if the file exists. */
export async function createCompareRow(
  storage: Storage,
  manifest: Manifest,
  folder: string,
): Promise<(record: number, row: RunRow) => Difference | null> {
  const key = runsCsvKey(folder);
  const table = await storage.get(key);
  if (table === null) return () => null;
  const records = [...csvRecords(new TextDecoder().decode(table))];
  const lines = firstLines(records);
  const { columns, cellsOf } = describeRuns(manifest);
  const further = manifest.format === 1 ? [] : columns.map(({ name }) => name);
  const names = [...RUN_COLUMNS, ...further];
  const { executions, graphs, spec } = manifest;
  const wholeTable = 1 + graphs.length * executions.length * spec.repetitions;
  const last = records.length - 1;
  return (record, row) => {
    if (records[last] === null && record >= last) {
      const stored = 'a quote or the end of the line is missing';
      return { key, where: `line ${lines[last]}`, stored, played: 'a run' };
    }
    const wrongHeader = lineDifference(key, 1, names, records[0] ?? null, names);
    if (wrongHeader !== null) return wrongHeader;
    if (records.length > wholeTable) {
      const played = 'nothing: its manifest has no such run';
      return { key, where: `line ${lines[wholeTable]}`, stored: 'a run', played };
    }
    const text = runsCsvLine({ ...row, ...cellsOf(row.graph, row.execution) }, further);
    const played = csvRecords(text).next().value!;
    const line = lines[Math.min(record, records.length)];
    return lineDifference(key, line, names, records[record] ?? null, played);
  };
}
