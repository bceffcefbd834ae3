/**
 * Builds a Recording from the events that the nodes of a run report. The events come from the event engine, or from the
 * trace of a live run. All times are microseconds since the nodes started; `end` converts them to the milliseconds that
 * a Recording uses.
 */
import type { MessageInitShape } from '@bufbuild/protobuf';
import { createLaneRecorder } from '../../../../analysis/membership/lanes.ts';
import {
  MessageFate,
  type RecordedHopSchema,
  type RecordingSchema,
} from '../../../../base/gen/gossip/v1/recording_pb.ts';
import { createAgreement } from '../../../../simulator/engine/events/agreement.ts';
import { createDeliveries } from '../../../../simulator/engine/events/deliveries.ts';
import { BELIEFS, UNKNOWN } from '../../../../simulator/engine/events/membership/beliefs.ts';
import { createViews, watchBeliefs } from '../../../../simulator/engine/events/membership/views.ts';
import type { Observer } from '../../../../simulator/engine/events/run.ts';
import type { HostConfiguration } from '../../../../simulator/model/index.ts';
import {
  hasFullViews,
  isMembership,
} from '../../../../simulator/model/protocols/timed-protocol.ts';
import { createTimedFaults, type TimedFaults } from '../../../../simulator/model/time/faults.ts';
import { findExplainingTime, listOutages, recordFaults } from './faults.ts';
import { createChanges, createEdges, createMessages, type Edges, type Messages } from './lists.ts';

/** The fields of a Recording, as a plain object. */
export type RecordingFields = Omit<MessageInitShape<typeof RecordingSchema>, '$typeName'>;

type Hop = MessageInitShape<typeof RecordedHopSchema> & { node: number; time: number };

/** Tells the recorder how a copy of an item reached a node. The code that drives the run implements it. */
interface Explainer {
  /** Returns when the message that is being handled was sent. The method is absent if send times are unknown. */
  sentAt?(): number;
  /** Returns the sender of the message that is being handled; null if it is unknown. */
  sender(): number | null;
  /** Returns the index of the message that carried the copy, or -1 or undefined if that message is not recorded. */
  message(node: number, from: number, time: number): number | undefined;
  /**
   * Splits the time from `since` until now into steps, such as timers and link delays. `since` is the time at which the
   * sender received the item.
   */
  steps(since: number): Hop['steps'];
}

/** Receives the events of one run. */
export interface Recorder extends Edges {
  readonly meters: Observer['meters'];
  readonly messages: Messages;
  /** See `Recording.setbacks`. */
  readonly setbacks: Messages;
  /** Whether the recording follows a single item and `time` is not before that item is published. */
  followsHops(time: number): boolean;
  /** Sets the explainer. Must be called before any node reports that it has received a copy of an item. */
  explainBy(explainer: Explainer): void;
  /** Returns the recording of the run up to this time, without its network and outcomes. It can then go on. */
  end(time: number, isOver: boolean): RecordingFields;
}

/** Returns the number of items that a run has. */
export function countItems({ time, aggregate }: HostConfiguration): number {
  return time!.workload.kind === 'broadcast' ? time!.workload.items : +(aggregate !== 'mean');
}

/**
 * Creates the recorder of one run.
 *
 * @param repetition the number of the run, starting at 1
 * @param item the number of the item whose spread is recorded, or 0 for the whole run, as in Recording. It must not
 * exceed the result of `countItems`.
 */
export function createRecorder(
  configuration: HostConfiguration,
  repetition: number,
  item: number,
): Recorder {
  const { timedProtocol, graph } = configuration;
  const time = configuration.time!;
  const { warmUp, workload } = time;
  const faults = createTimedFaults(configuration, time, repetition);
  const interval = workload.kind === 'broadcast' ? workload.interval : 0;
  const begin = warmUp + Math.max(0, item - 1) * interval;
  const messages = createMessages(begin);
  const setbacks = createMessages(begin);
  const isFull = hasFullViews(timedProtocol);
  const isPartial = isMembership(timedProtocol) && !isFull;
  const edgesName = timedProtocol?.drawing?.edges?.name ?? (isPartial ? 'views' : '');
  const edges = createEdges(edgesName === '' ? 0 : graph.nodeCount, begin);
  const beliefs = isMembership(timedProtocol) && item === 0 ? createBeliefs(warmUp) : null;
  const copies = createCopies(faults, item, messages);

  return {
    ...edges,
    messages,
    setbacks,
    explainBy: copies.explainBy,
    meters: { ...copies.meters, createViews: beliefs?.createViews ?? createViews },
    followsHops: (now) => item > 0 && now >= begin,
    end(now, isOver) {
      // Use the actual publishing time, because a live run publishes later than scheduled.
      const first = copies.hops[0]?.time ?? begin;
      const ms = (at: number) => (at - first) / 1000;
      const items = copies.items(now);
      const isSpreading = !isOver && items[item - 1]?.reached !== items[item - 1]?.receivers;
      const wanted = item === 0 || isSpreading ? Infinity : findItemEnd(faults, copies, first, now);
      const end = Math.max(first, Math.min(now, wanted));
      const joiners = Array.from(faults.goneAt.keys()).filter((node) => !faults.isFounder(node));
      return {
        items,
        item,
        edgesName,
        begin: (first - warmUp) / 1000,
        length: ms(end),
        messages: messages.until(end, ms),
        setbacks: setbacks.until(end, ms),
        hops: copies.hops.map((hop) => ({ ...hop, time: ms(hop.time) })),
        duplicates: copies.duplicates.map(ms),
        hasUnknownSenders: copies.hasUnknownSenders(),
        hasUnknownDuplicates: timedProtocol?.reportsDuplicates === false,
        edges: edges.changes.until(end, ms),
        outages: listOutages(faults, joiners).until(end, ms),
        ...recordFaults(faults, first, end),
        ...(beliefs && {
          beliefs: { hasFullViews: isFull, joiners, changes: beliefs.until(end, ms) },
          membership: beliefs.lanesUntil(end),
        }),
      };
    },
  };
}

/** Returns when the recording of an item ends: after its spread, and after the faults that may explain its misses. */
function findItemEnd(
  faults: TimedFaults,
  { hops, duplicates }: { hops: readonly Hop[]; duplicates: readonly number[] },
  published: number,
  end: number,
): number {
  const spread = published + computeShownDuration(published, hops, duplicates);
  const reached = new Set(hops.map(({ node }) => node));
  const missed = Array.from(faults.goneAt.keys()).filter(
    (node) => !reached.has(node) && !faults.isAbsent(node, published),
  );
  const explained = findExplainingTime(faults, new Set(missed), { published, spread, end });
  // The margin leaves room for the band of a fault that never ends.
  return Math.max(spread, published + Math.ceil(1.2 * (explained - published)));
}

/** How long to show an item that reaches no node, in microseconds. */
const UNDELIVERED_DURATION_US = 1e6;

/**
 * Returns the duration of the recording of one item. The duration is long enough to include the item's duplicates and
 * the replies to them, but it excludes duplicates that arrive very late.
 */
function computeShownDuration(
  begin: number,
  hops: readonly Hop[],
  duplicates: readonly number[],
): number {
  const last = (hops.at(-1)?.time ?? begin) - begin;
  const lastCopy = Math.max(last, (duplicates.at(-1) ?? begin) - begin);
  return last === 0 ? UNDELIVERED_DURATION_US : Math.ceil(Math.min(1.6 * last, 1.3 * lastCopy));
}

/** Creates meters that record the copies of items that nodes receive. */
function createCopies(faults: TimedFaults, followed: number, messages: Messages) {
  const { goneAt } = faults;
  const hops: Hop[] = [];
  const duplicates: number[] = [];
  /** For each node, the index in `hops` of the hop by which the item first reached that node. */
  const hopIndexByNode = new Map<number, number>();
  const items: {
    published: number;
    since: number;
    receivers: number;
    reached: number;
    last: number;
  }[] = [];
  let explainer: Explainer;
  let hasUnknownSenders = false;
  /**
   * Returns the delivery statistics of the final value, for a run that ends at `end`. This variable is set only for
   * exchange protocols. For those protocols, the final value is treated as the run's only item.
   */
  let finalValue:
    | ((end: number) => { receivers: number; reached: number; last: number })
    | undefined;

  function addHop(hop: Hop): void {
    hopIndexByNode.set(hop.node, hops.length);
    hops.push(hop);
  }

  function addCopy(
    node: number,
    item: number,
    from: number | null,
    time: number,
    isFirst: boolean,
  ) {
    if (followed !== 0 && item !== followed - 1) return;
    const message = from === null ? undefined : explainer.message(node, from, time);
    messages.mark(message ?? -1, isFirst ? MessageFate.FIRST_COPY : MessageFate.DUPLICATE);
    if (followed === 0) return;
    if (!isFirst && goneAt[node] === Infinity) duplicates.push(time);
    if (!isFirst) return;
    const senderHop = from === null ? undefined : hopIndexByNode.get(from);
    // If an item is split into chunks, the sender may have forwarded a chunk before it had the whole item. In that
    // case, show the whole path of the last chunk, starting at the item's source.
    const isRelayed =
      from !== null &&
      items[item] !== undefined &&
      (senderHop === undefined || hops[senderHop].time > (explainer.sentAt?.() ?? Infinity));
    const before = isRelayed ? undefined : senderHop;
    const since = isRelayed ? items[item].since : hops[before ?? -1]?.time;
    const steps = since === undefined ? [] : explainer.steps(since);
    addHop({ node, time, before, steps, counts: finalValue === undefined && counts(node, item) });
  }

  const counts = (node: number, item: number) =>
    goneAt[node] === Infinity && !faults.isAbsent(node, items[item].published);

  const createRecordingDeliveries: typeof createDeliveries = (nodeCount, ...others) => {
    const deliveries = createDeliveries(nodeCount, ...others);
    return {
      ...deliveries,
      publish(sources, time) {
        deliveries.publish(sources, time);
        const item = { published: time, since: time, receivers: 0, reached: 0, last: 0 };
        const index = items.push(item) - 1;
        for (let node = 0; node < nodeCount; node++) {
          if (!sources.includes(node) && counts(node, index)) item.receivers++;
        }
        if (index === followed - 1)
          for (const node of sources) addHop({ node, time, isSource: true });
      },
      postpone(item, time) {
        deliveries.postpone(item, time);
        items[item].since = time;
        if (item === followed - 1) for (const hop of hops) hop.time = time;
      },
      deliver(node, item, from, time) {
        const isFirst = deliveries.deliver(node, item, from, time);
        if (isFirst && counts(node, item)) {
          items[item].reached++;
          items[item].last = (time - items[item].since) / 1000;
        }
        hasUnknownSenders ||= isFirst && from === null;
        addCopy(node, item, from, time, isFirst);
        return isFirst;
      },
    };
  };

  const createRecordingAgreement: typeof createAgreement = (run, driver, ...rest) => {
    const agreement = createAgreement(run, driver, ...rest);
    if (run.configuration.aggregate === 'mean') return agreement;
    const holds = (node: number) => agreement.hopsFrom(node) > 0;
    const nodes = Array.from(goneAt.keys());
    const sources = new Set(nodes.filter(holds));
    const since = new Float64Array(nodes.length);
    const time = run.time.warmUp;
    if (followed > 0) for (const node of sources) addHop({ node, time, isSource: true });
    finalValue = (end) => {
      const receivers = nodes.filter((node) => goneAt[node] > end && !sources.has(node));
      const reached = receivers.filter(holds);
      for (const node of followed > 0 ? reached : []) hops[hopIndexByNode.get(node)!].counts = true;
      const last = reached.reduce((latest, node) => Math.max(latest, since[node]), time);
      return { receivers: receivers.length, reached: reached.length, last: (last - time) / 1000 };
    };
    return {
      ...agreement,
      receive(node, length, hasChanged) {
        const had = holds(node);
        agreement.receive(node, length, hasChanged);
        const isFirst = !had && holds(node);
        if (isFirst) since[node] = driver.now();
        if (isFirst || (had && length > 0))
          addCopy(node, 0, explainer.sender(), driver.now(), isFirst);
      },
    };
  };

  return {
    hops,
    duplicates,
    hasUnknownSenders: () => hasUnknownSenders,
    meters: {
      createDeliveries: createRecordingDeliveries,
      createAgreement: createRecordingAgreement,
    },
    explainBy(given: Explainer): void {
      explainer = given;
    },
    items: (end: number) =>
      finalValue
        ? [finalValue(end)]
        : items.map(({ receivers, reached, last }) => ({ receivers, reached, last })),
  };
}

/**
 * Returns a variant of `createViews` that records each change in what a node believes about a peer. Changes during the
 * warm-up are collapsed, so that only the beliefs at the end of the warm-up are recorded.
 */
function createBeliefs(warmUp: number) {
  const changes = createChanges();
  const lanes = createLaneRecorder();
  const early = new Map<string, Parameters<typeof changes.add>>();

  function add(...change: Parameters<typeof changes.add>): void {
    const [time, node, peer] = change;
    if (time < warmUp) return void early.set(`${node} ${peer}`, change);
    endWarmUp();
    changes.add(...change);
  }

  function endWarmUp(): void {
    for (const [, ...change] of early.values()) changes.add(warmUp, ...change);
    early.clear();
  }

  const recording: typeof createViews = (...given) => {
    const views = lanes.createViews(...given);
    return {
      ...watchBeliefs(views, (node, peer, _, time, isChange) => {
        if (isChange) add(time, node, peer, BELIEFS.indexOf(views.beliefOf(node, peer)));
      }),
      change(node, time, forgets) {
        views.change(node, time, forgets);
        if (forgets) add(time, node, node, UNKNOWN);
      },
    };
  };
  const until: typeof changes.until = (...given) => {
    endWarmUp();
    return changes.until(...given);
  };
  return { createViews: recording, until, lanesUntil: lanes.until };
}
