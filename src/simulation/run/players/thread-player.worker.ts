import { parentPort } from 'node:worker_threads';
import { GossipError } from '../../../base/errors/index.ts';
import { loadSetup, parseSetup } from '../../../model/setup.ts';
import { codeOfFiles } from '../../plugins/index.ts';
import { type PlayedRun, piecesOf } from '../../record/history.ts';
import { createPlayer } from './player.ts';
import { type RecordingSetup, recordRounds } from './recording-player.ts';
import type { ThreadReply, ThreadRequest } from './thread-player.ts';

const port = parentPort!;
const player = recordRounds(createPlayer());
let current: RecordingSetup | null = null;

port.on('message', async ({ setup, repetitions }: ThreadRequest) => {
  try {
    if (setup !== null)
      current = { ...setup, host: await loadSetup(parseSetup(setup.host), codeOfFiles) };
    const done = async (repetition: number, result: PlayedRun) => {
      const moved = piecesOf(result).map(({ buffer }) => buffer as ArrayBuffer);
      reply({ repetition, result }, moved);
    };
    await player.playAll(current!, repetitions, done, undefined, (share) => reply({ share }));
    reply({ over: true });
  } catch (error) {
    if (!(error instanceof GossipError)) return reply({ error });
    reply({ code: error.code, message: error.message, reason: error.reason });
  }
});

function reply(message: ThreadReply, moved: ArrayBuffer[] = []): void {
  port.postMessage(message, moved);
}
