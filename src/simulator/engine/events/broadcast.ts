/** The workload of a timed protocol: items that nodes publish at regular intervals. */
import { deriveKey, deriveStreamKey, integer, Purpose } from '../../../base/random/index.ts';
import { reverseEdges } from '../../../graph/index.ts';
import { createChoice } from '../../../strategies/partners/choice.ts';
import { forget, remember } from '../../../strategies/partners/memory.ts';
import { createPartners } from '../../../strategies/partners/partners.ts';
import { sourceNode } from '../../model/node/start.ts';
import { isPolled } from '../../model/protocols/polled-protocol.ts';
import {
  hasFullViews,
  isMembership,
  resolveVariant,
} from '../../model/protocols/timed-protocol.ts';
import type { Broadcast } from '../../model/time/settings.ts';
import { createDeliveries } from './deliveries.ts';
import { createDriver, type Driver, type Workload } from './driver.ts';
import { createViews } from './membership/views.ts';
import type { Program } from './node.ts';
import { findMarkedItems } from './queued-items.ts';
import { createReads, type ReadContext } from './reads.ts';
import type { RunContext } from './run-context.ts';

/**
 * Creates the workload of a run and schedules the publication of its items. In a live run, each host passes its own
 * `factories`, whose trackers only record events for the runner instead of computing statistics.
 */
export function createBroadcast(
  run: RunContext,
  broadcast: Broadcast,
  factories = { createDeliveries, createViews },
): Workload {
  const { configuration, time, faults, keepsItems = () => true } = run;
  const { protocol: origin, parameters, items, interval } = broadcast;
  const protocol = configuration.timedProtocol!;
  const { supersedes } = resolveVariant(protocol, parameters);
  const { nodeCount } = configuration.graph;
  const deliveries = factories.createDeliveries(nodeCount, faults, time, {
    supersedes,
    keepsItems,
  });
  const views = isMembership(protocol)
    ? factories.createViews(run, hasFullViews(protocol))
    : undefined;
  const { has, deliver } = deliveries;
  const { readInterval = 0 } = time;
  const published: number[] = [];
  const unpublished = new Set<number>();
  let forgotten = 0;
  const reading: ReadContext = {
    nodeCount,
    readInterval,
    hasFinalReads: time.hasFinalReads,
    mayForget: faults.hasOutages,
    published,
    has,
    deliver,
    driver: () => driver,
    onLastRead(node, listed, unanswered) {
      // A paused node cannot answer.
      const isSilent =
        unanswered !== undefined && !faults.isPaused(node, time.warmUp + time.duration - 1);
      run.onEvent?.({
        event: 'read',
        time: time.duration / 1000,
        node,
        items: listed,
        ...(isSilent && { unansweredSince: (Math.round(1000 * unanswered) - time.warmUp) / 1000 }),
      });
      const held = new Set(listed);
      deliveries.keepOnly(node, held);
      for (const item of published.keys())
        if (!held.has(item) && !unpublished.has(item) && has(node, item)) forgotten++;
    },
  };
  const program: Program = {
    protocol,
    parameters,
    views,
    file: origin.file ?? origin.name,
    has,
    deliver,
    pick: throwPickUnsupported,
    ...(protocol.picks && createPicks(run, deliver)),
    ...(isPolled(protocol) && createReads(protocol, reading)),
    merge(node, item, from, now) {
      if (program.has(node, item)) deliveries.restore(node, item, from, now);
      else program.deliver(node, item, from, now);
    },
    change(node, now, forgets) {
      deliveries.change(node, now, forgets);
      views?.change(node, now, forgets);
    },
  };
  const driver: Driver = createDriver(run, program);
  const marked = findMarkedItems(broadcast);
  /** An item waits in a queue of the network, or in one of the protocol if no source sends its item at once. */
  const queues = { midwayBytes: 0, isBacklogGrowing: false, isSentAtOnce: false };

  const publishTime = (item: number) => time.warmUp + item * interval;

  function publish(item: number): void {
    // Use the scheduled time rather than the current time, so that all hosts of a live run choose the same source even
    // if they are late.
    const source = chooseSource(run, item, publishTime(item));
    if (item === marked.midway) queues.midwayBytes = driver.backlogBytes();
    if (item === marked.atLast)
      queues.isBacklogGrowing = driver.backlogBytes() > queues.midwayBytes;
    const sent = driver.countSent();
    published.push(driver.now());
    deliveries.publish(source === null ? [] : [source], driver.now());
    if (source !== null && !faults.isAbsent(source, driver.now())) driver.publish(source, item);
    else unpublished.add(item);
    queues.isSentAtOnce ||= driver.countSent() > sent;
  }

  faults.stoppedAt.forEach((when, node) => {
    if (when < Infinity) driver.at(when, deliveries.leave, node);
  });
  for (let item = 0; item < items; item++) driver.at(publishTime(item), publish, item);
  const recovery = faults.lastRecovery;
  if (views && recovery !== null) driver.at(recovery, () => views.recover(recovery), 0);

  function end(): ReturnType<Workload['end']> {
    const endTime = time.warmUp + time.duration;
    const { queued, ...spread } = deliveries.end(endTime);
    return {
      spread: {
        ...spread,
        ...(protocol.reportsDuplicates === false && { duplicates: null, firstDuplicates: null }),
        ...(forgotten > 0 && { forgotten }),
        ...((queues.isBacklogGrowing || !queues.isSentAtOnce) && { queued }),
      },
      value: null,
      meanError: null,
      ...(faults.temporaryUntil >= endTime && { isInFault: true }),
      ...(views && { membership: views.end(endTime) }),
    };
  }

  return { driver, views, deliveries, end };
}

/**
 * Returns the node that publishes an item. If the sources are listed explicitly, they publish items in rotation.
 * Returns null if the source is drawn at random but every candidate is currently absent or does not survive the run.
 */
function chooseSource(
  { configuration, repetition, faults }: RunContext,
  item: number,
  now: number,
) {
  const { graph, start } = configuration;
  const source = start.kind === 'source' ? start.source : 'random';
  const key = deriveStreamKey(configuration, Purpose.source, repetition, item);
  const drawAmong = (nodes: readonly number[]) => {
    const up = nodes.filter(
      (node) => faults.goneAt[node] === Infinity && !faults.isAbsent(node, now),
    );
    return up[integer(key.k0, key.k1, 0, up.length)] ?? null;
  };
  if (typeof source === 'object' && 'nodes' in source)
    return source.isDrawn ? drawAmong(source.nodes) : source.nodes[item % source.nodes.length];
  if (source !== 'random' || !faults.hasOutages) return sourceNode(graph, source, key);
  return drawAmong(Array.from(faults.goneAt.keys()));
}

function throwPickUnsupported(): never {
  throw new Error('pick() can be called only if the protocol definition sets "picks: true"');
}

/**
 * Implements a node's `pick` method with the configured strategy. If the strategy has memory, a node lowers its weight
 * for each neighbor that it picks. When the node receives a new item, its weights are reset. This corresponds to the
 * reset after a change of value in an exchange protocol. The `plain` kind of memory never resets weights.
 */
function createPicks(
  { configuration, repetition }: RunContext,
  deliver: Program['deliver'],
): Pick<Program, 'pick' | 'deliver'> {
  const { graph, weights } = configuration;
  const { offsets, neighbors } = graph;
  const choice = createChoice(graph, configuration, () => reverseEdges(graph));
  const { memory } = choice;
  const partners = createPartners(choice, weights, 1, null);
  const key = deriveStreamKey(configuration, Purpose.choice, repetition);
  const picks = new Uint32Array(graph.nodeCount);
  return {
    pick(node) {
      if (offsets[node] === offsets[node + 1]) return undefined;
      partners.choose(node, 0, 0, node, deriveKey([picks[node]++], key));
      const slot = partners.slots[0];
      if (memory !== null) remember(memory, node, slot);
      return neighbors[slot];
    },
    deliver(node, item, from, time) {
      const isFirst = deliver(node, item, from, time);
      if (isFirst && memory !== null) forget(memory, offsets[node], offsets[node + 1]);
      return isFirst;
    },
  };
}
