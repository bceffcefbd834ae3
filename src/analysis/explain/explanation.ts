/**
 * Explains a violation with a few events of its run. Gossip cannot know what a message means, so it keeps the faults, what
 * happened to the item or the belief, and one example of each kind of message on each link between two such events.
 */
import { GossipError } from '../../base/errors/index.ts';
import type { CheckedRun } from '../../simulator/checks/check-run.ts';
import type { Violation } from '../../simulator/checks/properties.ts';
import type {
  FaultEvent,
  NodeEvent,
  TraceEvent,
} from '../../simulator/engine/events/tracing/trace.ts';
import type { HostConfiguration } from '../../simulator/model/index.ts';
import { withRunGraph } from '../../simulator/model/time/run-graph.ts';
import { executeTimedRun } from '../../simulator/run/executors/execute-run.ts';
import { HANDLER_LIMIT_MS } from '../../simulator/run/executors/watchdog.ts';
import {
  type Collected,
  createCollector,
  isBreakdown,
  isInvolved,
  type Repeated,
} from './collector.ts';
import { sortByRelevance } from './relevance.ts';

/** The events that matter for a violation. Times are in milliseconds since the end of the warm-up. */
export interface Explanation
  extends Pick<Collected, 'publication' | 'lastSent' | 'lastSentToNode'> {
  readonly violation: Violation;
  /** The nodes that the events are about, in ascending order. */
  readonly nodes: readonly number[];
  nameOf(node: number): string;
  readonly faults: readonly FaultEvent[];
  readonly events: readonly NodeEvent[];
  readonly messages: readonly Repeated[];
  /** How many messages of the run are not among `messages`. */
  readonly omitted: number;
  /** Whether the times of deliveries are estimates, because a program was not read after every event. */
  readonly isEstimated: boolean;
  /** When the run ended or failed. */
  readonly runEnd: number;
  /** The same, or else when the node stopped answering. No later event is shown. */
  readonly end: number;
}

const MAX = { nodes: 6, neighbors: 2, faults: 8, events: 14, messages: 20 } as const;

/**
 * Simulates a run again, and explains each of these violations.
 *
 * @throws the signal's reason if it aborts
 */
export async function explain(
  given: Omit<CheckedRun, 'property' | 'scenario'>,
  violations: readonly Violation[],
  signal?: AbortSignal,
): Promise<Explanation[]> {
  const run = { ...given, host: withRunGraph(given.host, given.repetition) };
  const collectors = violations.map((violation) =>
    createCollector(violation, run.host.graph.nodeCount <= MAX.nodes),
  );
  const onEvent = (event: TraceEvent) => {
    for (const { add } of collectors) add(event);
  };
  await executeTimedRun(run.host, run.repetition, {
    signal,
    onEvent,
    handlerLimit: HANDLER_LIMIT_MS,
  }).catch((error) => {
    if (!(error instanceof GossipError) || violations[0].kind !== 'error') throw error;
  });
  return violations.map((violation, at) => chooseEvents(run, violation, collectors[at].trace));
}

function chooseEvents(
  { host, nameOf }: Omit<CheckedRun, 'property' | 'scenario'>,
  violation: Violation,
  trace: Collected,
): Explanation {
  const { publication, latest, lastSent, lastSentToNode } = trace;
  const { duration, readInterval = 0 } = host.time!;
  const runEnd = violation.kind === 'error' ? (latest ?? 0) : duration / 1000;
  const end = violation.time ?? runEnd;
  const nodes = chooseNodes(violation, trace, host, end);
  const isShown = (node: number) => nodes.includes(node);
  const events = keepEnds(
    trace.events.filter(({ node }) => isShown(node)),
    MAX.events,
  );
  const faults = keepEnds(
    trace.faults.filter(
      ({ kind, nodes, from }) =>
        from <= end && (kind === 'loss' || kind === 'partition' || nodes.some(isShown)),
    ),
    MAX.faults,
  );
  const between = [...trace.messages.values()].filter(
    ({ from, to }) => isShown(from) && isShown(to),
  );
  // The warm-up is of interest only if the run fails in it, or if these nodes send nothing later.
  const afterWarmUp = between.filter(({ sent, arrives }) => (arrives ?? sent) >= 0);
  const candidates = end > 0 && afterWarmUp.length > 0 ? afterWarmUp : between;
  const sorted = sortByRelevance(candidates, { violation, publication, events, faults, end });
  const best = new Set(sorted.slice(0, MAX.messages));
  const messages = candidates.filter((message) => best.has(message));
  const shown = messages.reduce((sum, { count }) => sum + count, 0);
  return {
    violation,
    nodes,
    nameOf,
    faults,
    events,
    messages,
    omitted: trace.total - shown,
    publication,
    lastSent,
    lastSentToNode,
    isEstimated: readInterval > 0,
    runEnd,
    end,
  };
}

/** Returns all nodes of a small run. Otherwise prefers those of the violation, the source, and those that talk to them. */
function chooseNodes(
  violation: Violation,
  { publication, messages }: Collected,
  { graph: { nodeCount, offsets, neighbors } }: HostConfiguration,
  end: number,
): number[] {
  if (nodeCount <= MAX.nodes) return [...Array(nodeCount).keys()];
  const { node, peer } = violation;
  const context = { violation, publication, end, faults: [], events: [] };
  const sorted = sortByRelevance([...messages.values()], context);
  const listEnds = ({ from, to }: Repeated) => [from, to];
  const since = isBreakdown(violation) ? -Infinity : (publication?.time ?? 0);
  const talks = sorted.filter(
    (message) => isInvolved(violation, message) && message.lastSent >= since,
  );
  const preferred = [node, peer, publication?.node, ...talks.flatMap(listEnds)];
  // If nobody talks to the node, show some neighbors that could have, and where the messages went instead.
  const silent = node === undefined ? [] : neighbors.subarray(offsets[node], offsets[node + 1]);
  const others =
    talks.length > 0 ? [] : [...silent.slice(0, MAX.neighbors), ...sorted.flatMap(listEnds)];
  const nodes = [...new Set([...preferred, ...others])].filter((other) => other !== undefined);
  return nodes.slice(0, MAX.nodes).sort((a, b) => a - b);
}

/** Keeps the first and the last entries of a list that is too long. */
function keepEnds<Entry>(entries: readonly Entry[], most: number): Entry[] {
  return entries.toSpliced(most / 2, Math.max(0, entries.length - most));
}
