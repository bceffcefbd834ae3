/** For tests: one direction of a connection, which keeps each segment and each flight. Times are in microseconds. */

/** Returns a congestion window, with the letters of RFC 9438. */
function naiveWindow(rtt: number, isQuic: boolean) {
  const state = { w: isQuic ? 32 : 10, threshold: Infinity };
  let W = 0;
  let K = 0;
  let t = 0;
  let e = 0;
  let isNewEpoch = true;
  return {
    state,
    idle(timeouts: number): void {
      if (timeouts <= 1) return;
      state.threshold = Math.max(state.threshold, 0.75 * state.w);
      state.w = Math.max(Math.min(10, state.w), state.w / 2 ** Math.floor(timeouts));
    },
    grow(n: number, a: number, used: number): void {
      const { w, threshold } = state;
      if (w < threshold) state.w = Math.max(w, Math.min(w + a, 2 * used, threshold));
      else if (isQuic && Math.floor(w) - used <= 3) state.w += a / Math.floor(w);
      if (isQuic || w < threshold || used < Math.floor(w)) return;
      if (isNewEpoch) {
        W = Math.max(W, w);
        [K, t, e, isNewEpoch] = [Math.cbrt((W - w) / 0.4), 0, w, false];
      }
      t += (rtt / 1e6) * (a / used);
      e += (9 / 17) * (a / used);
      state.w = Math.max(w, e, Math.min(0.4 * (t - K) ** 3 + W, w * (1 + n / used / 2)));
    },
    reduce(): void {
      [W, isNewEpoch] = [state.w, true];
      state.w = state.threshold = Math.max(2, Math.floor(0.7 * Math.floor(state.w)));
    },
  };
}

/** Returns a connection. `link` has the clock, the network between its two nodes, and what takes its messages. */
export function naiveConnection(link) {
  const { clock, rtt } = link;
  const isQuic = link.streams === 'quic';
  const rto = rtt + (isQuic ? 26_000 : 200_000);
  const window = naiveWindow(rtt, isQuic);
  /** Each message has the segments that begin in it. A segment is unsent, or else in flight or through. */
  const messages = [];
  /** All flights so far. */
  const flights = [];
  let reducedAfter = 0;
  let timeouts = 0;
  let isClosed = false;
  let timer = -1;
  const outstanding = () => flights.filter((flight) => !flight.isSettled);
  const inFlight = () => outstanding().flatMap((flight) => flight.segments).length;
  const room = () => Math.floor(window.state.w) - inFlight();
  const unsentOf = (message) => message.segments.filter((segment) => segment === 'unsent').length;
  const next = () => messages.find((message) => unsentOf(message) > 0);
  const isInUplink = () => outstanding().some(({ left }) => left === undefined);
  const nextDue = () => Math.min(...outstanding().map(({ due = Infinity }) => due));
  const flightsOf = (message) => flights.filter((flight) => flight.message === message);
  const isWaiting = (message) =>
    message.segments.length > 0 &&
    !flightsOf(message).some(({ isLast, left }) => isLast && left >= 0);
  const hasLeft = (message) => !messages.slice(0, messages.indexOf(message) + 1).some(isWaiting);

  function start(): void {
    while (room() > 0 && !isInUplink() && next()) {
      const message = next();
      const segments = [...message.segments.keys()]
        .filter((index) => message.segments[index] === 'unsent')
        .slice(0, room());
      for (const index of segments) message.segments[index] = 'in flight';
      const isLast = unsentOf(message) === 0;
      const flight = {
        message,
        segments,
        isLast,
        began: clock.now,
        used: inFlight() + segments.length,
      };
      flights.push(flight);
      if (link.transmit === null) leave(flight);
      else
        link.transmit(1500 * segments.length - (isLast ? message.spare : 0), () => {
          leave(flight);
          setTimer();
          if (room() > 0 && next()) wakeAt(clock.now);
        });
    }
    setTimer();
  }

  function setTimer(): void {
    if (messages.length === 0 || nextDue() === timer || nextDue() === Infinity) return;
    timer = nextDue();
    wakeAt(timer);
  }

  function wakeAt(time: number): void {
    link.at(time, () => {
      if (timer === time) timer = -1;
      while (nextDue() <= time) settle(nextDue());
      start();
    });
  }

  function leave(flight): void {
    const { now } = clock;
    const losses = flight.segments.map(() => link.loses());
    Object.assign(flight, { left: now, losses, isLost: losses.every(Boolean) });
    for (const [place, index] of flight.segments.entries())
      if (!losses[place]) flight.message.segments[index] = 'through';
    flight.due = Math.max(now, flight.began + rtt);
    if (losses.includes(true) && !next())
      flight.due = now + (losses.at(-1) ? rto + (isQuic ? 0 : rtt) : rtt);
    if (flight.isLost) {
      const deadline =
        flights[flights.findLastIndex(({ isLost }) => !isLost) + 1].left + link.streamTimeout;
      flight.due = Math.min(deadline, now + rto * 2 ** timeouts);
      if (now >= deadline) {
        for (const message of messages) link.giveUp(message.sent, hasLeft(message));
        close();
      }
    } else timeouts = 0;
    while (messages[0]?.segments.every((segment) => segment === 'through'))
      link.complete(messages.shift().sent);
  }

  function settle(time: number): void {
    const open = outstanding().filter(({ left }) => left >= 0);
    const used = inFlight();
    const latest = open.findLast(({ due }) => due <= time);
    for (const flight of latest.isLost ? open : open.slice(0, open.indexOf(latest) + 1)) {
      const { message, segments, losses } = flight;
      flight.isSettled = true;
      for (const [place, index] of segments.entries())
        if (losses[place]) message.segments[index] = 'unsent';
      if (flights.indexOf(flight) < reducedAfter) continue;
      window.grow(losses.length, [...losses, true].indexOf(true), Math.max(used, flight.used));
      if (!losses.includes(true)) continue;
      window.reduce();
      reducedAfter = flights.length;
    }
    if (latest.isLost) timeouts++;
    if (latest.isLost && !isQuic) window.state.w = 1;
  }

  function add(sent): void {
    while (nextDue() < clock.now) settle(nextDue());
    if (link.streams === 'tcp' && flights.length > 0 && outstanding().length === 0)
      window.idle((clock.now - flights.at(-1).left) / rto);
    const staysAhead = (message) =>
      !sent.isUrgent || message.sent.isUrgent || flightsOf(message).length > 0;
    const place = messages.findLastIndex(staysAhead) + 1;
    const last = messages.findLast(({ segments, overtook }) => segments.length > 0 && !overtook);
    const overtook = place < messages.length;
    const canShare = !overtook && last && !flightsOf(last).some(({ isLast }) => isLast);
    const rest = Math.max(0, sent.bytes - (canShare ? last.spare : 0));
    if (canShare) last.spare -= sent.bytes - rest;
    const count = Math.ceil(rest / 1448) || (canShare ? 0 : 1);
    messages.splice(place, 0, {
      sent,
      overtook,
      segments: Array(count).fill('unsent'),
      spare: 1448 * count - rest,
    });
  }

  function close(): void {
    isClosed = true;
    messages.length = 0;
  }

  return { messages, add, start, close, isWaiting, isInUplink, isClosed: () => isClosed };
}
