import type { MessageInitShape } from '@bufbuild/protobuf';
import { inputError } from '../../../base/errors/index.ts';
import type {
  ConfigureRequest,
  ExplainResponseSchema,
  InspectResponseSchema,
  PlayRequest,
  ResetRequest,
} from '../../../base/gen/gossip/v1/host_pb.ts';
import { loadBehavior, type NodeCode } from '../../../model/node/code.ts';
import { openCode } from '../../../simulation/plugins/index.ts';
import {
  type ExchangeRequest,
  type ExchangeResult,
  refused,
  type Transport,
} from '../../transport/index.ts';
import { createLane, type Lane } from './concurrent-run.ts';
import { type Configured, parseBehavior, parseConfiguration } from './configuration.ts';
import { type HostRound, indexOf } from './host-round.ts';
import { explainNode, inspectNodes } from './inspection.ts';
import { createTrafficMeter, type RunTraffic } from './run-traffic.ts';

/** Rounds with their traffic. */
export interface Played {
  readonly rounds: readonly HostRound[];
  readonly traffic: RunTraffic;
}

/** The nodes of one process: one or more hosts of a simulation, controlled by its runner. */
export interface SimulationHost {
  /** The current configuration; null before the first Configure. */
  readonly configured: Configured | null;
  /** The last round of the latest run; null before its first. */
  readonly last: HostRound | null;
  /** Replaces the configuration. Rejects with GossipError `input` if the request is invalid, or its code is missing. */
  configure(request: ConfigureRequest): Promise<void>;
  reset(request: ResetRequest): void;
  /** Plays rounds; rejects if an exchange fails. */
  play(request: PlayRequest): Promise<Played>;
  /**
   * Returns the values of a node after each round of the latest run, with the start value first. In long runs only the
   * last rounds are kept. Throws GossipError for a node on another host.
   */
  history(node: number): Float64Array;
  /** Returns the current state of the nodes in the latest run, as a message of HostService. */
  inspect(): MessageInitShape<typeof InspectResponseSchema>;
  /**
   * Explains the last pick of a node. Throws GossipError if the node is on another host or has not picked in this run.
   */
  explain(node: number): MessageInitShape<typeof ExplainResponseSchema>;
  /** Calls `onRound` after each round of any run. Returns a function that removes the listener. */
  watch(onRound: (round: HostRound) => void): () => void;
  /** Answers an exchange of a peer. */
  answer(request: ExchangeRequest): ExchangeResult | Promise<ExchangeResult>;
  /** Fails the rounds in progress and refuses exchanges of peers that wait for their turn. */
  stop(): void;
}

/**
 * Creates a process without nodes.
 *
 * @param transport must retry failed exchanges (createReliable)
 * @param code the code that requests can name; by default only what is built in
 */
export function createSimulationHost(
  transport: Transport,
  code: NodeCode = openCode(),
): SimulationHost {
  const meter = createTrafficMeter(transport);
  const watchers = new Set<(round: HostRound) => void>();
  let configured: Configured | null = null;
  let lanes: readonly Lane[] = [];
  /** The lane of the latest run. */
  let latest: Lane | null = null;

  function laneOf({ epoch, lane }: Pick<PlayRequest, 'epoch' | 'lane'>): Lane {
    if (configured === null) throw inputError('this host is not configured');
    if (epoch !== configured.epoch) {
      throw inputError(`epoch ${epoch} is not the configured epoch, ${configured.epoch}`);
    }
    if (lane < lanes.length) return lanes[lane];
    throw inputError(`lane ${lane} does not exist: this host has ${lanes.length}, numbered from 0`);
  }

  /** Returns the lane that users inspect. Throws for a node on another host. */
  function laneWith(node: number): Lane {
    if (indexOf(node, configured?.ranges ?? []) < 0) {
      throw inputError(`node ${node} is not on this host`);
    }
    if (latest === null) throw inputError('no run has begun on this host yet');
    return latest;
  }

  async function behaviorOf({ behavior, graph }: ConfigureRequest) {
    return behavior === undefined ? null : loadBehavior(parseBehavior(behavior, graph), code);
  }

  return {
    get configured() {
      return configured;
    },
    get last() {
      return latest?.last ?? null;
    },
    async configure(request) {
      const next = parseConfiguration(request, await behaviorOf(request));
      if (configured !== null && next.epoch <= configured.epoch) {
        throw inputError(
          `epoch ${next.epoch} must be later than the configured epoch, ${configured.epoch}`,
        );
      }
      for (const lane of lanes) lane.abandon('old-epoch', 'the host was reconfigured');
      configured = next;
      latest = null;
      lanes = Array.from({ length: next.runsAtOnce }, (_, index) =>
        createLane(index, {
          configured: next,
          transport,
          onBegin() {
            meter.begin(index);
            latest = lanes[index];
          },
          onReply: (sentAt) => meter.onReply(index, sentAt),
        }),
      );
    },
    reset: (request) => laneOf(request).begin(request),
    async play(request) {
      const rounds = await laneOf(request).play(request);
      for (const round of rounds) for (const watcher of watchers) watcher(round);
      return { rounds, traffic: meter.take(request.lane) };
    },
    history: (node) => laneWith(node).history(node),
    inspect: () => ({
      epoch: configured?.epoch ?? 0n,
      repetition: latest?.repetition ?? 0,
      round: latest?.last?.round ?? 0,
      nodes: configured === null || latest === null ? [] : inspectNodes(configured, latest.shards),
    }),
    explain: (node) => explainNode(configured!, laneWith(node).shards, node),
    watch(onRound) {
      watchers.add(onRound);
      return () => watchers.delete(onRound);
    },
    answer(request) {
      // An existing lane refuses requests for unknown lanes, after it has checked everything else.
      const lane = lanes[request.lane] ?? lanes[0];
      return lane?.answer(request) ?? refused('not-configured', 'this host is not configured');
    },
    stop() {
      for (const lane of lanes) lane.abandon('stopping', 'the host has stopped');
    },
  };
}
