import type { PeerFrame } from '../../base/gen/gossip/v1/peer_pb.ts';
import type { Connection } from './connection.ts';
import { requestOf, writeRefusal, writeReply } from './frame.ts';
import type { ExchangeRequest, Handler, Outcome } from './transport.ts';
import { asRefusal, garbage, refused, TransportError } from './transport-error.ts';

/** Answers the requests of one connection. */
export interface Answering {
  /** @throws TransportError `garbage` if the frame is not a request */
  answer(frame: PeerFrame): void;
  /** Must be called with true when the write buffer is full, and with false when it is empty again. */
  full(full: boolean): void;
  /** Refuses new requests, and closes the connection once pending ones are answered. */
  stop(): void;
}

/**
 * Creates the handler of a connection's requests.
 *
 * @param most maximum number of pending requests. Above it the connection is not read until half of them are answered.
 */
export function createAnswering(connection: Connection, handler: Handler, most: number): Answering {
  const stopped = refused('stopping', 'this host is stopping');
  let inHand = 0;
  let full = false;
  let paused = false;
  let stopping = false;

  function apply(request: ExchangeRequest): Outcome | Promise<Outcome> {
    try {
      return stopping ? stopped : handler(request);
    } catch (thrown) {
      return asRefusal(thrown);
    }
  }

  function write(id: number, outcome: Outcome): void {
    if (outcome instanceof TransportError) {
      writeRefusal(connection.frames, id, asRefusal(outcome));
    } else writeReply(connection.frames, id, outcome);
    connection.flush();
  }

  function writeLater(id: number, outcome: Outcome): void {
    inHand--;
    write(id, outcome);
    throttle();
    if (stopping && inHand === 0) leave();
  }

  /** Pauses a connection that sends requests faster than they are answered, or that does not read the answers. */
  function throttle(): void {
    const over = full || inHand > (paused ? most / 2 : most);
    if (over === paused) return;
    paused = over;
    connection.pause(paused);
  }

  function leave(): void {
    // All received requests have been answered, so requests that the peer still waits for were not applied.
    writeRefusal(connection.frames, 0, stopped);
    connection.end();
  }

  return {
    answer({ id, body }) {
      if (body.case !== 'request' || id === 0) throw garbage('expected a request');
      const outcome = apply(requestOf(body.value));
      if (!('then' in outcome)) {
        write(id, outcome);
        return;
      }
      inHand++;
      throttle();
      outcome.then(
        (settled) => writeLater(id, settled),
        (thrown) => writeLater(id, asRefusal(thrown)),
      );
    },
    full(now) {
      full = now;
      throttle();
    },
    stop() {
      stopping = true;
      if (inHand === 0) leave();
    },
  };
}
