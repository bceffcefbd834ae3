import { parentPort } from 'node:worker_threads';
import { GossipError, withPlace } from '../../../base/errors/index.ts';
import { reportUncaught } from '../../../base/runtime/threads.ts';
import { loadSetup, parseSetup } from '../../model/setup.ts';
import { codeFromFiles } from '../../plugins/index.ts';
import { type CompletedRun, listRecordedBuffers } from '../../record/history.ts';
import { createExecutor } from './executor.ts';
import { type RecordingSetup, recordRounds } from './recording-executor.ts';
import type { ThreadReply, ThreadRequest } from './thread-executor.ts';

const port = parentPort!;
const executor = recordRounds(createExecutor());
let current: RecordingSetup | null = null;

reportUncaught();
port.on('message', async ({ setup, repetitions }: ThreadRequest) => {
  try {
    if (setup !== null)
      current = { ...setup, host: await loadSetup(parseSetup(setup.host), codeFromFiles) };
    const done = async (repetition: number, result: CompletedRun) => {
      const transferred = listRecordedBuffers(result).map(({ buffer }) => buffer as ArrayBuffer);
      reply({ repetition, result }, transferred);
    };
    await executor.executeAll(current!, repetitions, done, undefined, (share) => reply({ share }));
    reply({ over: true });
  } catch (error) {
    if (!(error instanceof GossipError)) return reply({ error });
    reply({ code: error.code, text: withPlace(error), reason: error.reason });
  }
});

function reply(message: ThreadReply, transferred: ArrayBuffer[] = []): void {
  port.postMessage(message, transferred);
}
