/**
 * Checks whether a timed run fits in the JavaScript heap. The check happens in advance because V8 aborts the process
 * when the heap is full.
 */
import { joinMessages, type Message, msg, setting } from '../../base/errors/index.ts';
import { HEAP_VARIABLE, type MemoryLimits, oldSpaceLimit } from '../../base/runtime/memory.ts';
import type { Setup } from '../model/setup.ts';
import { CONGESTION_CONTROLS, maxQuietSegments, SEGMENT_BYTES } from '../model/time/congestion.ts';
import { hasWindow } from '../model/time/settings.ts';
import { countSelected } from '../plan/model/fault-selection.ts';
import { type PlannedGraph, plannedSetup, type SimulationPlan } from '../plan/plan.ts';
import { HEAP } from './costs.ts';
import { bytesText, countText } from './format.ts';
import { declaredCost } from './protocol-cost.ts';

const MIB = 2 ** 20;

/** The peak heap that a run retains, excluding the program itself. */
export interface HeapEstimate {
  readonly protocol: string;
  readonly nodes: number;
  /** Whether the number of nodes was set with --nodes, rather than taken from a graph. */
  readonly hasNodesFlag: boolean;
  /** A lower bound, in bytes. Only this bound can cause a run to be rejected. */
  readonly min: number;
  /** An upper estimate, in bytes. Error messages use it to suggest a heap limit or a number of nodes. */
  readonly max: number;
}

/**
 * Estimates the heap of a plan's largest run. Returns undefined for a simulation in rounds, and for a protocol that
 * does not declare its heap usage.
 *
 * @param updateBytes extra bytes to add to the upper estimate. With full member lists, they cover the membership
 * updates that faults cause.
 */
export function estimateHeap(plan: SimulationPlan, updateBytes: number): HeapEstimate | undefined {
  if (plan.timedKind === undefined) return undefined;
  const { isBroadcast } = plan.timedKind;
  if (isBroadcast ? !declaredCost(plan).heap : plan.protocol.sha256 !== null) return undefined;
  let nodes = 0;
  let min = 0;
  let max = 0;
  for (const graph of plan.graphs) {
    const { nodeCount } = graph.source.graph;
    nodes = Math.max(nodes, nodeCount);
    for (const execution of plan.executions.keys()) {
      const perNode = estimateNode(plan, graph, execution);
      min = Math.max(min, nodeCount * perNode.min);
      max = Math.max(max, nodeCount * perNode.max + updateBytes);
    }
  }
  return {
    protocol: plan.protocol.name,
    nodes,
    hasNodesFlag: plan.spec.nodes !== undefined,
    min,
    max,
  };
}

function estimateNode(plan: SimulationPlan, planned: PlannedGraph, execution: number) {
  const setup = plannedSetup(plan, planned, execution);
  const { graph, time } = setup;
  const { workload, duration, network, itemBytes } = time!;
  if (workload.kind === 'exchanges') return HEAP.exchanges;
  const { nodes, faults, upload } = plan.spec;
  const degree = {
    full: graph.nodeCount - 1,
    partial: HEAP.activeView,
    none: (2 * graph.edgeCount) / graph.nodeCount,
  }[plan.timedKind!.views ?? 'none'];
  // Peers are stored in a Set, whose capacity is a power of two. Rounding up the mean degree is only valid with
  // --nodes, which gives all nodes the same degree.
  const capacity = nodes === undefined ? degree : 2 ** Math.ceil(Math.log2(degree));
  const countItems = (microseconds: number) =>
    Math.min(
      workload.items,
      Math.ceil(Math.min(microseconds, duration) / Math.max(1, workload.interval)),
    );
  const { heap, cacheTime = 0, maxCopies = Infinity, onFullViews } = declaredCost(plan, execution);
  const cached = countItems(cacheTime * 1000);
  // Some protocols flood the first item and announce later items. The later items then need twice as much memory per
  // link as the first item.
  const waves = Math.min(2, countItems(duration));
  const overlapping = Math.max(0, countItems(HEAP.spreadMicroseconds) - 1);

  const { node = 0, peer = 0, busy = 0, item = 0, link = 0, overlap = 0 } = heap ?? {};
  const state = node + peer * capacity;
  const traffic = busy + item * cached + link * waves * Math.max(0, degree - 2);
  let burst = overlap * overlapping * degree;
  if (hasWindow(network.streams) && itemBytes > SEGMENT_BYTES) {
    const links = Math.min(degree, maxCopies);
    burst += links * (HEAP.window.connection + HEAP.window.write * (1 + overlapping));
  } else if (hasWindow(network.streams) && (plan.timedKind!.views !== 'full' || onFullViews)) {
    const { connection, write, roundTripMicroseconds } = HEAP.window;
    const writes = upload === undefined ? countItems(roundTripMicroseconds) : 1 + overlapping;
    const isBusy =
      upload !== undefined || writes > maxQuietSegments(CONGESTION_CONTROLS[network.streams]);
    const share = isBusy ? 1 : estimateFaultyShare(setup, workload.items);
    burst += share * degree * (connection + write * writes);
  }
  // The memory for traffic only counts toward the lower bound if nothing slows the items down or blocks them.
  // Otherwise, only a few nodes may be handling an item at any one time.
  const spreadsFreely =
    nodes !== undefined &&
    faults === undefined &&
    upload === undefined &&
    duration >= HEAP.spreadMicroseconds;
  return {
    min: state + (spreadsFreely ? traffic : 0),
    max: HEAP.margin * (state + traffic) + burst,
  };
}

/** Estimates the share of links that lose a segment. Without a loss, a link of small messages needs no connection. */
function estimateFaultyShare({ graph, faults }: Setup, items: number): number {
  const { outages = [], partitions = [], bursts = [] } = faults ?? {};
  const loss = Math.max(faults?.loss ?? 0, ...bursts.map(({ probability }) => probability));
  const affected = [...outages, ...partitions].reduce(
    (sum, { nodes }) => sum + countSelected(nodes),
    0,
  );
  return Math.min(1, loss * items + (2 * affected) / graph.nodeCount);
}

/** Returns the heap limit that is expected to be enough for a run, in bytes. */
function sufficientLimit({ max }: HeapEstimate): number {
  return (HEAP.program.max + max) / HEAP.usable;
}

/** Returns whether a run might exceed the heap `limit` (in bytes), based on its upper estimate. */
export function mayExceedHeap(
  estimate: HeapEstimate | undefined,
  limit = oldSpaceLimit(),
): boolean {
  return estimate !== undefined && sufficientLimit(estimate) > limit;
}

/**
 * Returns an error message if a run cannot fit in the heap, or null if it may fit. The message gives the reason and
 * possible fixes, as a sentence without a final period.
 */
export function findHeapProblem(
  estimate: HeapEstimate | undefined,
  room: Partial<MemoryLimits>,
): Message | null {
  if (estimate === undefined) return null;
  const needed = HEAP.program.min + estimate.min;
  return needed > (room.oldSpace ?? Infinity)
    ? describeShortage(estimate, `needs at least ${bytesText(needed)}`, room)
    : null;
}

/**
 * Returns a warning if a run may run out of heap, but is not certain to. Returns null if the run is expected to fit, or
 * if `findHeapProblem` already rejects it.
 */
export function findHeapWarning(
  estimate: HeapEstimate | undefined,
  room: Partial<MemoryLimits>,
): Message | null {
  if (!mayExceedHeap(estimate, room.oldSpace ?? Infinity) || findHeapProblem(estimate, room))
    return null;
  return describeShortage(
    estimate!,
    `may need up to ${bytesText(sufficientLimit(estimate!))}`,
    room,
  );
}

function describeShortage(
  estimate: HeapEstimate,
  need: string,
  { oldSpace = Infinity, memory = Infinity }: Partial<MemoryLimits>,
): Message {
  const { protocol, nodes, hasNodesFlag, max } = estimate;
  const enough = sufficientLimit(estimate);
  const raise = `set ${HEAP_VARIABLE}=--max-old-space-size=${Math.ceil(enough / MIB)}`;
  const fixes: Message[] = [enough > memory ? `${raise} on a machine with more memory` : raise];
  const fitting = Math.floor((nodes * (HEAP.usable * oldSpace - HEAP.program.max)) / max);
  if (fitting >= 2) {
    const rounded = fitting - (fitting % 10 ** Math.max(0, String(fitting).length - 2));
    fixes.push(
      hasNodesFlag
        ? msg`use ${setting({ nodes: rounded })}`
        : `use a graph of ${countText(rounded)} nodes`,
    );
  }
  return msg`a run of ${protocol} on ${countText(nodes)} nodes ${need} of JavaScript heap, but the limit is ${bytesText(oldSpace)}: ${joinMessages(fixes, ', or ')}`;
}
