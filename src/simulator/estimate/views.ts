/**
 * Estimates the needs of runs of a membership protocol, and checks whether they fit. The cost of full views is
 * quadratic in the number of nodes.
 */
import { joinMessages, type Message, msg, setting } from '../../base/errors/index.ts';
import type { MemoryLimits } from '../../base/runtime/memory.ts';
import { parseAmount } from '../../base/schema/units.ts';
import { formatCount } from '../../base/text/index.ts';
import { isAmnesia, type ListedFault, listFaults } from '../model/faults/fault-list.ts';
import { countAffected, timeRollout } from '../model/faults/rollout.ts';
import type { ProtocolCost } from '../model/protocols/cost.ts';
import {
  findBuiltIn,
  MEMBERSHIP_PROTOCOLS,
  TYPICAL_PROTOCOLS,
} from '../model/protocols/protocols.ts';
import { isMembership, type MembershipDeclaration } from '../model/protocols/timed-protocol.ts';
import type { SimulationSpec } from '../model/settings.ts';
import { MAX_FULL_VIEW_NODES, MAX_PENDING_WEIGHT } from '../model/time/settings.ts';
import type { SimulationPlan } from '../plan/plan.ts';
import { DIGESTS, EVENT, VIEWS, WORKER } from './costs.ts';
import { bytesText, countText } from './format.ts';
import { estimateHeap, type HeapEstimate } from './heap.ts';
import { declaredCost, defaultCost } from './protocol-cost.ts';

/** The properties, other than the number of nodes, that determine the needs of a membership protocol. */
export interface ViewSizes extends Pick<SimulationSpec, 'faults' | 'streams'> {
  readonly protocol: string;
  readonly membership: MembershipDeclaration;
  /**
   * The cost that the protocol declares. If it declares no `heap` cost, the size of the member lists is the only memory
   * use that is known for certain.
   */
  readonly cost: ProtocolCost;
}

/**
 * Returns the `ViewSizes` of the membership protocol that a spec names, without loading custom code. Returns undefined
 * unless the spec uses a built-in membership protocol.
 */
export function namedViews(spec: SimulationSpec): ViewSizes | undefined {
  const { protocol: name = '' } = spec;
  if (!MEMBERSHIP_PROTOCOLS.includes(name.split('+').at(-1)!)) return undefined;
  const protocol = findBuiltIn(name);
  return protocol && describeViews(spec, protocol, defaultCost(protocol, spec.preset));
}

/** Returns the `ViewSizes` of a plan's membership protocol, or undefined if the plan has no membership protocol. */
export function computeViewSizes(plan: SimulationPlan): ViewSizes | undefined {
  let cost = declaredCost(plan);
  // In a sweep, the execution with the tightest limit decides whether the plan fits.
  for (const execution of cost.digests ? plan.executions.keys() : []) {
    const other = declaredCost(plan, execution);
    if (maxMembersOf(other) < maxMembersOf(cost)) cost = other;
  }
  return describeViews(plan.spec, plan.protocol.protocol, cost);
}

const maxMembersOf = ({ digests }: ProtocolCost): number => digests?.maxMembers ?? Infinity;

function describeViews(
  { protocol: name, faults, streams, items }: SimulationSpec,
  protocol: unknown,
  cost: ProtocolCost,
): ViewSizes | undefined {
  if (!isMembership(protocol)) return undefined;
  // A stateless broadcast protocol needs no memory if there are no items.
  const isIdle = items === 0 && cost.keepsObjects === false;
  return {
    protocol: name!,
    faults,
    streams,
    membership: protocol.membership,
    cost: isIdle ? { ...cost, onFullViews: undefined } : cost,
  };
}

const seconds = (time: number | string) =>
  (parseAmount(String(time), 'duration') ?? Infinity) / 1e6;

/** Estimates how many members change status because of faults during `within` seconds. */
function changedMembers({ faults }: ViewSizes, nodes: number, within: number): number {
  const changes = listFaults(faults).map((listed) => countChanges(listed, nodes, within));
  return Math.min(
    nodes,
    changes.reduce((sum, count) => sum + count, 0),
  );
}

function countChanges({ kind, fault }: ListedFault, nodes: number, within: number): number {
  if (kind === 'loss' || kind === 'slow') return 0;
  const chosen = countAffected(fault, nodes);
  switch (kind) {
    case 'crash':
      return chosen * Math.min(1, (fault.rate ?? 1) * within);
    case 'churn':
      return chosen * Math.min(1, within / seconds(fault.session.mean));
    case 'partition': {
      // The nodes on each side suspect all members of the other side. After the partition heals, those members must
      // also refute the suspicions. That makes two status changes in each of two directions.
      const side = chosen / (fault.community === undefined ? 1 : 2);
      return 4 * side * Math.max(0, 1 - side / nodes);
    }
    case 'pause':
      // Other nodes rarely notice short, repeated pauses.
      return fault.length === undefined ? chosen : 0;
    case 'join':
      // A joining node causes only one update, and no suspicions.
      return chosen / 2;
    case 'rollingRestart': {
      const { batch, interval, stagger } = timeRollout(fault, nodes);
      return Math.min(chosen, batch * Math.ceil((within * 1e6) / (interval + stagger / 2)));
    }
    default:
      return chosen;
  }
}

/**
 * Estimates how many membership updates the running nodes receive in total during `within` seconds. Each running node
 * is assumed to receive one update for each member whose status changes.
 */
function estimateUpdateCount(sizes: ViewSizes, nodes: number, within: number): number {
  const { crash } = sizes.faults ?? {};
  const gone =
    (crash?.recover ?? crash?.until) === undefined
      ? changedMembers({ ...sizes, faults: { crash } }, nodes, within)
      : 0;
  // A node that crashes at a random time still receives updates until it crashes. On average, it therefore counts as
  // half a running node.
  return (nodes - (crash?.rate ? gone / 2 : gone)) * changedMembers(sizes, nodes, within);
}

/**
 * Estimates how many members become suspect because of message loss during `within` seconds, assuming one probe per
 * second. A member becomes suspect if the direct probe and all three indirect probes fail.
 *
 * A fallback probe over TCP only prevents a suspicion if its reply comes quickly. The estimate therefore ignores the
 * fallback probe unless `streams` is `reliable`.
 */
function suspectedMembers({ faults, streams }: ViewSizes, nodes: number, within: number): number {
  const bursts = listFaults(faults).map(({ kind, fault }) =>
    kind === 'loss' ? fault.probability : 0,
  );
  const kept = streams === 'reliable' ? 1 : 1 - Math.max(faults?.loss ?? 0, ...bursts);
  return nodes * Math.min(1, within * (1 - kept ** 2) * (1 - kept ** 4) ** 3);
}

/**
 * Estimates the memory of one run. `lists` is the bytes in typed arrays (the member lists), and `objects` is the bytes
 * in objects. `waiting` is how much the run's pending events count toward `MAX_PENDING_WEIGHT`.
 */
function estimateRun(sizes: ViewSizes, nodes: number) {
  const { views, bytesPerMember = VIEWS.member } = sizes.membership;
  const { onFullViews: upper, keepsObjects, calmBytesPerMember = bytesPerMember } = sizes.cost;
  if (views === 'partial') {
    const isPlain = upper === undefined || keepsObjects === false;
    return {
      lists: 0,
      objects: nodes * (isPlain ? VIEWS.partial : VIEWS.partialBelow),
      waiting: 0,
      newsBytes: 0,
    };
  }
  const pairs = nodes * nodes;
  const isRestless = ({ kind }: ListedFault) => ['loss', 'slow', 'pause', 'churn'].includes(kind);
  const isCalm = !sizes.faults?.loss && !listFaults(sizes.faults).some(isRestless);
  const gossip = sizes.cost.digests ? estimateDigests(sizes, nodes) : estimateNews(sizes, nodes);
  return {
    // The + 1 is for the simulator itself, which stores one more byte per pair of nodes.
    lists: pairs * (Math.max(calmBytesPerMember, isCalm ? 0 : bytesPerMember) + 1),
    objects: nodes * VIEWS.full + gossip.bytes + pairs * (upper?.bytes ?? 0),
    waiting: gossip.waiting + pairs * (upper?.waiting ?? 0),
    newsBytes: gossip.newsBytes,
  };
}

function estimateNews(sizes: ViewSizes, nodes: number) {
  const news = estimateUpdateCount(sizes, nodes, VIEWS.newsSeconds);
  const suspicions = nodes * suspectedMembers(sizes, nodes, VIEWS.newsSeconds);
  const all = Math.min(nodes * nodes, news + suspicions);
  const newsBytes = all * VIEWS.news;
  const garbage = Math.min(all * VIEWS.garbage, VIEWS.maxGarbage);
  return { bytes: newsBytes + garbage, waiting: news * VIEWS.newsWaiting, newsBytes };
}

/** Faults add little to the memory of digests. */
function estimateDigests({ cost }: ViewSizes, nodes: number) {
  const streams = maxMembersOf(cost) < Infinity ? 0 : nodes * Math.min(nodes, DIGESTS.maxStreams);
  const garbage = Math.min(nodes * nodes * DIGESTS.garbage, DIGESTS.maxGarbage);
  return {
    bytes: streams * DIGESTS.stream + (streams > 0 ? 2 : 1) * garbage,
    waiting: 0,
    newsBytes: 0,
  };
}

/**
 * Estimates the heap of a plan's largest run, including the updates about failed and suspected members. See
 * `estimateHeap`.
 */
export function estimateRunHeap(plan: SimulationPlan): HeapEstimate | undefined {
  const sizes = computeViewSizes(plan);
  const newsBytes = sizes
    ? plan.graphs.map(({ source }) => estimateRun(sizes, source.graph.nodeCount).newsBytes)
    : [];
  return estimateHeap(plan, Math.max(0, ...newsBytes));
}

/** Returns the memory of a process that simulates a membership protocol with this number of threads, in bytes. */
export function viewBytes(sizes: ViewSizes, nodes: number, threads = 1): number {
  const { lists, objects } = estimateRun(sizes, nodes);
  return WORKER.process + (threads - 1) * WORKER.thread + threads * (lists + objects);
}

/**
 * Additional threads are only used as long as the process stays within this fraction of the available memory. The
 * remaining memory is left for other programs.
 */
const MAX_MEMORY_FRACTION = 0.75;

/** Returns how many threads, from 1 to `jobs`, can execute runs concurrently within `memory` bytes. */
export function threadsFor(
  bytesWith: (threads: number) => number,
  jobs: number,
  memory: number,
): number {
  let threads = jobs;
  while (threads > 1 && bytesWith(threads) > MAX_MEMORY_FRACTION * memory) threads--;
  return threads;
}

/** Explains why fewer threads are used than were requested. */
export function fewerThreadsText(threads: number, jobs: number): string {
  return `there is only enough memory for ${formatCount(threads, 'thread')} instead of ${jobs}`;
}

/** Estimates the work of a run that lasts `duration` seconds after a warm-up of `warmUp` seconds. */
export function guessViewEvents(
  sizes: ViewSizes,
  nodes: number,
  { warmUp, duration, items }: Record<'warmUp' | 'duration' | 'items', number>,
) {
  const { probeInterval = 1000, onFullViews, digests } = sizes.cost;
  if (digests) {
    const rounds = (nodes * (warmUp + duration) * 1000) / probeInterval;
    const exchanges = rounds * Math.min(nodes, digests.exchanges);
    const copies = onFullViews ? items * nodes * nodes : 0;
    const events = Math.ceil(rounds + exchanges * DIGESTS.events + copies);
    const restarts = listFaults(digests.maxMembers ? sizes.faults : undefined)
      .filter(isAmnesia)
      .reduce((sum, listed) => sum + countChanges(listed, nodes, duration), 0);
    const ofRestarts = (restarts * DIGESTS.restartSeconds * duration) / (warmUp + duration);
    const secondsEach = EVENT + (exchanges * (nodes * DIGESTS.memberSeconds + ofRestarts)) / events;
    return { events, inFlight: nodes, secondsEach };
  }
  const { quiet, item, change } = VIEWS.events[sizes.membership.views];
  const isFull = sizes.membership.views === 'full';
  const changed = isFull ? changedMembers(sizes, nodes, duration) : 0;
  const perNode =
    (quiet * (warmUp + duration) * 1000) / probeInterval +
    items * (isFull && onFullViews ? nodes : item) +
    // One datagram carries many updates, so the number of events grows sublinearly.
    change * Math.sqrt(changed);
  const events = Math.ceil(nodes * perNode);
  const more = isFull
    ? nodes * nodes * VIEWS.startSeconds +
      estimateUpdateCount(sizes, nodes, duration) * VIEWS.newsTime
    : 0;
  return { events, inFlight: nodes, secondsEach: EVENT + more / events };
}

/** Describes the limit that a run on this many nodes exceeds. Returns null if the run fits. */
function findExceededLimit(
  sizes: ViewSizes,
  nodes: number,
  room: Partial<MemoryLimits>,
): string | null {
  const { memory = Infinity, heap = Infinity } = room;
  if (nodes > maxMembersOf(sizes.cost)) {
    return `has digests that fit into no datagram, which holds ${formatCount(maxMembersOf(sizes.cost), 'member')} at most`;
  }
  if (sizes.membership.views === 'full' && nodes > MAX_FULL_VIEW_NODES) {
    return `exceeds the limit of ${countText(MAX_FULL_VIEW_NODES)} nodes for full member lists`;
  }
  const { lists, objects, waiting } = estimateRun(sizes, nodes);
  const isMeasured = sizes.cost.heap !== undefined;
  const bytes = isMeasured ? viewBytes(sizes, nodes) : WORKER.process + lists;
  if (bytes > memory) {
    return `needs about ${bytesText(bytes)} of memory, but the limit is ${bytesText(memory)}`;
  }
  if (!isMeasured) return null;
  if (waiting > MAX_PENDING_WEIGHT)
    return 'is expected to exceed the limit on pending messages and timers';
  const live = objects * VIEWS.liveShare;
  if (live <= heap) return null;
  return `needs about ${bytesText(live)} for JavaScript objects, but the heap limit (set in MB with NODE_OPTIONS=--max-old-space-size=…) is ${bytesText(heap)}`;
}

/**
 * Returns an error message if a run cannot fit, and null otherwise. The message gives the reason and the number of
 * nodes that would fit, as a sentence without a final period.
 */
export function findViewsProblem(
  sizes: ViewSizes,
  nodes: number,
  room: Partial<MemoryLimits>,
): Message | null {
  const excess = findExceededLimit(sizes, nodes, room);
  if (excess === null) return null;
  let maxNodes = nodes;
  // Find the largest number of nodes that fits, trying only round numbers with two significant digits (such as 9900,
  // 9800, …).
  while (maxNodes >= 2 && findExceededLimit(sizes, maxNodes, room) !== null) {
    const step = 10 ** Math.max(0, String(maxNodes - 1).length - 2);
    maxNodes = Math.floor((maxNodes - 1) / step) * step;
  }
  const isFull = sizes.membership.views === 'full';
  const fixes = [
    maxNodes < 2
      ? 'more memory'
      : msg`at most ${countText(maxNodes)} nodes (${setting({ nodes: maxNodes })})`,
    ...(findExceededLimit({ ...sizes, faults: {} }, nodes, room) === null
      ? ['faults that affect fewer nodes']
      : []),
    ...(isFull
      ? [
          `the protocol ${TYPICAL_PROTOCOLS.partialViews}, in which each node knows only a few other nodes`,
        ]
      : []),
  ];
  return msg`a run of ${sizes.protocol} on ${countText(nodes)} nodes ${excess}: use ${joinMessages(fixes, ', or ')}`;
}
