import {
  fieldError,
  joinMessages,
  type Message,
  msg,
  setting,
} from '../../../base/errors/index.ts';
import { gamma, log } from '../../../base/random/index.ts';
import { amountText, parseAmount } from '../../../base/schema/units.ts';
import type { GraphSource } from '../../../graph/index.ts';
import type { FaultSpec, LengthsSpec, SelectionSpec } from '../../../model/faults/fault-spec.ts';
import type {
  Duration,
  FaultSettings,
  LateJoin,
  Outage,
  Partition,
  Selection,
} from '../../../model/index.ts';
import { namedNode } from '../../networks/named-nodes.ts';
import { type Selectable, selectNodes } from '../../networks/selection.ts';

const FOREVER: Duration = { kind: 'fixed', rounds: Infinity };
const MIN_PARETO_SHAPE = 1.1;

/** A number of rounds, or a duration. */
type Time = number | string;

/** Converts a time to a number: rounds stay as they are, and a duration becomes microseconds. */
const parseTime = (time: Time) =>
  typeof time === 'number' ? time : parseAmount(time, 'duration')!;
/**
 * Converts a point in time to the time elapsed since the start of the run. Rounds are numbered from 1, so round 1 gives
 * 0.
 */
const elapsedAt = (time: Time) => (typeof time === 'number' ? time - 1 : parseTime(time));

/**
 * Returns every time value in a fault spec, with its field path, such as `faults.crash.at`. `isLength` is true for a
 * duration, and false for a point in time. The duration `join.over` is converted to the point in time at which the last
 * node joins.
 */
export function faultTimes({
  crash,
  churn,
  partition,
  pause,
  restart,
  slow,
  join,
}: FaultSpec = {}) {
  const lastJoin = join?.over && amountText(parseTime(join.at) + parseTime(join.over), 'duration');
  const all = {
    'crash.at': crash?.at,
    'crash.recover': crash?.recover,
    'churn.session.mean': churn?.session.mean,
    'churn.pause.mean': churn?.pause.mean,
    'partition.from': partition?.from,
    'partition.until': partition?.until,
    'pause.from': pause?.from,
    'pause.until': pause?.until,
    'pause.length': pause?.length,
    'pause.every': pause?.every,
    'restart.from': restart?.from,
    'restart.until': restart?.until,
    'slow.delay': slow?.delay,
    'slow.from': slow?.from,
    'slow.until': slow?.until,
    'join.at': join?.at,
    'join.over': lastJoin,
  };
  return Object.entries(all).flatMap(([path, value]) =>
    value === undefined
      ? []
      : [{ field: `faults.${path}`, value, isLength: !/\.(at|from|until|over)$/.test(path) }],
  );
}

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
  const { loss = 0, churn, partition, pause, restart, slow, join } = spec!;
  return {
    loss,
    outages: [
      ...resolveCrash(source, spec!, isTimed),
      ...(churn === undefined
        ? []
        : [
            {
              nodes: resolveSelection(source, churn, 'faults.churn', true),
              first: resolveDuration(churn.session, 'faults.churn.session'),
              down: resolveDuration(churn.pause, 'faults.churn.pause'),
              up: resolveDuration(churn.session, 'faults.churn.session'),
              forgets: churn.amnesia,
            },
          ]),
      ...(pause === undefined ? [] : [resolvePause(source, pause)]),
      ...(restart === undefined
        ? []
        : [createSingleOutage(source, restart, 'faults.restart', true)]),
    ],
    partitions: partition === undefined ? [] : [resolvePartition(source, partition, communities)],
    ...(slow && {
      slow: {
        nodes: resolveSelection(source, slow, 'faults.slow', false),
        delay: parseTime(slow.delay),
        ...resolveSpan(slow, 'faults.slow'),
      },
    }),
    ...(join && { join: resolveJoin(source, join) }),
  };
}

/** Checks whether a spec describes no fault at all. */
export function isWithoutEffect(spec: FaultSpec | undefined): boolean {
  return Object.entries(spec ?? {}).every(([, fault]) => fault === undefined || fault === 0);
}

function resolveCrash(source: Selectable, { crash }: FaultSpec, isTimed: boolean): Outage[] {
  if (crash === undefined) return [];
  const field = 'faults.crash';
  const { at, rate, recover, amnesia } = crash;
  if (at === undefined && rate === undefined) {
    throw fieldError(
      field,
      msg`the crash time is missing: add ${setting('faults.crash.at')} or ${setting('faults.crash.rate')}`,
    );
  }
  if (at !== undefined && rate !== undefined) {
    throw fieldError(
      `${field}.rate`,
      msg`${setting('faults.crash.at')} is also given: remove one of the two`,
    );
  }
  if (amnesia && recover === undefined) {
    throw fieldError(
      `${field}.amnesia`,
      msg`only nodes that recover can lose their state: add ${setting('faults.crash.recover')}`,
    );
  }
  const nodes = resolveSelection(source, crash, field, rate !== undefined);
  if (at !== undefined && recover === undefined && countSelected(nodes) >= source.graph.nodeCount) {
    throw fieldError(
      field,
      msg`all nodes would be down permanently: choose fewer nodes, or set ${setting('faults.crash.recover')} (the mean time until a node is up again)`,
    );
  }
  // The random time until a node crashes. Its mean is chosen so that a running node crashes within one round with
  // probability `rate`. In a timed simulation, `rate` is per second instead.
  const random: Duration = {
    kind: 'exponential',
    mean: -(isTimed ? 1e6 : 1) / log(1 - (rate ?? 0.5)),
  };
  return [
    {
      nodes,
      first: at === undefined ? random : { kind: 'fixed', rounds: elapsedAt(at) },
      down: recover === undefined ? FOREVER : { kind: 'exponential', mean: parseTime(recover) },
      up: at === undefined ? random : FOREVER,
      forgets: amnesia,
    },
  ];
}

function resolvePause(source: Selectable, pause: NonNullable<FaultSpec['pause']>): Outage {
  const field = 'faults.pause';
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
    down: { kind: 'fixed', rounds: parseTime(length) },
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
    first: { kind: 'fixed', rounds: elapsedAt(fault.from) },
    down: { kind: 'fixed', rounds: until - from },
    up: FOREVER,
    forgets,
  };
}

function resolveJoin(source: Selectable, join: NonNullable<FaultSpec['join']>): LateJoin {
  const field = 'faults.join';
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
  partition: NonNullable<FaultSpec['partition']>,
  communities: Uint32Array | null,
): Partition {
  const field = 'faults.partition';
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
      : selectCommunityMembers(source, partition, communities);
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
  { community, share, count, nodes, where }: NonNullable<FaultSpec['partition']>,
  communities: Uint32Array | null,
): Selection {
  const field = 'faults.partition.community';
  const others = listGivenFields({ share, count, nodes, where });
  if (others.length > 0) {
    throw fieldError(
      field,
      msg`the community already selects the nodes: remove ${joinFields('faults.partition', others, ' and ')}`,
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

/** Returns the number of distinct nodes in a selection. */
export function countSelected(selection: Selection): number {
  return selection.kind === 'random' ? selection.count : new Set(selection.nodes).size;
}

function listGivenFields(fields: object): string[] {
  return Object.entries(fields).flatMap(([name, value]) => (value === undefined ? [] : name));
}

/** Refers to several fields of the fault at `path`. */
function joinFields(path: string, names: readonly string[], separator: string): Message {
  return joinMessages(
    names.map((name) => setting(`${path}.${name}`)),
    separator,
  );
}

/**
 * Returns the nodes that a fault affects.
 *
 * @param field the path of the fault, such as faults.crash
 * @param defaultsToAll whether to select all nodes if the spec selects none
 * @throws GossipError `input` if the fields select no nodes of this graph
 */
function resolveSelection(
  source: Selectable,
  { share, count, nodes, where }: SelectionSpec,
  field: string,
  defaultsToAll: boolean,
): Selection {
  const { graph, name } = source;
  const { nodeCount } = graph;
  const selected = where === undefined ? undefined : selectNodes(source, where, `${field}.where`);
  const ways = { share, count: count === selected?.length ? undefined : count, nodes, where };
  const [first, second] = listGivenFields(ways);
  if (second !== undefined) {
    throw fieldError(
      `${field}.${second}`,
      msg`${setting(`${field}.${first}`)} already selects the nodes: remove one of the two`,
    );
  }
  if (first === undefined && !defaultsToAll) {
    throw fieldError(
      field,
      msg`no nodes are selected: add one of ${joinFields(field, Object.keys(ways), ', ')}`,
    );
  }
  if (selected !== undefined) return { kind: 'nodes', nodes: selected };
  if (count !== undefined && count > nodeCount) {
    throw fieldError(
      `${field}.count`,
      `${count} nodes are selected, but the graph ${name} has only ${nodeCount}: choose fewer nodes`,
    );
  }
  if (nodes !== undefined) {
    return { kind: 'nodes', nodes: nodes.map((text) => namedNode(source, text, `${field}.nodes`)) };
  }
  const chosen = count ?? Math.round((share ?? 1) * nodeCount);
  if (chosen === 0) {
    const shareOfOne = (1 / nodeCount).toFixed(Math.ceil(Math.log10(nodeCount + 1)));
    throw fieldError(
      `${field}.share`,
      `a share of ${share} of the ${nodeCount} nodes of ${name} rounds to 0 nodes: use a share of ${shareOfOne} for one node`,
    );
  }
  return { kind: 'random', count: chosen };
}
