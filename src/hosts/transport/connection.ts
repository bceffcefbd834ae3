import type { Socket } from 'node:net';
import { BinaryWriter } from '@bufbuild/protobuf/wire';
import { createFrameDecoder } from './frames.ts';
import { type Traffic, TransportError } from './transport.ts';

/** How long to wait for the peer to close a connection after this side has ended it, in milliseconds. */
const CLOSE_TIMEOUT_MS = 1000;
/** Once the buffer holds this many bytes of messages, it is written immediately, so that it stays small. */
const BATCH_BYTES = 2 ** 16;

/** One end of a connection that carries frames. It can be used before its socket is attached. */
export interface FrameConnection {
  /**
   * The buffer for outgoing frames. Call `flush` after appending. Do not keep a reference, because a flush may replace
   * the buffer.
   */
  readonly frames: BinaryWriter;
  /**
   * Schedules the buffer to be written at the end of the current event loop iteration, so that many frames share one
   * write.
   *
   * @param added how many of the newly appended bytes belong to one-way messages (messages that get no reply)
   */
  flush(added?: number): void;
  /**
   * Returns the number of outgoing bytes that have not yet left this process. This includes everything in the socket's
   * write buffer, but only the one-way messages in the `frames` buffer.
   */
  queued(): number;
  /** Attaches a socket that is open or opening. */
  attach(socket: Socket): void;
  /**
   * Pauses reading if `paused` is true, and resumes it otherwise. Pausing is useful if requests arrive faster than they
   * are answered.
   */
  pause(paused: boolean): void;
  /**
   * Writes the buffer and closes the connection gracefully. If the peer does not close its side within a short timeout,
   * the socket is destroyed. Any further input is ignored.
   */
  end(): void;
  /** Closes immediately and passes the error to `onClosed`. */
  fail(error: TransportError): void;
}

export interface ConnectionEvents {
  /**
   * Called with each frame. The frame's memory is valid only until the callback returns. An exception closes the
   * connection.
   */
  onFrame(frame: Uint8Array): void;
  /** Called once when the connection closes for any reason, but never synchronously from the call that closed it. */
  onClosed(error: TransportError): void;
  /** Called with true when the socket's write buffer is full, and with false when it has drained. */
  onFull?(full: boolean): void;
}

export function createConnection(traffic: Traffic, events: ConnectionEvents): FrameConnection {
  let frames = new BinaryWriter();
  let buffered = 0;
  let isFull = false;
  let socket: Socket | null = null;
  let flushing = false;
  let ending = false;
  let error: TransportError | null = null;

  const decoder = createFrameDecoder((frame) => {
    if (!ending && error === null) events.onFrame(frame);
  });

  function read(chunk: Uint8Array): void {
    traffic.receivedBytes += chunk.length;
    if (ending || error !== null) return;
    try {
      decoder.push(chunk);
    } catch (thrown) {
      fail(
        thrown instanceof TransportError
          ? thrown
          : new TransportError('closed', String(thrown), true),
      );
    }
  }

  function write(): void {
    flushing = false;
    if (socket === null || ending || error !== null) return;
    // While the socket's write buffer is full, hold messages back until they fill a batch. Each queued write has a
    // memory overhead, which for a small message would exceed the size of the message.
    if (isFull && buffered > 0 && buffered < BATCH_BYTES) return;
    const bytes = frames.finish();
    if (bytes.length === 0) return;
    traffic.sentBytes += bytes.length;
    buffered = 0;
    // A `BinaryWriter` never shrinks, so replace it after a large write.
    if (bytes.length > 4 * BATCH_BYTES) frames = new BinaryWriter();
    if (socket.write(bytes)) return;
    isFull = true;
    events.onFull?.(true);
  }

  function fail(reason: TransportError): void {
    if (error !== null) return;
    error = reason;
    if (socket === null) process.nextTick(events.onClosed, error);
    else socket.destroy();
  }

  return {
    get frames() {
      return frames;
    },
    flush(added = 0) {
      buffered += added;
      if (buffered >= BATCH_BYTES) return write();
      if (flushing || ending) return;
      flushing = true;
      setImmediate(write);
    },
    queued: () => buffered + (socket?.writableLength ?? 0),
    attach(attached) {
      if (error !== null) {
        attached.destroy();
        return;
      }
      socket = attached;
      let opened = !attached.connecting;
      let problem: Error | null = null;
      attached.setNoDelay(true);
      attached.setKeepAlive(true, 10_000);
      attached.on('encrypted' in attached ? 'secureConnect' : 'connect', () => {
        opened = true;
      });
      attached.on('data', read);
      attached.on('drain', () => {
        isFull = false;
        events.onFull?.(false);
        if (buffered > 0) write();
      });
      attached.on('error', (thrown) => {
        problem = thrown;
      });
      attached.on('close', () => {
        error ??= new TransportError(
          opened ? 'closed' : 'unreachable',
          problem?.message ?? 'the connection was closed',
          true,
        );
        events.onClosed(error);
      });
      write();
    },
    pause(paused) {
      if (paused) socket?.pause();
      else socket?.resume();
    },
    end() {
      if (ending || error !== null) return;
      write();
      ending = true;
      socket?.end();
      socket?.resume(); // a paused socket does not notice that the other side closed
      const timer = setTimeout(() => socket?.destroy(), CLOSE_TIMEOUT_MS);
      timer.unref();
      socket?.once('close', () => clearTimeout(timer));
    },
    fail,
  };
}
