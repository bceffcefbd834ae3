import { once } from 'node:events';
import { connect } from 'node:http2';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { testInTime } from '../../node/served-node.fixture.ts';
import { rejectRequest } from './gate/message.ts';
import { sendMessage } from './native-grpc.ts';
import { serveOnePort } from './one-port.ts';

const LONG = 'x'.repeat(500_000);

/** Handlers that read the request, so that the runtime does not end it, and what their callers must receive. */
const EARLY = {
  'only headers': [
    (request, response) =>
      rejectRequest(request, response, { code: 'resource_exhausted', message: 'no' }),
    { status: '8', length: 0 },
  ],
  'a body beyond the window': [
    (_, response) => response.end(LONG),
    { status: undefined, length: LONG.length },
  ],
  trailers: [
    (_, response) => sendMessage(response, Uint8Array.of(8, 1)),
    { status: '0', length: 7 },
  ],
};

for (const [name, [respond, expected]] of Object.entries(EARLY)) {
  testInTime(`an early response with ${name} arrives whole, and frees its stream`, async () => {
    const handler = (request, response) => request.once('data', () => respond(request, response));
    const server = await serveOnePort(async () => handler, { host: '127.0.0.1', port: 0 }, '');
    const session = connect(`http://127.0.0.1:${server.port}`);
    try {
      const stream = session.request({ ':method': 'POST', 'content-type': 'application/grpc' });
      const received = { status: undefined, length: 0 };
      for (const event of ['response', 'trailers']) {
        stream.on(event, (headers) => {
          received.status ??= headers['grpc-status'];
        });
      }
      stream.on('data', ({ length }) => {
        received.length += length;
      });
      stream.write('a request that never ends');
      await once(stream, 'close');
      assert.equal([received, stream.rstCode], [expected, 0]);
    } finally {
      session.destroy();
      await server.close(0);
    }
  });
}

test.run();
