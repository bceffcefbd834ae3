import assert from 'node:assert/strict';
import { wordsOfHash } from '../../src/base/random/seeds.ts';
import { contentHash } from '../../src/graph/content-hash.ts';
import type { Graph } from '../../src/graph/graph.ts';
import {
  createExecutor,
  type Executor,
  type RecordedRun,
  type RecordingSetup,
  recordRounds,
} from '../../src/simulator/index.ts';
import type { HostConfiguration } from '../../src/simulator/model/index.ts';

/** Number of runs before the hosts are configured again. */
const RUNS_A_SETUP = 64;
const SETTINGS: readonly Partial<HostConfiguration>[] = [
  {},
  { memory: 'complex', aggregate: 'maximum', schedule: 'shuffled' },
  { aggregate: 'mean', schedule: 'random', tolerance: 0.05 },
  { memory: 'plain', redraw: 'run' },
  { schedule: 'synchronous' },
];

/** An endless series of runs, of one simulation after another. */
export interface Runs {
  readonly count: number;
  /**
   * Executes as many concurrent runs as possible, and compares them with those in memory.
   *
   * @param simulation index of the simulation (default: one after another)
   */
  run(simulation?: number): Promise<void>;
}

/** Number of runs that this executor has executed, with their histories. */
export function createRuns(executor: Executor, graph: Graph): Runs {
  const memory = recordRounds(createExecutor());
  const elsewhere = recordRounds(executor);
  const setups = SETTINGS.map((settings) => setupOf(graph, settings));
  let count = 0;
  return {
    get count() {
      return count;
    },
    async run(simulation = Math.floor(count / RUNS_A_SETUP) % setups.length) {
      const setup = setups[simulation];
      const repetitions = Array.from({ length: executor.atOnce }, (_, index) => count + index + 1);
      const outcomes = await Promise.all(
        repetitions.map((repetition) => elsewhere.execute(setup, repetition)),
      );
      for (const [index, repetition] of repetitions.entries()) {
        const { timing: _, ...outcome } = outcomes[index] as RecordedRun;
        assert.deepEqual(outcome, await memory.execute(setup, repetition));
      }
      count += repetitions.length;
    },
  };
}

function setupOf(graph: Graph, settings: Partial<HostConfiguration>): RecordingSetup {
  const host: HostConfiguration = {
    graph,
    graphWords: wordsOfHash(contentHash(graph)),
    seed: 1,
    weights: null,
    memory: 'none',
    priorPartnerFactor: 0.5,
    aggregate: 'minimum',
    schedule: 'ascending',
    start: { kind: 'random' },
    redraw: 'graph',
    tolerance: 0.001,
    ...settings,
  };
  return {
    host,
    run: { maxRounds: 1000, history: 'rounds', aggregate: host.aggregate, numbers: null },
  };
}
