import { fieldError, msg, setting } from '../../../base/errors/index.ts';
import { deriveKey, gamma, log } from '../../../base/random/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import {
  changeFaults,
  checkFault,
  type FaultOf,
  faultKey,
  hasNewAddress,
  type ListedFault,
  listFaults,
  sortEntries,
} from '../../model/faults/fault-list.ts';
import type { FaultSpec, LengthsSpec, SelectionSpec } from '../../model/faults/fault-spec.ts';
import { timeRollout } from '../../model/faults/rollout.ts';
import type {
  Duration,
  FaultSettings,
  LateJoin,
  NodeFault,
  Outage,
  Partition,
  Selection,
  SlowNodes,
} from '../../model/faults/settings.ts';
import { DEFAULT_GRACE } from '../../model/faults/settings.ts';
import { namedNode } from '../../networks/named-nodes.ts';
import { type Selectable, selectNodes } from '../../networks/selection.ts';
import { countSelected, joinFields, listGivenFields, resolveSelection } from './fault-selection.ts';
import { parseTime, type Time } from './fault-times.ts';

const fixed = (rounds: number): Duration => ({ kind: 'fixed', rounds });
const FOREVER = fixed(Infinity);
const MIN_PARETO_SHAPE = 1.1;
/**
 * The microseconds for which a node runs after a leave with a grace period of 0. Its handler thus runs, and the leave
 * does not count as a crash. They are taken from its downtime.
 */
const MIN_GRACE = 1;

/**
 * Converts a point in time to the time elapsed since the start of the run. Rounds are numbered from 1, so round 1 gives
 * 0.
 */
const elapsedAt = (time: Time) => (typeof time === 'number' ? time - 1 : parseTime(time));

/**
 * Returns the fault settings for the simulations on a graph, or null if there are no faults.
 *
 * @param communities the planted community of each node; null if planted communities are not used
 * @param isTimed whether the simulation is timed, so that all times in `spec` are durations
 * @throws GossipError `input` if the fields cannot be combined or do not match the graph
 */
export function resolveFaults(
  source: Selectable,
  spec: FaultSpec | undefined,
  communities: Uint32Array | null,
  isTimed = false,
): FaultSettings | null {
  if (isWithoutEffect(spec)) return null;
  const singles = listFaults(spec).filter(({ isScheduled }) => !isScheduled);
  const entries = sortEntries(spec);
  rejectConflicts(singles, entries);
  const parts = [...singles, ...entries].map((listed) =>
    checkFault(listed, () => resolveFault(source, listed, communities, isTimed)),
  );
  const collect = <List extends keyof Parts>(list: List) =>
    parts.flatMap((part) => part[list] ?? []) as NonNullable<Parts[List]>[];
  const slow = collect('slow');
  const join = collect('join');
  const bursts = collect('bursts');
  return {
    loss: spec!.loss ?? 0,
    outages: collect('outages'),
    partitions: collect('partitions'),
    ...(slow.length > 0 && { slow }),
    ...(join.length > 0 && { join }),
    ...(bursts.length > 0 && { bursts }),
  };
}

/** One fault, under the name of its list in `FaultSettings`. */
type Parts = {
  readonly [List in Exclude<keyof FaultSettings, 'loss'>]?: NonNullable<
    FaultSettings[List]
  >[number];
};

function resolveFault(
  source: Selectable,
  listed: ListedFault,
  communities: Uint32Array | null,
  isTimed: boolean,
): Parts {
  const { kind, fault, path } = listed;
  const key = resolveDrawKey(listed);
  const address = hasNewAddress(listed) && { hasNewAddress: true as const };
  switch (kind) {
    case 'loss':
      return { bursts: { probability: fault.probability, ...resolveSpan(fault, path) } };
    case 'crash':
      return { outages: { ...resolveCrash(source, fault, path, isTimed), ...key } };
    case 'churn':
      return { outages: { ...resolveChurn(source, fault, path), ...key } };
    case 'pause':
      return { outages: { ...resolvePause(source, fault, path), ...key } };
    case 'restart':
      return { outages: { ...createSingleOutage(source, fault, path, true), ...key, ...address } };
    case 'leave':
      return { outages: { ...resolveLeave(source, fault, path), ...key, ...address } };
    case 'rollingRestart':
      return { outages: { ...resolveRollingRestart(source, fault, path), ...key, ...address } };
    case 'partition':
      return { partitions: { ...resolvePartition(source, fault, path, communities), ...key } };
    case 'slow':
      return { slow: { ...resolveSlow(source, fault, path), ...key } };
    case 'join':
      return { join: { ...resolveJoin(source, fault, path), ...key } };
  }
}

/**
 * Keys the draws of an entry of a schedule by its content. A single leave or rolling restart is keyed by its kind, so
 * that all rows of a sweep over its times affect the same nodes. Other single faults are keyed by their position.
 */
function resolveDrawKey(listed: ListedFault): Pick<NodeFault, 'drawKey'> {
  const { kind, isScheduled } = listed;
  if (!isScheduled && kind !== 'leave' && kind !== 'rollingRestart') return {};
  const text = isScheduled ? faultKey(listed) : kind;
  const { k0, k1 } = deriveKey(Array.from(text, (character) => character.codePointAt(0)!));
  return { drawKey: [k0 >>> 0, k1 >>> 0] };
}

/** Rejects what is wrong only in combination with another fault. `entries` must be sorted. */
function rejectConflicts(singles: readonly ListedFault[], entries: readonly ListedFault[]): void {
  const reject = (listed: ListedFault, problem: string) =>
    checkFault(listed, () => {
      throw fieldError(listed.path, problem);
    });
  const repeated = entries.find(
    (entry, at) => at > 0 && faultKey(entry) === faultKey(entries[at - 1]),
  );
  if (repeated !== undefined)
    reject(
      repeated,
      'the schedule has this fault twice, and both would affect the same nodes: remove one',
    );
  const [first, ...others] = [...singles, ...entries]
    .filter((listed) => listed.kind === 'join')
    .filter(({ fault }) => fault.contact !== undefined);
  const other = others.find(({ fault }) => fault.contact !== first.fault.contact);
  if (other !== undefined)
    reject(
      other,
      `all nodes join through the same contact, and another join names ${first.fault.contact}: name only one contact`,
    );
}

/** Checks whether a spec describes no fault at all. */
export function isWithoutEffect(spec: FaultSpec | undefined): boolean {
  return !spec?.loss && listFaults(spec).length === 0;
}

/** Removes `address: same`, so that it gives the same simulation as no option. */
export function withoutSameAddress(spec: FaultSpec | undefined): FaultSpec | undefined {
  return changeFaults(spec, (listed) => (hasNewAddress(listed) ? {} : { address: undefined }));
}

function resolveCrash(
  source: Selectable,
  crash: FaultOf<'crash'>,
  field: string,
  isTimed: boolean,
): Outage {
  const { at, rate, recover, amnesia, until } = crash;
  if (at === undefined && rate === undefined) {
    throw fieldError(
      field,
      msg`the crash time is missing: add ${setting(`${field}.at`)} or ${setting(`${field}.rate`)}`,
    );
  }
  if (at !== undefined && rate !== undefined) {
    throw fieldError(
      `${field}.rate`,
      msg`${setting(`${field}.at`)} is also given: remove one of the two`,
    );
  }
  if (until !== undefined) {
    const [random] = listGivenFields({ rate, recover });
    if (random === undefined)
      return createSingleOutage(source, { ...crash, from: at!, until }, field, amnesia);
    throw fieldError(
      `${field}.until`,
      msg`a fixed end cannot be combined with the random times of ${setting(`${field}.${random}`)}: remove one of the two`,
    );
  }
  if (amnesia && recover === undefined) {
    throw fieldError(
      `${field}.amnesia`,
      msg`only nodes that recover can lose their state: add ${setting(`${field}.recover`)}`,
    );
  }
  const nodes = resolveSelection(source, crash, field, rate !== undefined);
  if (at !== undefined && recover === undefined && countSelected(nodes) >= source.graph.nodeCount) {
    throw fieldError(
      field,
      msg`all nodes would be down permanently: choose fewer nodes, or set ${setting(`${field}.recover`)} (the mean time until a node is up again)`,
    );
  }
  // The random time until a node crashes. Its mean is chosen so that a running node crashes within one round with
  // probability `rate`. In a timed simulation, `rate` is per second instead.
  const random: Duration = {
    kind: 'exponential',
    mean: -(isTimed ? 1e6 : 1) / log(1 - (rate ?? 0.5)),
  };
  return {
    nodes,
    first: at === undefined ? random : fixed(elapsedAt(at)),
    down: recover === undefined ? FOREVER : { kind: 'exponential', mean: parseTime(recover) },
    up: at === undefined ? random : FOREVER,
    forgets: amnesia,
  };
}

function resolveChurn(source: Selectable, churn: FaultOf<'churn'>, field: string): Outage {
  const nodes = resolveSelection(source, churn, field, true);
  const session = resolveDuration(churn.session, `${field}.session`);
  const down = resolveDuration(churn.pause, `${field}.pause`);
  return { nodes, first: session, down, up: session, forgets: churn.amnesia };
}

function resolveLeave(source: Selectable, leave: FaultOf<'leave'>, field: string): Outage {
  const { at, until, grace: graceText = DEFAULT_GRACE } = leave;
  const span = resolveSpan({ from: at, until }, field);
  const grace = Math.max(MIN_GRACE, parseTime(graceText));
  const nodes = resolveSelection(source, leave, field, false);
  if (until === undefined && countSelected(nodes) >= source.graph.nodeCount)
    throw fieldError(field, 'all nodes would leave permanently: choose fewer nodes, or add an end');
  if (until === undefined && leave.address === 'new') {
    throw fieldError(
      `${field}.address`,
      'only nodes that start again can get a new address: add an end to the leave, or remove the option',
    );
  }
  const down = span.until - span.from - grace;
  if (down <= 0) {
    throw fieldError(
      `${field}.until`,
      `the nodes would start again at ${until}, but they only stop after a grace period of ${graceText}: choose a later end, or a shorter grace period`,
    );
  }
  return { nodes, first: fixed(span.from), down: fixed(down), up: FOREVER, forgets: true, grace };
}

function resolveRollingRestart(
  source: Selectable,
  rollout: FaultOf<'rollingRestart'>,
  field: string,
): Outage {
  const nodes = resolveSelection(source, rollout, field, true);
  const count = countSelected(nodes);
  const { batch, grace, interval, stagger } = timeRollout({ ...rollout, count }, count);
  const borrowed = rollout.leave && grace === 0 ? MIN_GRACE : 0;
  return {
    nodes,
    first: fixed(parseTime(rollout.at)),
    down: fixed(parseTime(rollout.down) - borrowed),
    up: FOREVER,
    forgets: true,
    rollout: { batch, interval, ...(stagger > 0 && { stagger, staggersFirst: true }) },
    ...(rollout.leave && { grace: grace + borrowed }),
  };
}

function resolveSlow(source: Selectable, slow: FaultOf<'slow'>, field: string): SlowNodes {
  const nodes = resolveSelection(source, slow, field, false);
  return { nodes, delay: parseTime(slow.delay), ...resolveSpan(slow, field) };
}

function resolvePause(source: Selectable, pause: FaultOf<'pause'>, field: string): Outage {
  const { length, every, from, until } = pause;
  if (length === undefined && every === undefined && from !== undefined && until !== undefined) {
    const once = createSingleOutage(source, { ...pause, from, until }, field, false);
    return typeof from === 'string' ? { ...once, isPause: true } : once;
  }
  if (length === undefined || every === undefined) {
    const pair = (length ?? every) === undefined ? { from, until } : { length, every };
    const missing = Object.entries(pair).flatMap(([name, value]) =>
      value === undefined ? name : [],
    );
    throw fieldError(
      field,
      msg`a single pause needs a start and an end, while repeated pauses (timed simulations only) need a length and a mean time between them: add ${joinFields(field, missing, ' and ')}`,
    );
  }
  const span = resolveSpan(pause, field);
  const between: Duration = { kind: 'exponential', mean: parseTime(every) };
  return {
    nodes: resolveSelection(source, pause, field, false),
    first: between,
    down: fixed(parseTime(length)),
    up: between,
    forgets: false,
    isPause: true,
    from: span.from,
    ...(until !== undefined && { until: span.until }),
  };
}

function createSingleOutage(
  source: Selectable,
  fault: SelectionSpec & { readonly from: Time; readonly until: Time },
  field: string,
  forgets: boolean,
): Outage {
  const { from, until } = resolveSpan(fault, field);
  return {
    nodes: resolveSelection(source, fault, field, false),
    first: fixed(elapsedAt(fault.from)),
    down: fixed(until - from),
    up: FOREVER,
    forgets,
  };
}

function resolveJoin(source: Selectable, join: FaultOf<'join'>, field: string): LateJoin {
  const nodes = resolveSelection(source, join, field, false);
  if (countSelected(nodes) >= source.graph.nodeCount) {
    throw fieldError(
      field,
      'all nodes would join late, leaving no node for them to contact: choose fewer nodes',
    );
  }
  const contact =
    join.contact === undefined ? null : namedNode(source, join.contact, `${field}.contact`);
  if (nodes.kind === 'nodes' && nodes.nodes.some((node) => node === contact)) {
    throw fieldError(
      `${field}.contact`,
      'the contact is one of the joining nodes: choose a node that is present from the start',
    );
  }
  return { nodes, at: parseTime(join.at), over: parseTime(join.over ?? 0), contact };
}

function resolvePartition(
  source: Selectable,
  partition: FaultOf<'partition'>,
  field: string,
  communities: Uint32Array | null,
): Partition {
  const { community, oneWay: isOneWay, inbound, datagrams, peers } = partition;
  const { nodeCount } = source.graph;
  if (isOneWay && inbound) {
    throw fieldError(
      `${field}.inbound`,
      'a partition cannot be both one-way (drop only outgoing messages) and inbound (drop only incoming messages): remove one of the two options, or remove both to drop all messages',
    );
  }
  const span = resolveSpan(partition, field);
  const nodes =
    community === undefined
      ? resolveSelection(source, partition, field, false)
      : selectCommunityMembers(source, partition, field, communities);
  if (peers === undefined && countSelected(nodes) >= nodeCount) {
    throw fieldError(
      field,
      'all nodes are on one side of the partition, so no link would fail: choose fewer nodes',
    );
  }
  const otherSide =
    peers === 'all'
      ? [...Array(nodeCount).keys()]
      : peers && selectNodes(source, peers, `${field}.peers`);
  if (
    otherSide?.length === 1 &&
    nodes.kind === 'nodes' &&
    nodes.nodes.every((node) => node === otherSide[0])
  ) {
    throw fieldError(
      `${field}.peers`,
      'both sides of the partition consist of the same node, so no link would fail: select other nodes',
    );
  }
  return {
    nodes,
    ...span,
    isOneWay,
    ...(inbound && { isInbound: true }),
    ...(datagrams && { isOfDatagrams: true }),
    ...(otherSide && { peers: { kind: 'nodes', nodes: otherSide } }),
  };
}

function selectCommunityMembers(
  { name }: GraphSource,
  { community, share, count, nodes, where }: FaultOf<'partition'>,
  path: string,
  communities: Uint32Array | null,
): Selection {
  const field = `${path}.community`;
  const others = listGivenFields({ share, count, nodes, where });
  if (others.length > 0) {
    throw fieldError(
      field,
      msg`the community already selects the nodes: remove ${joinFields(path, others, ' and ')}`,
    );
  }
  if (communities === null) {
    throw fieldError(
      field,
      msg`a partition by community uses the graph's own communities: add ${setting({ communities: 'planted' })}`,
    );
  }
  const members = Array.from(communities.keys()).filter(
    (node) => String(communities[node]) === community,
  );
  if (members.length > 0) return { kind: 'nodes', nodes: members };
  const known = [...new Set(communities)].sort((a, b) => a - b).slice(0, 10);
  throw fieldError(
    field,
    `the graph ${name} has no community ${community}: it has ${known.join(', ')}`,
  );
}

/**
 * Returns when a fault begins and ends. By default, it lasts for the whole run. Throws unless `until` is after `from`.
 */
function resolveSpan({ from = '0ms', until }: { from?: Time; until?: Time }, field: string) {
  const span = { from: parseTime(from), until: parseTime(until ?? Infinity) };
  if (span.until > span.from) return span;
  throw fieldError(`${field}.until`, `the end, ${until}, must be after the start, ${from}`);
}

function resolveDuration(lengths: LengthsSpec, field: string): Duration {
  const { distribution, shape } = lengths;
  const mean = parseTime(lengths.mean);
  if (distribution === 'exponential') {
    if (shape === undefined) return { kind: 'exponential', mean };
    throw fieldError(
      `${field}.shape`,
      msg`an exponential distribution has no shape parameter: remove it, or set ${setting(`${field}.distribution`)} to "weibull" or "pareto"`,
    );
  }
  if (shape === undefined)
    throw fieldError(
      field,
      msg`a ${distribution} distribution needs a shape: add ${setting(`${field}.shape`)}`,
    );
  if (distribution === 'weibull') {
    return { kind: 'weibull', shape, scale: mean / gamma(1 + 1 / shape) };
  }
  if (shape >= MIN_PARETO_SHAPE)
    return { kind: 'pareto', shape, minimum: (mean * (shape - 1)) / shape };
  throw fieldError(
    `${field}.shape`,
    `the shape is ${shape}, but it must be at least ${MIN_PARETO_SHAPE}, since a Pareto distribution has no finite mean if its shape is 1 or less`,
  );
}
