import type { HostConfiguration } from '../model/configuration.ts';
import type { RoundFaults } from '../model/faults/faults.ts';
import type { Damage } from '../model/faults/sum-balance.ts';
import type { Progress, RoundActivity } from '../model/node/progress.ts';
import type { Engine } from './rounds/engine.ts';
import { createEpidemic } from './rounds/epidemic.ts';
import { createFast, type Reused } from './rounds/fast.ts';
import { createGeneral } from './rounds/general.ts';
import { createLearning } from './rounds/learning.ts';
import { chooseLoop, type Loop } from './rounds/loops.ts';
import type { Pause } from './rounds/nodes.ts';

/** Holds the nodes of a graph and executes their rounds. The nodes may be in this process or elsewhere. */
export interface Host {
  configure(configuration: HostConfiguration): Promise<void>;
  /**
   * Begins a run (repetition counts from 1). Sets the nodes' start values, and clears their exchange counts and their
   * memory of earlier partners. In a running cluster, it first simulates the earlier rounds, and calls `pause` after each.
   */
  reset(repetition: number, pause?: Pause): Promise<Progress>;
  /** Executes one round (counted from 1). */
  runRound(round: number): Promise<RoundActivity & Progress>;
  /** Returns the current values by node, valid until the next call. */
  values(): Promise<Float64Array>;
  /** Returns the number of exchanges of this run in which each node took part, valid until the next call. */
  participations(): Promise<Uint32Array>;
  /**
   * Returns the time of the exchange at position `place` in a round. The time is measured in rounds since the start of
   * the run. Only valid with the asynchronous schedule. Hosts that do not support that schedule omit this method.
   */
  timeOf?(round: number, place: number): Promise<number>;
  /**
   * Returns the effects of simulated faults on the nodes, valid until the next call. Hosts that do not support faults
   * omit this method.
   */
  damage?(): Promise<Damage>;
  /** Returns the faults of the latest round; null if there are none. Omitted together with `damage`. */
  faults?(): RoundFaults | null;
  stop(): Promise<void>;
}

/** A host whose nodes are all in this process. */
interface LocalHost extends Host {
  /** Returns 1 for each node that has stopped spreading the rumor; undefined without an epidemic or a rule of interest. */
  stopped(): Uint8Array | undefined;
}

/** The engine for each loop. A host simulates one run at a time, so it has no lanes. */
const ENGINES: Readonly<
  Record<Loop, (configuration: HostConfiguration, reused: Reused) => Engine | null>
> = {
  epidemic: createEpidemic,
  lanes: createFast,
  fast: createFast,
  'fast-learning': (configuration, reused) =>
    createFast(configuration, reused) ?? createLearning(configuration),
  learning: createLearning,
  general: (configuration) => createGeneral(configuration),
};

/** Creates a host with all nodes of the graph in this process. */
export function createHost(): LocalHost {
  let engine: Engine | null = null;
  let reused: Reused = {};
  const configured = () => {
    if (engine === null) throw new Error('the host is not configured');
    return engine;
  };
  return {
    async configure(configuration) {
      // The new engine overwrites the old one's memory, even if it then fails.
      engine = null;
      const create = ENGINES[chooseLoop(configuration, 1)];
      engine = create(configuration, reused) ?? createGeneral(configuration);
    },
    async reset(repetition, pause) {
      return configured().reset(repetition, pause);
    },
    async runRound(round) {
      return configured().runRound(round);
    },
    async values() {
      return configured().nodes.values;
    },
    async participations() {
      return configured().nodes.participations;
    },
    async timeOf(round, place) {
      return configured().nodes.order.timeOf(round, place);
    },
    async damage() {
      return configured().damage();
    },
    faults: () => configured().faults(),
    stopped: () => (configured().behavior.interests ? configured().nodes.bored : undefined),
    async stop() {
      engine = null;
      reused = {};
    },
  };
}
