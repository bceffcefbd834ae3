import type { MessageInitShape } from '@bufbuild/protobuf';
import { inputError } from '../../base/errors/index.ts';
import type {
  ConfigureRequest,
  ExplainResponseSchema,
  InspectedNodeSchema,
  InspectResponseSchema,
  PlayRequest,
  ResetRequest,
} from '../../base/gen/gossip/v1/host_pb.ts';
import type { Shards } from '../../simulator/engine/index.ts';
import type { NodeCode } from '../../simulator/model/setup.ts';
import { loadSetup } from '../../simulator/model/setup.ts';
import { openCode } from '../../simulator/plugins/index.ts';
import {
  nameOf,
  toExchangeMessage,
  toExplainResponse,
  toNeighborMessages,
} from '../converters/node-messages.ts';
import {
  type ExchangeRequest,
  type ExchangeResult,
  refused,
  type Transport,
} from '../transport/index.ts';
import {
  type ConcurrentRun,
  createConcurrentRun,
  type RoundsWithTraffic,
} from './concurrent-run.ts';
import { type Configured, parseConfiguration } from './configuration.ts';
import { findValueIndex, type HostRound } from './rounds.ts';

/**
 * Simulates the nodes that are assigned to this process, under the control of the runner. One process can act as
 * several hosts, each with its own range of nodes.
 */
export interface SimulationHost {
  /** The current configuration; null before the first Configure. */
  readonly configured: Configured | null;
  /** The last completed round of the latest run, or null if there is none yet. */
  readonly last: HostRound | null;
  /**
   * Replaces the configuration. `onValid` is called after validation, just before the new configuration takes effect.
   * Rejects with GossipError `input` if the request is invalid or names code that this host does not have.
   */
  configure(request: ConfigureRequest, onValid?: () => void): Promise<void>;
  reset(request: ResetRequest): void;
  /** Runs the requested rounds. Rejects if an exchange fails. */
  runRounds(request: PlayRequest): Promise<RoundsWithTraffic>;
  /**
   * Returns the values of a node after each round of the latest run, with the start value first. For long runs, only
   * the most recent rounds are kept. Throws GossipError if the node is on another host.
   */
  history(node: number): Float64Array;
  /** Returns the current state of the nodes in the latest run, as the response to the `Inspect` RPC. */
  inspect(): MessageInitShape<typeof InspectResponseSchema>;
  /**
   * Explains how a node picked its most recent partner. Throws GossipError if the node is on another host or has not
   * picked a partner in this run.
   */
  explain(node: number): MessageInitShape<typeof ExplainResponseSchema>;
  /** Calls `onRound` after each round of any run. Returns a function that removes the listener. */
  watch(onRound: (round: HostRound) => void): () => void;
  answer(request: ExchangeRequest): ExchangeResult | Promise<ExchangeResult>;
  /** Fails the rounds in progress, and rejects the peers' exchange requests that are waiting for their turn. */
  stop(): void;
}

/**
 * Creates a host that has no nodes until it is configured.
 *
 * @param transport must retry failed exchanges (see `createReliable`)
 * @param code the strategies and protocols that requests may select. By default, only built-in code is available
 */
export function createSimulationHost(
  transport: Transport,
  code: NodeCode = openCode(),
): SimulationHost {
  const watchers = new Set<(round: HostRound) => void>();
  let configured: Configured | null = null;
  let runs: readonly ConcurrentRun[] = [];
  /** The most recently started run. */
  let latest: ConcurrentRun | null = null;

  function requireRun({ epoch, lane }: Pick<PlayRequest, 'epoch' | 'lane'>): ConcurrentRun {
    if (configured === null) throw inputError('this host is not configured');
    if (epoch !== configured.epoch) {
      throw inputError(`epoch ${epoch} is not the configured epoch, ${configured.epoch}`);
    }
    if (configured.time)
      throw inputError('this host is configured for live runs: call PlayLive instead');
    if (lane < runs.length) return runs[lane];
    throw inputError(
      `lane ${lane} does not exist: there is one lane per concurrent run, numbered from 0, and this host's lane count is ${runs.length}`,
    );
  }

  /** Returns the latest run, for inspecting a node. Throws if the node is on another host. */
  function requireLatestRun(node: number): ConcurrentRun {
    if (findValueIndex(node, configured?.ranges ?? []) < 0) {
      throw inputError(`node ${node} is not on this host`);
    }
    if (configured!.time)
      throw inputError('this host is configured for live runs, which have no rounds');
    if (latest === null) throw inputError('no run has begun on this host yet');
    return latest;
  }

  return {
    get configured() {
      return configured;
    },
    get last() {
      return latest?.last ?? null;
    },
    async configure(request, onValid) {
      const next = await loadSetup(parseConfiguration(request), code);
      if (configured !== null && next.epoch <= configured.epoch) {
        throw inputError(
          `epoch ${next.epoch} must be later than the configured epoch, ${configured.epoch}`,
        );
      }
      for (const run of runs) run.abandon('old-epoch', 'the host was reconfigured');
      onValid?.();
      configured = next;
      latest = null;
      runs = Array.from({ length: next.time ? 0 : next.runsAtOnce }, (_, index) =>
        createConcurrentRun(index, {
          configured: next,
          transport,
          onBegin() {
            latest = runs[index];
          },
        }),
      );
    },
    reset: (request) => requireRun(request).begin(request),
    async runRounds(request) {
      const result = await requireRun(request).runRounds(request);
      for (const round of result.rounds) for (const watcher of watchers) watcher(round);
      return result;
    },
    history: (node) => requireLatestRun(node).history(node),
    inspect: () => ({
      epoch: configured?.epoch ?? 0n,
      repetition: latest?.repetition ?? 0,
      round: latest?.last?.round ?? 0,
      nodes: configured === null || latest === null ? [] : inspectNodes(configured, latest.shards),
    }),
    explain: (node) => explainNode(configured!, requireLatestRun(node).shards, node),
    watch(onRound) {
      watchers.add(onRound);
      return () => watchers.delete(onRound);
    },
    answer(request) {
      // `lane` is the index of a concurrent run. If no such run exists, pass the request to the first run, which
      // performs its usual checks and then rejects the unknown lane.
      const run = runs[request.lane] ?? runs[0];
      return run?.answer(request) ?? refused('not-configured', 'this host is not configured');
    },
    stop() {
      for (const run of runs) run.abandon('stopping', 'the host has stopped');
    },
  };
}

/** Returns the current state of the nodes of this process; empty before the first run. */
function inspectNodes(
  configured: Configured,
  shards: Shards,
): MessageInitShape<typeof InspectedNodeSchema>[] {
  const nodes: MessageInitShape<typeof InspectedNodeSchema>[] = [];
  for (const { first, end } of configured.ranges) {
    for (let node = first; node < end; node++) {
      const state = shards.shardOf(node)?.inspect(node);
      if (state === undefined) continue;
      const { value, participations, last, initiated } = state;
      nodes.push({
        node,
        name: nameOf(configured, node),
        value,
        participations,
        neighbors: toNeighborMessages(configured, node, shards.weightsOf(node)),
        lastExchange: last === null ? undefined : toExchangeMessage(configured, last, initiated),
      });
    }
  }
  return nodes;
}

/**
 * Explains how a node picked its most recent partner.
 *
 * @throws GossipError `input` if the node has not picked a partner yet or is on another host
 */
function explainNode(
  configured: Configured,
  shards: Shards,
  node: number,
): MessageInitShape<typeof ExplainResponseSchema> {
  const pick = shards.explain(node, (other) => nameOf(configured, other));
  if (pick === null) {
    throw inputError(`node ${nameOf(configured, node)} has not initiated an exchange in this run`);
  }
  return toExplainResponse(configured, node, pick);
}
