import { connect, type Socket } from 'node:net';
import { FLAG, FRAME, frame, GREETING, packed } from './http2-frames.fixture.ts';

/**
 * For tests: opens gRPC calls without sending a message, and leaves the connections open.
 *
 * @param perConnection number of calls per connection; a server may refuse some of them
 */
export function openSilentCalls(
  port: number,
  path: string,
  count: number,
  perConnection = 32,
): Socket[] {
  const headers = packed({
    ':method': 'POST',
    ':scheme': 'http',
    ':path': path,
    ':authority': `127.0.0.1:${port}`,
    'content-type': 'application/grpc',
    te: 'trailers',
  });
  return Array.from({ length: Math.ceil(count / perConnection) }, () => {
    const socket = connect({ port, host: '127.0.0.1' });
    socket.on('error', () => {}).resume();
    const calls = Array.from({ length: perConnection }, (_, call) =>
      frame(FRAME.headers, FLAG.endHeaders, 2 * call + 1, headers),
    );
    socket.write(Buffer.concat([GREETING, ...calls]));
    return socket;
  });
}
