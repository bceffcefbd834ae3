import { parentPort } from 'node:worker_threads';
import { loadBehavior } from '../../../model/node/code.ts';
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
    if (setup !== null) current = await load(setup);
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

async function load({
  behavior,
  ...setup
}: NonNullable<ThreadRequest['setup']>): Promise<RecordingSetup> {
  if (behavior === null) return setup;
  const loaded = await loadBehavior(behavior, codeOfFiles);
  return { ...setup, host: { ...setup.host, behavior: loaded } };
}
