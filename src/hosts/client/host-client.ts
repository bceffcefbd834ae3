import type { MessageInitShape, MessageShape } from '@bufbuild/protobuf';
import { GossipError } from '../../base/errors/index.ts';
import { HostService, type PlayRequest } from '../../base/gen/gossip/v1/host_pb.ts';
import { Health } from '../../base/gen/grpc/health/v1/health_pb.ts';
import {
  createCaller,
  type Identity,
  type Stream,
  type StreamEvents,
  type Unary,
} from '../../server/caller.ts';
import { TOKEN_HEADER } from '../../server/token.ts';

type Methods = typeof HostService.method;
type PlayResult = MessageShape<Methods['play']['output']>;

/** A gRPC client for a host. Calls throw GossipError `failed` with the host's address and error message. */
export interface HostClient {
  readonly address: string;
  /** Checks whether a host is serving. This is the cheapest call, since the host loads nothing for it. */
  readonly check: Unary<typeof Health.method.check>;
  readonly describe: Unary<Methods['describe']>;
  readonly configure: Unary<Methods['configure']>;
  /**
   * Asks the host to simulate a batch of rounds. `request.lane` identifies one of the host's concurrent runs, and each
   * lane may have only one pending request. `deadline` is a timeout in milliseconds.
   */
  play(request: MessageInitShape<Methods['play']['input']>, deadline?: number): Promise<PlayResult>;
  /** Opens the bidirectional stream that controls one live run. */
  playLive(events: StreamEvents<Methods['playLive']>): Stream<Methods['playLive']>;
  readonly stop: Unary<Methods['stop']>;
  /** Cancels pending calls and closes the connection. */
  close(): void;
}

interface PendingRequest {
  readonly resolve: (result: PlayResult) => void;
  readonly reject: (error: Error) => void;
  readonly timer: ReturnType<typeof setTimeout>;
}

/** Creates a client for the host at "host:port". `deadline` is the default timeout of a call, in milliseconds. */
export function createHostClient(
  address: string,
  { token, credentials }: Identity,
  deadline: number,
): HostClient {
  const peerDescription = `the host at ${address}`;
  const { unary, stream, close } = createCaller(address, {
    peerDescription,
    metadata: token === '' ? {} : { [TOKEN_HEADER]: token },
    deadline,
    credentials,
  });
  const { describe, configure, playEach, playLive, stop } = HostService.method;
  /** The pending request of each concurrent run, keyed by the run's index (its lane). */
  const waiting = new Map<number, PendingRequest>();
  let playStream: Stream<Methods['playEach']> | null = null;

  function fail(error: Error): void {
    playStream = null;
    for (const { reject, timer } of waiting.values()) {
      clearTimeout(timer);
      reject(error);
    }
    waiting.clear();
  }

  function open(): Stream<Methods['playEach']> {
    return stream(playEach, {
      onAnswer({ lane, played }) {
        const { resolve, timer } = waiting.get(lane) ?? {};
        waiting.delete(lane);
        clearTimeout(timer);
        if (played !== undefined) resolve?.(played);
      },
      onEnd: fail,
    });
  }

  return {
    address,
    check: unary(Health.method.check),
    describe: unary(describe),
    configure: unary(configure),
    play: (request, timeoutMs = deadline) =>
      new Promise((resolve, reject) => {
        playStream ??= open();
        const timer = setTimeout(() => {
          playStream?.cancel();
          fail(
            new GossipError(
              'failed',
              `${peerDescription} did not answer a PlayEach request within ${timeoutMs} ms`,
            ),
          );
        }, timeoutMs);
        waiting.set((request as PlayRequest).lane ?? 0, { resolve, reject, timer });
        playStream.write({ play: request });
      }),
    playLive: (events) => stream(playLive, events),
    stop: unary(stop),
    close() {
      playStream?.cancel();
      fail(new GossipError('failed', `the connection to ${peerDescription} is closed`));
      close();
    },
  };
}
