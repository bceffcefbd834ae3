import type { Storage } from '../../storage/index.ts';
import { type RunPlace, timingsCsvKey } from '../results/index.ts';
import type { RunTiming } from '../run/executors/tally.ts';

/** Identifies a run whose wall-clock timing was measured. */
type TimedRun = Pick<RunPlace, 'folder' | 'graph' | 'execution' | 'run'>;

/** Writes the timings.csv files of simulations. */
export interface Timings {
  /** Adds a line for a run, replacing any earlier line for the same run. */
  add(run: TimedRun, timing: RunTiming): Promise<void>;
  /** Writes all pending lines. */
  flush(): Promise<void>;
}

const COLUMNS = [
  'graph',
  'execution',
  'run',
  'processes',
  'nodes_per_host',
  'runs_at_once',
  'wall_seconds',
  'exchanges_per_second',
  'latency_p50_ms',
  'latency_p99_ms',
  'bytes',
  'retries',
  'replays',
];
const HEADER = COLUMNS.join(',');
/** Minimum time between two writes, in milliseconds: each write replaces the whole file. */
const MIN_WRITE_INTERVAL_MS = 2000;

/** Creates the timings writer for a storage. Existing lines of other runs are kept. */
export function createTimings(storage: Storage): Timings {
  /** The lines of each file, keyed by folder and then by the columns that identify a run. */
  const files = new Map<string, Promise<Map<string, string>>>();
  const changed = new Set<string>();
  let written = Number.NEGATIVE_INFINITY;
  let writing: Promise<void> = Promise.resolve();

  function loadLines(folder: string): Promise<Map<string, string>> {
    let lines = files.get(folder);
    if (lines === undefined) {
      lines = storage.get(timingsCsvKey(folder)).then(parse);
      files.set(folder, lines);
    }
    return lines;
  }

  /**
   * Writes the pending lines. Writes are serialized, because each one replaces the whole file and the last one must
   * contain all lines.
   */
  function flush(): Promise<void> {
    written = performance.now();
    writing = writing.catch(() => {}).then(write);
    return writing;
  }

  async function write(): Promise<void> {
    for (const folder of changed) {
      // Created lazily, because the first collator takes 20 ms to create and in-memory runs never need one.
      const { compare } = new Intl.Collator('en', { numeric: true });
      // Parallel runs do not finish in order.
      const byRun = [...(await loadLines(folder))].sort(([a], [b]) => compare(a, b));
      const lines = [HEADER, ...byRun.map(([, line]) => line)];
      changed.delete(folder);
      await storage.put(timingsCsvKey(folder), `${lines.join('\n')}\n`, {
        contentType: 'text/csv',
      });
    }
  }

  return {
    async add({ folder, graph, execution, run }, timing) {
      const name = `${graph},${execution},${run}`;
      (await loadLines(folder)).set(name, `${name},${formatTiming(timing).join(',')}`);
      changed.add(folder);
      if (performance.now() - written > MIN_WRITE_INTERVAL_MS) await flush();
    },
    flush,
  };
}

/**
 * Returns the lines of a timings file, keyed by run. Returns an empty map if the header does not match the current
 * columns.
 */
function parse(bytes: Uint8Array | null): Map<string, string> {
  const [header, ...lines] = new TextDecoder().decode(bytes ?? new Uint8Array(0)).split('\n');
  const whole = lines.filter((line) => line.split(',').length === COLUMNS.length);
  if (header !== HEADER) return new Map();
  return new Map(whole.map((line) => [line.split(',', 3).join(','), line]));
}

function formatTiming(timing: RunTiming): string[] {
  const { processes, nodesPerHost, runsAtOnce, bytes, retries, replays } = timing;
  const milliseconds = (value: number | null) => (value === null ? '' : value.toFixed(3));
  return [
    String(processes),
    String(nodesPerHost),
    String(runsAtOnce),
    timing.wallSeconds.toFixed(6),
    timing.exchangesPerSecond.toFixed(0),
    milliseconds(timing.latencyP50),
    milliseconds(timing.latencyP99),
    String(bytes),
    String(retries),
    String(replays),
  ];
}
