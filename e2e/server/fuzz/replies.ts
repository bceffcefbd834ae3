import { createServer } from 'node:net';
import fc from 'fast-check';
import { createSeal, type NoteInit } from '../../../src/member/wire/seal.ts';
import { listenOn } from '../../../src/server/listening.ts';
import { formatPeerMessage, readSealed } from '../../../src/transport/tcp/messages.ts';
import type { SealedMessage } from '../../../src/transport/transport.ts';
import { NAMES, notesOf, type Receiver } from './notes.ts';
import { send } from './send.ts';

const AT_ONCE = 100;

/** Starts a peer that a node can call under each of `NAMES`. It closes each connection until it turns hostile. */
export async function startPeer(peerToken: string) {
  const seals = new Map(NAMES.map((name) => [name, createSeal(name, [peerToken])]));
  const first = seals.get(NAMES[0])!;
  let answer: ((request: SealedMessage) => SealedMessage) | undefined;
  let replies = 0;
  const server = createServer((socket) => {
    let read = readSealed();
    socket.on('error', () => {});
    socket.on('data', (piece: Buffer) => {
      const received = read(piece);
      if (received === 'incomplete') return;
      if (answer === undefined || received.message === null) return void socket.destroy();
      read = readSealed();
      replies++;
      socket.write(formatPeerMessage(answer(received.message as SealedMessage), 'keep-alive'));
    });
  });
  const port = await listenOn(server, { host: '127.0.0.1', port: 0 }, 'port');

  return {
    address: `127.0.0.1:${port}`,
    replies: () => replies,
    close: () => server.close(),
    /** Makes it close each connection, until the returned function is called. */
    pause() {
      const paused = answer;
      answer = undefined;
      return () => (answer = paused);
    },
    /** Makes it reply with hostile notes that are validly sealed. Returns a function that makes the node call again. */
    turnHostile(receiver: Receiver, seed: number) {
      const notes = notesOf(receiver);
      const drawn: NoteInit[] = [];
      const tell = (note: NoteInit, seal = first) =>
        send(receiver.peerPort, Buffer.from(formatPeerMessage(seal.seal(note), 'close')));
      answer = (request) => {
        if (drawn.length === 0)
          drawn.push(...fc.sample(notes, { seed: seed * 1e6 + replies, numRuns: AT_ONCE }));
        const { to = '', checks = [] } = first.open(request)?.note ?? {};
        const seal = seals.get(to) ?? first;
        // No random report has the id of a doubt.
        for (const { name, id } of checks.slice(0, 1))
          void tell({ report: { name, id, closed: replies % 2 === 0 } }, seal);
        return seal.seal(drawn.pop()!, request);
      };
      return () => tell({});
    },
  };
}
