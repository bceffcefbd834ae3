/** For tests: the way of a node's messages through its connections and its uplink. Times are in microseconds. */
import type { NetworkSettings } from '../../model/time/settings.ts';
import { naiveConnection } from './naive-connection.ts';
import { naiveUplink } from './naive-network.ts';

/** Returns the sending side of a node. `leave` takes a message with its fate, and `timeOut` a peer with a time. */
export function naiveSender(
  from: number,
  settings: NetworkSettings,
  { clock, at, links, leave, timeOut },
) {
  const { upload, streams, streamTimeout } = settings;
  const createUplink = () => naiveUplink(upload?.[from] ?? upload, settings.uplink === 'fifo');
  let uplink = createUplink();
  const connections = [];
  const streamTo = (peer: number) =>
    connections.find(
      ({ to, transport, isClosed }) => to === peer && transport === 'stream' && !isClosed(),
    );
  const leaveWhole = (sent) =>
    leave(sent, links.travel(from, sent.to, sent.transport, clock.now, sent.bytes));

  /** Lets go what has left by now, and adds a message or a flight. Each new time for the next one to leave gets an event. */
  function useUplink(added?): void {
    const change = (work: () => void) => {
      const before = uplink.nextTime();
      work();
      if (uplink.nextTime() !== before) at(uplink.nextTime(), () => useUplink());
    };
    change(() => {
      while (uplink.nextTime() <= clock.now) {
        const taken = uplink.take();
        if (taken.onLeave) taken.onLeave();
        else leaveWhole(taken);
      }
    });
    if (added) change(() => uplink.add(clock.now, added));
  }

  function connect({ to, transport }) {
    const connection = naiveConnection({
      clock,
      at,
      streamTimeout,
      rtt: links.delay(from, to) + links.delay(to, from),
      streams,
      transmit: upload && ((bytes: number, onLeave) => useUplink({ to, bytes, onLeave })),
      loses: () => links.isBlocked(from, to, clock.now) || links.losesSegment(from, clock.now),
      complete: (sent) => leave(sent, links.complete(from, to, transport, clock.now)),
      giveUp(sent, hasLeft: boolean) {
        if (hasLeft) leave(sent, 'lost');
        timeOut(to, clock.now);
      },
    });
    connections.push({ ...connection, to, transport });
    return connection;
  }

  function send(sent): void {
    const { to, transport } = sent;
    const hasWindow = streams !== 'retransmitted' && streams !== 'reliable';
    if (transport === 'dialed' && hasWindow) {
      const opened = links.travel(from, to, 'handshake', clock.now);
      if (opened === 'timed out') timeOut(to, clock.now + streamTimeout);
      if (typeof opened !== 'number') return;
      const connection = connect(sent);
      connection.add(sent);
      at(opened, connection.start);
    } else if (transport === 'stream' && hasWindow) {
      const connection = streamTo(to) ?? connect(sent);
      connection.add(sent);
      connection.start();
    } else if (upload === null) leaveWhole(sent);
    else useUplink(sent);
  }

  return {
    send,
    backlog(peer: number): number {
      const { messages = [], isWaiting } = streamTo(peer) ?? {};
      const whole = uplink
        .messages()
        .filter(({ to, transport }) => to === peer && transport === 'stream');
      return whole.length + messages.filter((message) => isWaiting(message)).length;
    },
    /** Returns the messages that count as the backlog at the end. */
    unsent: () => [
      ...uplink.messages().filter(({ onLeave }) => !onLeave),
      ...connections
        .filter(
          ({ to, transport, isInUplink }) =>
            isInUplink() || (transport === 'stream' && !links.isBlocked(from, to, clock.end - 1)),
        )
        .flatMap(({ messages }) => messages.map(({ sent }) => sent)),
    ],
    crash(): void {
      uplink = createUplink();
      for (const connection of connections.splice(0)) connection.close();
    },
  };
}
