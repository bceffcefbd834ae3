import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { throttleLog } from '../../base/log.ts';
import { HELD, withHeldTimers } from '../../base/runtime/clocks.fixture.ts';
import { testInTime } from '../../node/served-node.fixture.ts';
import { listenOn } from '../listening.ts';
import { silentConnections } from './silent-connections.ts';

/** Opens connections one after the other. Each sends its text, or nothing. */
async function connections(port: number, texts: readonly string[]) {
  const sockets: { socket: Socket; closed: Promise<void> }[] = [];
  for (const text of texts) {
    const socket = connect(port, '127.0.0.1');
    socket.on('error', () => {});
    socket.resume();
    const closed = new Promise<void>((resolve) => socket.on('close', () => resolve()));
    await new Promise<void>((resolve) => socket.on('connect', () => resolve()));
    if (text !== '') socket.write(text);
    sockets.push({ socket, closed });
  }
  return sockets;
}

testInTime(
  'silent connections: passes on those that send, and closes late ones and the oldest of too many',
  () =>
    withHeldTimers(async (expire) => {
      const received: string[] = [];
      const spoken: Socket[] = [];
      const silent = silentConnections(
        HELD,
        (socket, head) => {
          received.push(head.toString());
          spoken.push(socket);
        },
        3,
      );
      const server = createServer((socket) => silent.add(socket));
      const port = await listenOn(server, { host: '127.0.0.1', port: 0 }, '');
      const all = await connections(port, ['hello', '', '', '', '']);
      await all[1].closed;
      assert.is(all[4].socket.closed, false, 'the newest stays');
      expire();
      await Promise.all(all.slice(2).map(({ closed }) => closed));
      assert.equal(received, ['hello']);
      assert.is(all[0].socket.closed, false, 'a deadline for silence alone');
      const [[last]] = await Promise.all([connections(port, ['']), once(server, 'connection')]);
      silent.close();
      await last.closed;
      for (const socket of spoken) socket.destroy();
      server.close();
    }),
);

test('limits a log to one line per second', () => {
  const lines: unknown[] = [];
  const log = throttleLog((message, fields) => lines.push([message, fields]));
  for (let line = 0; line < 100; line++) log('noise', { line });
  assert.equal(lines, [['noise', { line: 0 }]]);
});

test.run();
