import { GossipError } from '../../base/errors/index.ts';
import type * as proto from '../../base/gen/gossip/v1/host_pb.ts';
import { createHistogram, type Histogram, mergeHistogram } from '../../base/statistics/index.ts';
import type { Host, NodeRange } from '../../simulator/engine/index.ts';
import type { RoundFaults } from '../../simulator/model/faults/faults.ts';
import {
  computeProgress,
  computeRunStart,
  createFaults,
  createOrder,
  createStoppingRules,
  type Damage,
  type HostConfiguration,
  hasBalance,
  mergeRoundActivity,
  type PartialRoundActivity,
  type RunStart,
} from '../../simulator/model/index.ts';
import { pickCounts, ZERO_COUNTS } from '../../simulator/model/node/counters.ts';
import { excusedNodes } from '../../simulator/model/node/progress.ts';
import { canStop, PLAIN } from '../../simulator/model/node/settings.ts';

/** The cost of the exchanges between hosts in a run. */
interface HostTraffic {
  /**
   * Number of bytes that the hosts sent to each other, excluding TCP overhead. A round that the hosts executed in
   * advance counts only once the run has used it.
   */
  readonly bytes: number;
  readonly retries: number;
  /** Histogram of how long exchanges took, in microseconds. */
  readonly latencies: Histogram;
}

/**
 * A run slot, which executes runs one after another on hosts in other processes. Concurrent runs use separate slots.
 * Each call to `reset` must pass a higher repetition number than the previous call, because hosts use that number to
 * tell which run an exchange belongs to.
 */
export interface RemoteRun extends Omit<Host, 'configure' | 'stop'> {
  /** The repetition number of the most recent run, or 0 before the first run. */
  readonly repetition: number;
  /** Returns the traffic of the current run up to the last call to `runRound`. */
  traffic(): HostTraffic;
}

export interface RunsSettings {
  readonly configuration: HostConfiguration;
  /** The nodes of each process. */
  readonly shares: readonly (readonly NodeRange[])[];
  readonly rounds: RoundTotals;
  /** Whether hosts may execute rounds before it is known that the run needs them. */
  readonly runsAhead: boolean;
  /**
   * Has all processes execute the requested rounds, and returns each process's response. Throws GossipError `failed` if
   * any process fails.
   */
  runRounds(
    request: { lane: number; repetition: number; firstRound: number; rounds: number },
    start: readonly number[],
  ): Promise<proto.PlayResponse[]>;
  nameOf(process: number): string;
}

interface RoundTotals {
  runs: number;
  rounds: number;
}

/**
 * Number of rounds that a run requests from the hosts in its first call. Each later call requests twice as many as the
 * call before. This rule applies only until some run has finished.
 */
const INITIAL_BATCH_ROUNDS = 4;
const MAX_BATCH_ROUNDS = 64;
/**
 * Controls how many rounds a run requests per call once earlier runs have finished. The first call requests the mean
 * number of rounds of those earlier runs. Each later call requests that mean multiplied by this constant.
 */
const EXTRA_BATCH_FRACTION = 1 / 8;

/**
 * Creates the run slot with the index `lane`. If `settings.runsAhead` is set, hosts execute several rounds per call, so
 * they may execute a few rounds after the run has ended. The extra rounds are worth it, because on a small graph a call
 * costs more than a round. Rounds after convergence do not affect any result.
 */
export function createRemoteRun(lane: number, settings: RunsSettings): RemoteRun {
  const { configuration, shares, rounds: past, runsAhead } = settings;
  const maxBatchRounds = runsAhead ? MAX_BATCH_ROUNDS : 1;
  const { aggregate, graph, behavior = PLAIN } = configuration;
  const order = createOrder(configuration);
  const faults = createFaults(configuration);
  const keepsBalance = hasBalance(configuration);
  const ending = createStoppingRules(configuration);
  let repetition = 0;
  let beginning: RunStart = { values: new Float64Array(0), final: 0, allowed: 0 };
  let values = beginning.values;
  let start: number[] = [];
  let participations: Uint32Array = new Uint32Array(0);
  let ofRound: RoundFaults | null = null;
  let damage: Damage = { isDown: () => false, sums: null };
  let rounds = new Map<number, JoinedRound & { readonly bytes: number }>();
  let next = INITIAL_BATCH_ROUNDS;
  let lastRound = 0;
  let traffic: HostTraffic = { bytes: 0, retries: 0, latencies: createHistogram() };

  async function fetch(firstRound: number): Promise<void> {
    const responses = await settings.runRounds(
      { lane, repetition, firstRound, rounds: next },
      // Send the start values along with the request for the first rounds, which saves a separate Reset call.
      firstRound === 1 ? start : [],
    );
    for (const [index, response] of responses.entries()) {
      if (isComplete(response, firstRound, next, countNodes(shares[index]), keepsBalance)) {
        continue;
      }
      throw new GossipError(
        'failed',
        `${formatRounds(firstRound, next)}: ${settings.nameOf(index)} did not return all rounds and nodes`,
      );
    }
    rounds = new Map();
    traffic = sum(traffic, responses);
    for (let index = 0; index < next; index++) {
      const parts = responses.map((response) => response.rounds[index]);
      const bytes = responses.reduce(
        (all, { traffic }) => all + Number(traffic?.roundBytes[index] ?? 0),
        0,
      );
      rounds.set(firstRound + index, { ...join(parts, shares, graph.nodeCount), bytes });
    }
    const more =
      past.runs === 0 ? 2 * next : Math.ceil((past.rounds / past.runs) * EXTRA_BATCH_FRACTION);
    next = Math.min(maxBatchRounds, more);
  }

  return {
    get repetition() {
      return repetition;
    },
    async reset(of) {
      if (lastRound > 0) {
        past.runs++;
        past.rounds += lastRound;
      }
      repetition = of;
      faults?.begin(repetition);
      ending?.begin();
      lastRound = 0;
      rounds = new Map();
      traffic = { bytes: 0, retries: 0, latencies: createHistogram() };
      const expected = past.runs === 0 ? INITIAL_BATCH_ROUNDS : Math.floor(past.rounds / past.runs);
      next = Math.min(maxBatchRounds, expected);
      beginning = computeRunStart(configuration, repetition);
      values = beginning.values;
      participations = new Uint32Array(values.length);
      start = Array.from(values);
      return computeProgress(aggregate, values, beginning);
    },
    async runRound(round) {
      if (!rounds.has(round)) await fetch(round);
      const { spreading, isStuck, ...left } = rounds.get(round)!;
      values = left.values;
      participations = left.participations;
      lastRound = round;
      ofRound = faults?.ofRound(round) ?? null;
      const byDefault = computeProgress(
        aggregate,
        values,
        beginning,
        canStop(behavior) ? spreading : null,
        excusedNodes(configuration, ofRound),
      );
      const progress =
        ending?.judge(byDefault, { values, beginning, faults: ofRound, isStuck }) ?? byDefault;
      damage = {
        isDown: (node) => ofRound?.isDown(node) ?? false,
        sums: keepsBalance ? { held: left.held, missing: left.missing } : null,
      };
      const epidemic = behavior.beta !== null && { active: spreading };
      return { ...pickCounts(left), arrivals: left.arrivals, ...progress, ...epidemic };
    },
    async timeOf(round, place) {
      order.reset(repetition);
      return order.timeOf(round, place);
    },
    async values() {
      return values;
    },
    async participations() {
      return participations;
    },
    async damage() {
      return damage;
    },
    faults: () => ofRound,
    traffic() {
      const ahead = [...rounds].filter(([round]) => round > lastRound);
      return {
        ...traffic,
        bytes: ahead.reduce((left, [, { bytes }]) => left - bytes, traffic.bytes),
      };
    },
  };
}

export function formatRounds(first: number, count: number): string {
  return count === 1 ? `round ${first}` : `rounds ${first} to ${first + count - 1}`;
}

function sum(before: HostTraffic, responses: readonly proto.PlayResponse[]): HostTraffic {
  const latencies = createHistogram();
  mergeHistogram(latencies, before.latencies);
  let { bytes, retries } = before;
  for (const { traffic } of responses) {
    bytes += Number(traffic?.sentBytes ?? 0);
    retries += Number(traffic?.retries ?? 0);
    mergeHistogram(latencies, traffic?.latencies ?? []);
  }
  return { bytes, retries, latencies };
}

/** The result of one round for all nodes, merged from the reports of their hosts. */
export interface JoinedRound extends PartialRoundActivity {
  readonly values: Float64Array;
  readonly participations: Uint32Array;
  /** See `ShardRound`. */
  readonly held: Float64Array;
  readonly missing: Float64Array;
}

/**
 * Splits the nodes into hosts of `nodesPerHost` nodes each, and distributes the hosts evenly and in order over the
 * processes. Returns the node ranges of each process.
 */
export function distributeNodes(
  nodeCount: number,
  nodesPerHost: number,
  processes: number,
): NodeRange[][] {
  const hosts: NodeRange[] = [];
  for (let first = 0; first < nodeCount; first += nodesPerHost) {
    hosts.push({ first, end: Math.min(first + nodesPerHost, nodeCount) });
  }
  return Array.from({ length: processes }, (_, index) =>
    hosts.slice(
      Math.floor((index * hosts.length) / processes),
      Math.floor(((index + 1) * hosts.length) / processes),
    ),
  );
}

function countNodes(ranges: readonly NodeRange[]): number {
  return ranges.reduce((sum, { first, end }) => sum + end - first, 0);
}

/** Checks that a response contains the requested rounds, with all nodes of the host in each. */
function isComplete(
  { rounds }: proto.PlayResponse,
  first: number,
  count: number,
  nodes: number,
  keepsBalance: boolean,
): boolean {
  return (
    rounds.length === count &&
    rounds.every(
      ({ round, values, participations, held, missing }, index) =>
        round === first + index &&
        [values, participations].every(({ length }) => length === nodes) &&
        [held, missing].every(({ length }) => length === (keepsBalance ? nodes : 0)),
    )
  );
}

/** Merges the partial rounds reported by all processes into one round for all nodes. */
function join(
  parts: readonly proto.PlayedRound[],
  shares: readonly (readonly NodeRange[])[],
  nodeCount: number,
): JoinedRound {
  const values = new Float64Array(nodeCount);
  const participations = new Uint32Array(nodeCount);
  for (const [index, part] of parts.entries()) {
    // The node ranges of a process are adjacent, so its values can be copied as one block.
    const first = shares[index][0]?.first ?? 0;
    values.set(part.values, first);
    participations.set(part.participations, first);
  }
  const joined = (name: 'held' | 'missing') =>
    Float64Array.from(parts.flatMap((part) => part[name]));
  const held = joined('held');
  const missing = joined('missing');
  const sum = mergeRoundActivity(
    parts.map((part) => ({ ...ZERO_COUNTS, ...part.counts, ...part })),
  );
  return { ...sum, values, participations, held, missing };
}
