/** For tests: faults, uplinks and the network in time, in the obvious and slow way. Times are in microseconds. */
import { deriveKey, deriveStreamKey, log, Purpose, unit } from '../../base/random/index.ts';
import { drawDuration, select } from '../../model/faults/outages.ts';
import type { HostConfiguration } from '../../model/index.ts';
import { createDelay } from '../../model/time/latency.ts';
import { createDraws, type Transport } from '../../model/time/network.ts';

/** Returns the faults of a run as lists of intervals. */
export function naiveFaults(configuration: HostConfiguration, repetition: number) {
  const { warmUp, duration } = configuration.time!;
  const { nodeCount } = configuration.graph;
  const { outages = [], partitions = [], slow, join } = configuration.faults ?? {};
  const stops = outages.flatMap((outage, index) => {
    const key = deriveStreamKey(configuration, Purpose.outage, repetition, index);
    const { k0, k1 } = deriveKey([0], key);
    const nodes = [...select(outage.nodes, nodeCount, deriveKey([1], key))].sort((a, b) => a - b);
    return nodes.flatMap((node) => {
      let draws = 0;
      const draw = (length) => Math.round(drawDuration(length, unit(k0, k1, node, draws++)));
      const own = [];
      const last = warmUp + (outage.until ?? Infinity);
      let from = warmUp + (outage.from ?? 0) + draw(outage.first);
      while (from < Math.min(last, warmUp + duration)) {
        const until = Math.min(last, from + Math.max(1, draw(outage.down)));
        own.push({ node, from, until, isPause: outage.isPause === true, forgets: outage.forgets });
        from = until + Math.max(1, draw(outage.up));
      }
      return own;
    });
  });
  const joins = join ? naiveJoins(configuration, repetition) : [];
  stops.push(...joins);
  const slowNodes = slow
    ? [...select(slow.nodes, nodeCount, deriveStreamKey(configuration, Purpose.slow, repetition))]
    : [];
  const cuts = partitions.map(({ nodes, peers, from, until, ...kind }, index) => {
    const key = deriveStreamKey(configuration, Purpose.partition, repetition, index);
    const side = new Set(select(nodes, nodeCount, key));
    const others = [...Array(nodeCount).keys()].filter((node) => !side.has(node));
    const links = [...side].flatMap((node) =>
      [...(peers ? select(peers, nodeCount, key) : others)].flatMap((peer) => [
        ...(kind.isInbound ? [] : [`${node}>${peer}`]),
        ...(kind.isOneWay ? [] : [`${peer}>${node}`]),
      ]),
    );
    return {
      links: new Set(links),
      isOfDatagrams: kind.isOfDatagrams,
      from: warmUp + from,
      until: warmUp + until,
    };
  });
  const covers = ({ from, until }, time: number) => from <= time && time < until;
  const stopsAt = (node: number, time: number) =>
    stops.filter((stop) => stop.node === node && covers(stop, time));
  const isCrashed = (node: number, time: number) => stopsAt(node, time).some((one) => !one.isPause);
  const isCut = (from: number, to: number, time: number, isDatagram = false) =>
    cuts.some(
      (cut) =>
        covers(cut, time) && cut.links.has(`${from}>${to}`) && (isDatagram || !cut.isOfDatagrams),
    );
  return {
    stops,
    joins,
    isCrashed,
    isCut,
    /** Returns when a node takes up a message that has arrived. */
    taken(node: number, arrival: number) {
      if (!slowNodes.includes(node) || !covers(slow, arrival - warmUp)) return arrival;
      const time = Math.min(arrival + slow.delay, warmUp + slow.until);
      const crashes = stops.filter((stop) => stop.node === node && !stop.isPause);
      return crashes.some(({ from, until }) => from <= time && until > arrival) ? 'lost' : time;
    },
    isUp: (node: number, time: number) => stopsAt(node, time).length === 0,
    isLive: (node: number, end: number) =>
      !stopsAt(node, end).some(({ isPause, until }) => !isPause && until === Infinity),
    joinedAt: (a: number, b: number, now: number) =>
      Math.min(
        ...[now, ...[...stops, ...cuts].map(({ until }) => until)].filter(
          (time) =>
            time >= now &&
            !(isCrashed(a, time) || isCrashed(b, time) || isCut(a, b, time) || isCut(b, a, time)),
        ),
      ),
  };
}

function naiveJoins(configuration: HostConfiguration, repetition: number) {
  const { warmUp, duration } = configuration.time!;
  const { nodes, at, over, contact } = configuration.faults!.join!;
  const all = [...Array(configuration.graph.nodeCount).keys()];
  const among = all.filter((node) => nodes.kind === 'nodes' || node !== contact);
  const places = [
    ...select(nodes, among.length, deriveStreamKey(configuration, Purpose.join, repetition)),
  ];
  const joins = places.map((place, index) => {
    const later = index && Math.round((index * over) / (places.length - 1));
    const start = warmUp + at + later || 1;
    const until = start < warmUp + duration ? start : Infinity;
    return { node: among[place], from: 0, until, isPause: false, forgets: true };
  });
  return joins.sort((a, b) => a.node - b.node);
}

/** Returns the links. `travel` says when a message that leaves now arrives, or why it does not. */
export function naiveNetwork(configuration: HostConfiguration, repetition: number) {
  const { warmUp, network } = configuration.time!;
  const { isCrashed, isCut } = naiveFaults(configuration, repetition);
  const delay = createDelay(configuration, network.latency, repetition);
  const [drawLoss, drawJitter] = [Purpose.loss, Purpose.jitter].map((purpose) =>
    createDraws(deriveStreamKey(configuration, purpose, repetition), configuration.graph.nodeCount),
  );
  const writes: { from: number; to: number; settled: number }[] = [];

  const jittered = (from: number, to: number, time: number) =>
    time + delay(from, to) + Math.round(-network.jitter * log(1 - drawJitter(from)));

  function inOrder(from: number, to: number, settled: number): number {
    writes.push({ from, to, settled });
    const stream = writes.filter((write) => write.from === from && write.to === to);
    return Math.max(...stream.map((write) => write.settled));
  }

  function travel(from: number, to: number, transport: Transport | 'handshake', now: number) {
    const isSpared = transport !== 'datagram' && network.streams === 'reliable';
    const loss = isSpared ? 0 : (configuration.faults?.loss ?? 0);
    const deadline = now + network.streamTimeout;

    function packet(a: number, b: number, time: number): number | null {
      const arrival = jittered(a, b, time);
      const isLost = loss > 0 && time >= warmUp && drawLoss(a) < loss;
      return isLost || isCut(a, b, time, transport === 'datagram') || isCrashed(b, arrival)
        ? null
        : arrival;
    }

    function retried(first: number, wait: number, attempt: (time: number) => number | null) {
      for (let tries = 0; ; tries++) {
        const time = first + wait * (2 ** tries - 1);
        if (tries > 0 && time >= deadline) return 'timed out';
        const result = isCrashed(from, time) ? 'lost' : attempt(time);
        if (result !== null) return result;
      }
    }

    const write = (first: number) =>
      retried(first, 200_000 + delay(from, to) + delay(to, from), (time) => packet(from, to, time));
    if (transport === 'datagram') return packet(from, to, now) ?? 'lost';
    if (transport !== 'stream') {
      const opened = retried(now, 1_000_000, (time) => {
        const arrival = packet(from, to, time);
        return arrival === null ? null : packet(to, from, arrival);
      });
      return typeof opened === 'number' && transport === 'dialed' ? write(opened) : opened;
    }
    const fate = write(now);
    if (fate === 'lost') return fate;
    const arrival = inOrder(from, to, fate === 'timed out' ? deadline : fate);
    return fate === 'timed out' ? fate : arrival;
  }

  return {
    travel,
    delay,
    complete: (from: number, to: number, transport: Transport, now: number) =>
      transport === 'stream' ? inOrder(from, to, jittered(from, to, now)) : jittered(from, to, now),
    isBlocked: (from: number, to: number, now: number) =>
      isCut(from, to, now) || isCrashed(to, now + delay(from, to)),
    losesSegment: (from: number, now: number) =>
      now >= warmUp && drawLoss(from) < (configuration.faults?.loss ?? 0),
  };
}

/** Returns an uplink that keeps for each message how long it would still take if it had the link to itself. */
export function naiveUplink<Message extends { to: number; bytes: number }>(
  bitsPerSecond: number,
  isFifo: boolean,
) {
  const queue: { message: Message; rest: number }[] = [];
  let clock = 0;
  const heads = () =>
    queue.filter(
      (one) => one === queue.find((other) => isFifo || other.message.to === one.message.to),
    );
  const shortest = () => Math.min(...heads().map(({ rest }) => rest));
  const leavesAt = () => (queue.length === 0 ? Infinity : clock + shortest() * heads().length);

  function serve(amount: number, until: number): void {
    for (const head of heads()) head.rest -= amount;
    clock = until;
  }

  return {
    messages: () => queue.map(({ message }) => message),
    nextTime: () => Math.max(0, Math.ceil(leavesAt() - 1e-3)),
    add(now: number, message: Message): void {
      serve((now - clock) / heads().length, now);
      const stream = queue.filter(
        ({ message: { to, transport } }) => to === message.to && transport === 'stream',
      );
      const overtaken =
        message.isUrgent && stream.slice(1).find((entry) => !entry.message.isUrgent);
      // What is overtaken counts as added again.
      const later = queue
        .slice(overtaken ? queue.indexOf(overtaken) : queue.length)
        .filter((entry) => isFifo || entry.message.to === message.to);
      for (const entry of later) queue.splice(queue.indexOf(entry), 1);
      queue.push({ message, rest: (message.bytes * 8e6) / bitsPerSecond }, ...later);
    },
    take(): Message {
      serve(shortest(), leavesAt());
      const done = heads().find(({ rest }) => rest < 1e-6)!;
      return queue.splice(queue.indexOf(done), 1)[0].message;
    },
  };
}
