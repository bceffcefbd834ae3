/**
 * Executes runs on the node services of one graph.
 *
 * gossip.Gossip does not name runs: each node counts its Reset calls. A node that restarts loses that count, and a
 * second runner changes it. The driver therefore gives the nodes an id with ConfigureNode, and accepts a run only if
 * all of them still have that id and the right position after it. Nodes of the original Python implementation have
 * only gossip.Gossip, so they can neither be checked nor repeat a run.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { MessageInitShape } from '@bufbuild/protobuf';
import { GossipError } from '../base/errors/index.ts';
import type { ConfigureNodeRequestSchema, NodeState } from '../base/gen/gossip/v1/node_pb.ts';
import { quoted } from '../base/text/index.ts';
import { locateRun, type RunPosition } from '../node/state.ts';
import {
  executeRun,
  type OnRound,
  type RunSettings,
} from '../simulator/run/executors/execute-run.ts';
import type { RunResult } from '../simulator/run/executors/tally.ts';
import { createNodeGroup } from './node-group.ts';
import { permanentFailure, type RetrySettings, retryRun } from './processes/retry.ts';
import type { DrivenNode } from './simulation.ts';

/** What consecutive runs share. The nodes are configured again when a run has another such object. */
export interface NodeSetup extends RunSettings {
  /** The number of runs of each combination of parameters. */
  readonly repetitions: number;
  /** The fields of ConfigureNode that make the draws those of a simulation in memory. Default: the nodes' own. */
  readonly draws?: {
    readonly seed: bigint;
    readonly graphHash: string;
    readonly isUniform?: boolean;
  };
  /** Returns the start values of a repetition. Absent if each node keeps its own in all runs. */
  redraw?(repetition: number): Float64Array;
  /** Throws if the nodes, which were just configured for a repetition, do not fit it. */
  verify?(states: readonly NodeState[], repetition: number): void;
}

/** How a driver reaches its nodes. */
export interface DriverSettings extends RetrySettings {
  /** Returns the nodes in the order of their turns. It is called before the first run, and after each failure. */
  connect(): Promise<readonly DrivenNode[]>;
  explain?(error: unknown): Promise<unknown>;
  readonly signal: AbortSignal;
}

/**
 * Executes one run, and repeats it if it fails. Calls must not overlap.
 *
 * @throws GossipError `failed` if the retries are exhausted, if another runner has taken over, or if a node has
 * restarted with other settings
 */
export type NodeDriver = (
  setup: NodeSetup,
  position: RunPosition,
  onRound?: OnRound,
) => Promise<RunResult>;

/** The pause before a retry grows by this many milliseconds, so that exchanges end and cached addresses expire. */
const BACKOFF_MS = 1000;

/** Creates a driver. It does not close the clients of the nodes. */
export function createNodeDriver(settings: DriverSettings): NodeDriver {
  const { connect, explain, signal } = settings;
  const runnerId = crypto.randomUUID();
  let nodes: readonly DrivenNode[] = [];
  /** The ids that are no sign of a later runner: ours, none, and those that the nodes had before. */
  let knownIds: ReadonlySet<string | undefined>;
  /** The states after the latest configuration. */
  let startStates: readonly NodeState[];
  /** The run that Reset would begin; null if that is unknown. */
  let next: { readonly setup: NodeSetup; readonly run: number } | null = null;

  function rejectOtherRunner(states: readonly NodeState[]): void {
    const taken = states.find((state) => !knownIds.has(state.runnerId));
    if (taken === undefined) return;
    throw permanentFailure(
      `another runner has taken over the node ${quoted(taken.name)}: nodes serve one runner at a time, so wait until that one ends, or start more nodes`,
    );
  }

  /** Returns the states of the nodes. Throws unless all are in this run of this runner. */
  async function inspectRun(setup: NodeSetup, run: number): Promise<NodeState[]> {
    const states = await inspect(nodes);
    rejectOtherRunner(states);
    rejectOtherRun(states, setup, run);
    return states;
  }

  async function configure(setup: NodeSetup, run: number, repetition: number): Promise<void> {
    const before = await inspect(nodes);
    knownIds ??= new Set([runnerId, '', ...before.map((state) => state.runnerId)]);
    rejectOtherRunner(before);
    const { repetitions, draws } = setup;
    const values = setup.redraw?.(repetition);
    const shared = { repetitions, skippedRuns: run, runnerId, ...draws };
    await Promise.all(
      nodes.map((node, index) =>
        configureNode(node, { ...shared, ...(draws && { index }), value: values?.[index] }),
      ),
    );
    const states = await inspectRun(setup, run);
    // An exchange would have changed the values and weights that are compared next.
    if (states.some(({ participations }) => participations > 0))
      throw new GossipError('failed', 'another runner or client is calling the nodes');
    startStates ??= states;
    for (const [index, state] of states.entries())
      rejectOtherSettings({ ...startStates[index], ...(values && { value: state.value }) }, state);
    setup.verify?.(states, repetition);
    startStates = states;
  }

  async function check(setup: NodeSetup, run: number): Promise<NodeState[]> {
    const states = await inspectRun(setup, run);
    const problem = states.find(({ problem }) => problem !== '')?.problem;
    if (problem !== undefined) throw new GossipError('failed', problem);
    return states;
  }

  return (setup, { execution, repetition }, onRound) =>
    retryRun(repetition, settings, signal, async (failures) => {
      const run = (execution - 1) * setup.repetitions + repetition - 1;
      // Reset would restore the start values of the last run.
      const canReset = next?.setup === setup && next.run === run && setup.redraw === undefined;
      if (failures > 0) await sleep(failures * BACKOFF_MS, undefined, { signal });
      if (next === null) nodes = await connect();
      next = null;
      try {
        await (canReset ? reset(nodes) : configure(setup, run, repetition));
        const group = createNodeGroup(nodes, startStates, () => check(setup, run));
        const result = await executeRun(group, setup, repetition, signal, onRound);
        next = { setup, run: run + 1 };
        return { ...result, counts: { ...result.counts, ...group.counts } };
      } catch (error) {
        throw explain === undefined || signal.aborted ? error : await explain(error);
      }
    });
}

/** Returns the current states of the nodes that have one. */
function inspect(nodes: readonly DrivenNode[]): Promise<NodeState[]> {
  const inspectable = nodes.filter(({ state }) => state !== null);
  return Promise.all(inspectable.map(async ({ client }) => (await client.inspectNode({})).node!));
}

async function configureNode(
  { client, state }: DrivenNode,
  request: MessageInitShape<typeof ConfigureNodeRequestSchema>,
): Promise<void> {
  if (state === null) return;
  client.openStream();
  await client.configureNode(request);
}

async function reset(nodes: readonly DrivenNode[]): Promise<void> {
  await Promise.all(nodes.map(({ client }) => client.reset({})));
}

function rejectOtherRun(
  states: readonly NodeState[],
  { repetitions }: NodeSetup,
  run: number,
): void {
  for (const state of states) {
    const { execution, repetition } = locateRun(run, repetitions, state.executions.length);
    if (state.runnerId === '' || state.execution !== execution || state.repetition !== repetition)
      throw otherRunError(state);
  }
}

function otherRunError({ name, runnerId }: NodeState): GossipError {
  const cause = runnerId ? 'was reset by another runner or client' : 'has restarted';
  return new GossipError('failed', `the node ${quoted(name)} ${cause}`);
}

/** What a node must keep through a restart, by the words for it in a message. */
const KEPT_SETTINGS: Readonly<Record<string, (state: NodeState) => unknown>> = {
  'another version of Gossip': ({ protocol }) => protocol,
  'another HOSTNAME': ({ name }) => name,
  'other NEIGHBORS': ({ neighbors }) => neighbors.map(({ name }) => name),
  'another ALGORITHM': ({ algorithm }) => algorithm,
  'other parameters': ({ executions }) => executions,
  'another SEED': ({ seed }) => seed,
  'another start value, which NODE_VALUE or SEED determines': ({ value }) => value,
  'other measures, strategy code, NODE_INDEX or GRAPH_HASH': ({ settingsHash }) => settingsHash,
  'other NODE_NUMBERS': ({ learningHash }) => learningHash,
};

function rejectOtherSettings(before: NodeState, now: NodeState): void {
  for (const [change, read] of Object.entries(KEPT_SETTINGS)) {
    if (isDeepStrictEqual(read(before), read(now))) continue;
    throw permanentFailure(
      `the node ${quoted(before.name)} has restarted with ${change}: give it the same settings at every start, and run the simulation again`,
    );
  }
}
