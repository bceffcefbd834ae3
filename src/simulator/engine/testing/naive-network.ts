import { deriveKey, deriveStreamKey, log, Purpose, unit } from '../../../base/random/index.ts';
import { drawDuration, select } from '../../model/faults/outages.ts';
import type { HostConfiguration } from '../../model/index.ts';
import { createDelay } from '../../model/time/latency.ts';
import { createDraws, type Transport } from '../../model/time/network.ts';

/** Returns the faults of a run as lists of intervals. */
export function naiveFaults(configuration: HostConfiguration, repetition: number) {
  const { warmUp, duration } = configuration.time!;
  const { nodeCount } = configuration.graph;
  const { outages = [], partitions = [], slow = [], join = [] } = configuration.faults ?? {};
  const keyFor = (purpose: number, words = []) =>
    deriveStreamKey(configuration, purpose, repetition, ...words);
  const stops = outages.flatMap((outage, index) => {
    const key = keyFor(Purpose.outage, outage.drawKey ?? [index]);
    const { k0, k1 } = deriveKey([0], key);
    const nodes = [...select(outage.nodes, nodeCount, deriveKey([1], key))];
    const late = deriveKey([2], key);
    const { grace, rollout, forgets } = outage;
    return nodes
      .toSorted((a, b) => a - b)
      .flatMap((node) => {
        let draws = 0;
        const draw = (length) => Math.round(drawDuration(length, unit(k0, k1, node, draws++)));
        const own = [];
        const last = warmUp + (outage.until ?? Infinity);
        let from = warmUp + (outage.from ?? 0) + draw(outage.first);
        if (rollout?.staggersFirst)
          from += Math.round(rollout.stagger * unit(late.k0, late.k1, 0, 0));
        for (let turn = 1; rollout && turn * rollout.batch <= nodes.indexOf(node); turn++)
          from +=
            rollout.interval + Math.round((rollout.stagger ?? 0) * unit(late.k0, late.k1, turn, 0));
        while (from < Math.min(last, warmUp + duration)) {
          const left = grace === undefined ? undefined : from;
          from += grace ?? 0;
          const until = Math.min(last, from + Math.max(1, draw(outage.down)));
          own.push({ node, left, from, until, isPause: outage.isPause === true, forgets });
          from = until + Math.max(1, draw(outage.up));
        }
        return own;
      });
  });
  const joins = join.flatMap((late) =>
    naiveJoins(configuration, late, keyFor(Purpose.join, late.drawKey)),
  );
  stops.push(...joins);
  const cuts = partitions.map(({ nodes, peers, from, until, ...kind }, index) => {
    const key = keyFor(Purpose.partition, kind.drawKey ?? [index]);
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
  const isAbsent = (node: number, time: number) =>
    isCrashed(node, time) ||
    stops.some(({ node: id, left, from }) => id === node && left <= time && time < from);
  const isCut = (from: number, to: number, time: number, isDatagram = false) =>
    cuts.some(
      (cut) =>
        covers(cut, time) && cut.links.has(`${from}>${to}`) && (isDatagram || !cut.isOfDatagrams),
    );
  return {
    stops,
    joins,
    isCrashed,
    isAbsent,
    isCut,
    /** Returns when a node takes up a message that has arrived. */
    taken(node: number, arrival: number) {
      const times = slow
        .filter((fault) => covers(fault, arrival - warmUp))
        .filter(({ nodes, drawKey }) =>
          select(nodes, nodeCount, keyFor(Purpose.slow, drawKey)).includes(node),
        )
        .map(({ delay, until }) => Math.min(arrival + delay, warmUp + until));
      const time = Math.max(arrival, ...times);
      if (time === arrival) return arrival;
      const crashes = stops.filter((stop) => stop.node === node && !stop.isPause);
      return crashes.some(({ from, until }) => from <= time && until > arrival) ? 'lost' : time;
    },
    isUp: (node: number, time: number) => stopsAt(node, time).length === 0,
    isLive: (node: number, end: number) =>
      !stops.some(
        ({ node: id, left, from, until, isPause }) =>
          id === node && (left ?? from) <= end && !isPause && until === Infinity,
      ),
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

function naiveJoins(configuration: HostConfiguration, { nodes, at, over, contact }, key) {
  const { warmUp, duration } = configuration.time!;
  const all = [...Array(configuration.graph.nodeCount).keys()];
  const among = all.filter((node) => nodes.kind === 'nodes' || node !== contact);
  const places = [...select(nodes, among.length, key)];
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
  const { loss: steady = 0, bursts = [] } = configuration.faults ?? {};

  function isLost(from: number, time: number, datagramBytes = 0): boolean {
    const active = bursts.filter(
      (burst) => warmUp + burst.from <= time && time < warmUp + burst.until,
    );
    const loss = Math.max(time >= warmUp ? steady : 0, ...active.map((burst) => burst.probability));
    const { mtu = Infinity } = network;
    let anyLost = loss;
    for (let left = datagramBytes + 8; 20 + left > mtu; left -= (mtu - 20) & ~7)
      anyLost += (1 - anyLost) * loss;
    return loss > 0 && drawLoss(from) < anyLost;
  }

  const jittered = (from: number, to: number, time: number) =>
    time + delay(from, to) + Math.round(-network.jitter * log(1 - drawJitter(from)));

  function inOrder(from: number, to: number, settled: number): number {
    writes.push({ from, to, settled });
    const stream = writes.filter((write) => write.from === from && write.to === to);
    return Math.max(...stream.map((write) => write.settled));
  }

  function travel(
    from: number,
    to: number,
    transport: Transport | 'handshake',
    now: number,
    bytes = 0,
  ) {
    const isSpared = transport !== 'datagram' && network.streams === 'reliable';
    const deadline = now + network.streamTimeout;

    function packet(a: number, b: number, time: number): number | null {
      const arrival = jittered(a, b, time);
      return (!isSpared && isLost(a, time, transport === 'datagram' ? bytes : 0)) ||
        isCut(a, b, time, transport === 'datagram') ||
        isCrashed(b, arrival)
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
    losesSegment: isLost,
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
