import { parentPort } from 'node:worker_threads';
import { loadSetup, parseSetup } from '../../../model/setup.ts';
import { codeOfFiles } from '../../plugins/index.ts';
import { piecesOf } from '../../record/history.ts';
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
    await player.playAll(current!, repetitions, async (repetition, result) => {
      reply(
        { repetition, result },
        piecesOf(result).map(({ buffer }) => buffer as ArrayBuffer),
      );
    });
    reply({ over: true });
  } catch (error) {
    reply({ error });
  }
});

function reply(message: ThreadReply, moved: ArrayBuffer[] = []): void {
  port.postMessage(message, moved);
}
