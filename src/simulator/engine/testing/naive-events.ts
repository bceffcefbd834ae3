/**
 * For tests: the event engine as a sorted list of events, which keeps everything and computes outcomes at the end. It
 * shares with the fast one only the random draws and the delays. Times are microseconds since the nodes started.
 */
import { deriveKey, deriveStreamKey, integer, Purpose, word } from '../../../base/random/index.ts';
import { reverseEdges } from '../../../graph/index.ts';
import { createChoice } from '../../../strategies/partners/choice.ts';
import { forget, remember } from '../../../strategies/partners/memory.ts';
import { createPartners } from '../../../strategies/partners/partners.ts';
import type { HostConfiguration } from '../../model/index.ts';
import { sourceNode } from '../../model/node/start.ts';
import { createDraws } from '../../model/time/network.ts';
import { curveTime } from '../events/measurements.ts';
import { cloneData } from './clone-data.ts';
import { naiveFaults, naiveNetwork } from './naive-network.ts';
import { naiveSender } from './naive-sender.ts';

/** For tests: returns the sum of some numbers. */
export const sum = (numbers: number[]) => numbers.reduce((total, one) => total + one, 0);

/** Creates nodes that run a protocol. `more` returns what the workload adds to a node. */
export function naiveNodes(configuration: HostConfiguration, repetition: number, protocol, more) {
  const { graph, time } = configuration;
  const { warmUp, network } = time!;
  const faults = naiveFaults(configuration, repetition);
  const links = naiveNetwork(configuration, repetition);
  const random = createDraws(
    deriveStreamKey(configuration, Purpose.protocol, repetition),
    graph.nodeCount,
  );
  const coin = deriveStreamKey(configuration, Purpose.dialer, repetition);
  const events = [];
  const trace = [];
  const counts = [];
  const clock = { now: 0, end: warmUp + time!.duration, isOver: false, calls: 0 };
  const nodes = Array.from({ length: graph.nodeCount }, (_, id) => {
    const timeOut = (to: number, when: number) => callAt(when, nodes[id], 'unreachable', to);
    const sender = naiveSender(id, network, { clock, at, links, leave, timeOut });
    return { id, state: undefined, life: 0, hasLeft: false, waiting: [], sender };
  });

  function at(when: number, happen: () => void): void {
    const place = events.findLastIndex((event) => event.when <= when) + 1;
    if (when < clock.end) events.splice(place, 0, { when, happen });
  }

  function call(node, handler: string, ...given): void {
    const isMissed = handler === 'receive' || handler === 'publish';
    if (isMissed && faults.isCrashed(node.id, clock.now)) return;
    if (!faults.isUp(node.id, clock.now)) return void node.waiting.push([handler, ...given]);
    clock.calls++;
    if (handler === 'start') node.state = protocol.start({ ...viewOf(node), state: undefined });
    else protocol[handler]?.(viewOf(node), ...given);
    if (handler !== 'unreachable' || !protocol.reachable) return;
    callAt(faults.joinedAt(node.id, given[0], clock.now), node, 'reachable', ...given);
  }

  /** Calls a handler later, unless the node has lost its state by then. */
  function callAt(when: number, node, handler: string, ...given): void {
    const { life } = node;
    at(when, () => node.life === life && call(node, handler, ...given));
  }

  function leave({ isUrgent: _, ...sent }, reached): void {
    const { from, to, message } = sent;
    const fate = typeof reached === 'number' ? faults.taken(to, reached) : reached;
    const arrives = typeof fate === 'number' && !faults.isCrashed(to, fate) ? fate : null;
    trace.push({ ...sent, left: clock.now, arrives, message: cloneData(message) });
    if (arrives !== null) at(arrives, () => call(nodes[to], 'receive', from, message));
    if (fate !== 'timed out') return;
    callAt(clock.now + network.streamTimeout, nodes[from], 'unreachable', to);
  }

  function viewOf(node) {
    const { id, state } = node;
    const sender =
      (transport: string, isUrgent = false) =>
      (to: number, message, bytes: number) => {
        const kind = message?.kind ?? protocol.kinds?.[0] ?? 'item';
        const copy = cloneData(message);
        const sent = { sent: clock.now, from: id, to, transport, kind, bytes, message: copy };
        if (!clock.isOver) node.sender.send({ ...sent, isUrgent });
      };
    return {
      id,
      state,
      now: clock.now / 1000,
      itemBytes: time!.itemBytes,
      ...more(id),
      send: sender('stream'),
      dial: sender('dialed'),
      sendDatagram: sender('datagram'),
      sendUrgent: sender('stream', true),
      backlog: node.sender.backlog,
      neighbors: () => [...graph.neighbors.subarray(graph.offsets[id], graph.offsets[id + 1])],
      hasDialed(peer: number) {
        const low = Math.min(id, peer);
        const high = Math.max(id, peer);
        return id === (word(coin.k0, coin.k1, low, high) >= 2 ** 31 ? low : high);
      },
      random: () => random(id),
      sample(entries, count: number) {
        const rest = [...entries];
        const chosen = [];
        while (chosen.length < count && rest.length > 0) {
          const place = Math.floor(random(id) * rest.length);
          chosen.push(rest[place]);
          rest[place] = rest[0];
          rest.shift();
        }
        return chosen;
      },
      setTimer: (delay: number, timer) =>
        callAt(clock.now + Math.round(delay * 1000), node, 'timeout', timer),
      count: (name: string, amount = 1) => clock.now >= warmUp && counts.push({ id, name, amount }),
    };
  }

  function onChange(node, leaves = false): void {
    if (faults.isCrashed(node.id, clock.now)) node.sender.crash();
    const forgets = faults.stops.some(
      (stop) => stop.forgets && stop.node === node.id && stop.until === clock.now,
    );
    if (forgets && node.resetAt !== clock.now) {
      node.resetAt = clock.now;
      node.life++;
      node.hasLeft = false;
      node.waiting = protocol.start ? [['start']] : [];
    }
    if (faults.isUp(node.id, clock.now))
      for (const waiting of node.waiting.splice(0)) call(node, ...waiting);
    if (!leaves || node.hasLeft || faults.isCrashed(node.id, clock.now)) return;
    node.hasLeft = true;
    if (protocol.leave && clock.now === 0) at(0, () => call(node, 'leave'));
    else if (protocol.leave) call(node, 'leave');
  }

  for (const { node, left, from, until } of faults.stops) {
    if (left !== undefined) at(left, () => onChange(nodes[node], true));
    at(from, () => onChange(nodes[node]));
    at(until, () => onChange(nodes[node]));
  }
  if (protocol.start) for (const node of nodes) at(0, () => call(node, 'start'));

  /** Runs until the end, which an event may move to the present. Returns all but the outcomes of the workload. */
  function simulate() {
    while (events.length > 0 && clock.now < clock.end) {
      const { when, happen } = events.shift();
      clock.now = when;
      happen();
    }
    Object.assign(clock, { now: clock.end, isOver: true });
    const live = nodes.filter(({ id }) => faults.isLive(id, clock.end));
    for (const node of live) {
      if (!node.waiting.some(([handler]) => handler === 'start')) protocol.end?.(viewOf(node));
    }
    const isLive = (id: number) => live.includes(nodes[id]);
    const counted = trace.filter(({ from, left }) => left >= warmUp && isLive(from));
    const bytesOf = (test) => sum(counted.filter(test).map(({ bytes }) => bytes));
    const byName = (names: string[], of) =>
      Object.fromEntries(names.map((name) => [name, of(name)]));
    const regionOf = network.latency.regionOf ?? [];
    const ms = (when: number | null) => (when === null ? null : (when - warmUp) / 1000);
    const { items, interval } = time!.workload;
    const loadEnd = Math.min(clock.end, items > 0 ? warmUp + items * interval : Infinity);
    const backlogBytes = sum(
      nodes.flatMap(({ sender }) => sender.unsent()).map(({ bytes }) => bytes),
    );
    return {
      liveNodes: live.length,
      duration: ms(clock.end),
      events: clock.calls,
      traffic: {
        bytes: bytesOf(() => true),
        ...(backlogBytes > 0 && { backlogBytes }),
        load: {
          bytes: bytesOf(({ left }) => !(items > 0) || left < loadEnd),
          duration: ms(loadEnd),
        },
        messages: counted.length,
        datagrams: counted.filter(({ transport }) => transport === 'datagram').length,
        busiestBytes: Math.max(...nodes.map(({ id }) => bytesOf(({ from }) => from === id))),
        bytesByKind: byName(protocol.kinds ?? [], (name) => bytesOf(({ kind }) => kind === name)),
        crossRegionBytes: bytesOf(({ from, to }) => regionOf[from] !== regionOf[to]),
      },
      counters: byName(Object.keys(protocol.counters ?? {}), (name) =>
        sum(
          counts
            .filter((count) => count.name === name && isLive(count.id))
            .map((one) => one.amount),
        ),
      ),
      trace: trace.map((one) => ({
        ...one,
        sent: ms(one.sent),
        left: ms(one.left),
        arrives: ms(one.arrives),
      })),
    };
  }

  return { nodes, faults, clock, trace, at, call, simulate };
}

/** The edges of a histogram of delays, in microseconds, up to 100,000 s. */
const EDGES = Array.from({ length: 9 }, (_, power) => 10 ** power).flatMap((unit) =>
  Array.from({ length: 1001 }, (_, digits) => digits)
    .filter((digits) => digits > 100 || unit === 1)
    .filter((digits) => digits % (digits > 500 ? 5 : digits > 200 ? 2 : 1) === 0)
    .map((digits) => digits * unit),
);

function naiveDelays(items) {
  const arrived = items.flatMap(({ firsts }) => firsts.map(({ time }) => time));
  const missing = items.flatMap(({ pairs, firsts, watched }) =>
    Array(pairs - firsts.length).fill(EDGES.findLast((edge) => edge <= watched)),
  );
  const roundUp = (time: number) =>
    Math.min(
      EDGES.find((edge) => edge >= time),
      Math.ceil(Math.max(...arrived)),
    );
  const bins = (times: number[]) =>
    [...Map.groupBy(times, (time) => time / 1000)]
      .map(([time, same]) => [time, same.length])
      .sort(([a], [b]) => a - b);
  return {
    published: items.length,
    inTime: arrived.length,
    delays: { arrived: bins(arrived.map(roundUp)), missing: bins(missing) },
  };
}

/**
 * Returns the spread of items. Each has its number of pairs and of duplicates, the time and hops of its deliveries, and
 * for how long it was watched, which is null if it was never published.
 */
export function naiveSpread(items: { pairs: number; duplicates: number; firsts; watched }[]) {
  const reached = items.map(({ firsts }) => firsts).filter((firsts) => firsts.length > 0);
  const mean = (numbers: number[]) => sum(numbers) / numbers.length;
  const over = (field: string, of) => mean(reached.map((one) => of(one.map((x) => x[field]))));
  const rank = (percent: number) => (all: number[]) =>
    Math.min(...all.filter((x) => 100 * all.filter((y) => y <= x).length >= percent * all.length));
  const ms = (of) => over('time', of) / 1000;
  const times = reached.flat().map(({ time }) => time);
  const curve: number[] = [];
  while ((curve.at(-1) ?? 0) < times.length) {
    curve.push(times.filter((time) => time <= 1000 * curveTime(curve.length)).length);
  }
  const any = reached.length > 0;
  return {
    items: items.length,
    delivered: times.length,
    curve,
    ...naiveDelays(items.filter(({ watched }) => watched !== null)),
    pairs: sum(items.map(({ pairs }) => pairs)),
    duplicates: sum(items.map(({ duplicates }) => duplicates)),
    firstDuplicates: items[0].duplicates,
    times: any
      ? {
          mean: ms(mean),
          p50: ms(rank(50)),
          p90: ms(rank(90)),
          p99: ms(rank(99)),
          max: ms(rank(100)),
        }
      : null,
    hops: any ? { mean: over('hops', mean), max: over('hops', rank(100)) } : null,
  };
}

/** Runs a timed protocol, and returns what `runTraced` does. */
export function naiveBroadcast(configuration: HostConfiguration, repetition: number) {
  const { graph, time, timedProtocol, start, weights } = configuration;
  const { parameters, items: itemCount, interval } = time!.workload;
  const choice = createChoice(graph, configuration, () => reverseEdges(graph));
  const partners = createPartners(choice, weights, 1, null);
  const picks: number[] = [];
  /** Each has when it was published, and by node all copies. The source has one with 0 hops. */
  const items = [];
  const { nodes, faults, clock, at, call, simulate } = naiveNodes(
    configuration,
    repetition,
    timedProtocol,
    (id: number) => ({
      parameters,
      has: (item: number) => items[item].copies[id].length > 0,
      deliver(item: number, from: number) {
        const { published, copies } = items[item];
        copies[id].push({ time: clock.now - published, hops: copies[from][0].hops + 1 });
        if (copies[id].length > 1) return false;
        if (choice.memory) forget(choice.memory, graph.offsets[id], graph.offsets[id + 1]);
        return true;
      },
      pick() {
        if (graph.offsets[id] === graph.offsets[id + 1]) return undefined;
        const before = picks.filter((node) => node === id).length;
        picks.push(id);
        const key = deriveKey([before], deriveStreamKey(configuration, Purpose.choice, repetition));
        partners.choose(id, 0, 0, id, key);
        if (choice.memory) remember(choice.memory, id, partners.slots[0]);
        return graph.neighbors[partners.slots[0]];
      },
    }),
  );
  const live = nodes.map(({ id }) => id).filter((id) => faults.isLive(id, clock.end));

  function publish(item: number): void {
    const up = live.filter((id) => !faults.isAbsent(id, clock.now));
    const key = deriveStreamKey(configuration, Purpose.source, repetition, item);
    const { source: rule } = start;
    const among = rule.isDrawn ? rule.nodes.filter((id) => up.includes(id)) : up;
    const source =
      rule === 'random' || rule.isDrawn
        ? among[integer(key.k0, key.k1, 0, among.length)]
        : (rule.nodes?.[item % rule.nodes.length] ?? sourceNode(graph, rule, key));
    const copies = nodes.map(({ id }) => (id === source ? [{ time: 0, hops: 0 }] : []));
    const isPublished = source !== undefined && !faults.isAbsent(source, clock.now);
    const watched = isPublished ? clock.end - clock.now : null;
    items.push({
      published: clock.now,
      source,
      watched,
      copies,
      others: up.filter((id) => id !== source),
    });
    if (isPublished) call(nodes[source], 'publish', item);
  }

  for (let item = 0; item < itemCount; item++)
    at(time!.warmUp + item * interval, () => publish(item));
  const simulated = simulate();
  const spread = naiveSpread(
    items.map(({ copies, others, watched }) => ({
      watched,
      pairs: others.length,
      firsts: others.flatMap((id: number) => copies[id].slice(0, 1)),
      duplicates: live.flatMap((id) => copies[id].slice(1)).length,
    })),
  );
  const upAtEnd = live.filter((id) => !faults.isAbsent(id, clock.end - 1));
  const owed = items
    .filter(({ watched }) => watched !== null)
    .flatMap(({ source, copies }) =>
      upAtEnd.filter((id) => id !== source).map((id) => copies[id].length),
    );
  if (configuration.faults?.outages.length || configuration.faults?.join?.length)
    spread.owed = { pairs: owed.length, delivered: owed.filter(Boolean).length };
  return { ...simulated, spread, value: null, meanError: null };
}
