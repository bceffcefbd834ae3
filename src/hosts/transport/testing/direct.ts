import {
  asRefusal,
  DEADLINE,
  type Done,
  type ExchangeHandler,
  type ExchangeRequest,
  type ExchangeResult,
  GRACE,
  noTraffic,
  refused,
  type Transport,
  TransportError,
} from '../transport.ts';

/** Hosts by address. Hosts with the same map can reach each other. */
export type DirectNetwork = Map<string, DirectHost>;

interface DirectHost {
  /** Applies an exchange; never throws. */
  answer(request: ExchangeRequest): ExchangeResult | Promise<ExchangeResult>;
}

/** A pending exchange. */
interface Flight {
  readonly peer: string;
  readonly done: Done;
  timer: ReturnType<typeof setTimeout> | undefined;
}

/** Creates a transport within this process, without sockets or copies. */
export function createDirect(network: DirectNetwork, address: string): Transport {
  const flights = new Set<Flight>();
  const pending = new Set<Promise<ExchangeResult>>();
  let stopping = false;

  function settle(flight: Flight, result: ExchangeResult): void {
    if (!flights.delete(flight)) return;
    clearTimeout(flight.timer);
    flight.done(result);
  }

  function begin(flight: Flight, request: ExchangeRequest, deadline: number): void {
    if (!flights.has(flight)) return;
    const host = network.get(flight.peer);
    if (host === undefined) {
      settle(flight, new TransportError('unreachable', `no host at ${flight.peer}`, true));
      return;
    }
    const result = host.answer(request);
    if (!('then' in result)) {
      settle(flight, result);
      return;
    }
    const late = new TransportError(
      'timeout',
      `${flight.peer}: no answer within the deadline`,
      true,
    );
    flight.timer = setTimeout(() => settle(flight, late), deadline);
    result.then((settled) => settle(flight, settled));
  }

  function endFlights(error: TransportError, peer?: string): void {
    for (const flight of [...flights]) {
      if (peer === undefined || flight.peer === peer) settle(flight, error);
    }
  }

  return {
    traffic: noTraffic(),
    async listen(handler) {
      const answer = answerBy(handler, pending);
      const stopped = refused('stopping', 'this host is stopping');
      network.set(address, { answer: (request) => (stopping ? stopped : answer(request)) });
      return address;
    },
    send(peer, request, done, deadline = DEADLINE) {
      const flight: Flight = { peer, done, timer: undefined };
      flights.add(flight);
      queueMicrotask(() => {
        if (stopping) settle(flight, closedError());
        else begin(flight, request, deadline);
      });
    },
    disconnect(peer) {
      endFlights(new TransportError('closed', `disconnected from ${peer}`, true), peer);
    },
    async close(grace = GRACE) {
      stopping = true;
      endFlights(closedError());
      let timer: ReturnType<typeof setTimeout> | undefined;
      const over = new Promise((resolve) => {
        timer = setTimeout(resolve, grace);
      });
      await Promise.race([Promise.all(pending), over]);
      clearTimeout(timer);
      network.delete(address);
    },
  };
}

function closedError(): TransportError {
  return new TransportError('closed', 'the transport is closed', false);
}

/** Wraps a handler so that it never throws, and keeps track of its promises. */
function answerBy(
  handler: ExchangeHandler,
  pending: Set<Promise<ExchangeResult>>,
): DirectHost['answer'] {
  return (request) => {
    try {
      const result = handler(request);
      if (!('then' in result)) return result;
      const counted: Promise<ExchangeResult> = result
        .catch(asRefusal)
        .finally(() => pending.delete(counted));
      pending.add(counted);
      return counted;
    } catch (thrown) {
      return asRefusal(thrown);
    }
  };
}
