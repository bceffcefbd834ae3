import type { Message } from '../../base/errors/index.ts';
import { rejectTooLarge } from '../../simulator/estimate/threads.ts';
import {
  createMeasurer,
  createRunSetup,
  type RecordedExecution,
  type RecordingSetup,
  recordedExecution,
} from '../../simulator/index.ts';
import {
  findBetweennessSample,
  type Manifest,
  planFromManifest,
  rejectUnavailableCode,
} from '../../simulator/manifests/index.ts';
import type { Strategies } from '../../simulator/model/strategies.ts';
import type { SimulationPlan } from '../../simulator/plan/index.ts';
import { manifestKey } from '../../simulator/results/index.ts';
import type { Storage } from '../../storage/index.ts';
import { type GivenGraphs, loadManifestGraphs } from './graphs.ts';

/** Options for rebuilding a simulation. */
export interface RebuildOptions extends GivenGraphs {
  /**
   * The custom strategies and protocols that the user has explicitly loaded. The copies of custom code that are stored
   * with results are never run.
   */
  readonly strategies: Strategies;
  /** Number of threads for computing betweenness. */
  readonly jobs: number;
  readonly signal: AbortSignal;
  readonly notice: (text: Message) => void;
}

/** A stored simulation, ready to be run again. */
export interface RebuiltSimulation {
  readonly plan: SimulationPlan;
  /**
   * Rebuilds one execution on one graph. `graph` is an index into the plan's graphs, and `execution` is numbered from
   * 1. The most recently built setup is cached.
   */
  executionOf(graph: number, execution: number): Promise<RebuiltExecution>;
}

/** An execution on one graph. `setup` is needed to execute its runs, and `recorded` to convert the results to rows. */
export interface RebuiltExecution {
  readonly setup: RecordingSetup;
  readonly recorded: RecordedExecution;
}

/**
 * Rebuilds the simulation in a folder from its manifest.
 *
 * @throws GossipError `input` if a graph or custom code is missing, or if the simulation is too large for this machine
 */
export async function rebuildSimulation(
  storage: Storage,
  folder: string,
  manifest: Manifest,
  options: RebuildOptions,
): Promise<RebuiltSimulation> {
  const { strategies, jobs, signal, notice } = options;
  rejectUnavailableCode(manifest, strategies, `${storage.describe()}/${folder}`);
  const graphs = await loadManifestGraphs(storage, folder, manifest, options);
  const place = `${storage.describe()}/${manifestKey(folder)}`;
  const plan = await planFromManifest(manifest, place, graphs, strategies);
  rejectTooLarge([plan]);
  const measurer = createMeasurer({
    jobs,
    signal,
    notice,
    exact: true,
    anew: true,
    sample: findBetweennessSample(manifest),
  });
  let last: { readonly of: string; readonly setup: Promise<RecordingSetup> } | null = null;
  return {
    plan,
    async executionOf(graph, execution) {
      const of = `${graph} ${execution}`;
      if (last?.of !== of) {
        const setup = createRunSetup(plan, manifest, graph, execution - 1, {
          measurer,
          notice,
        });
        last = { of, setup };
      }
      const recorded = recordedExecution(plan, manifest, graph, execution);
      return { setup: await last.setup, recorded };
    },
  };
}
