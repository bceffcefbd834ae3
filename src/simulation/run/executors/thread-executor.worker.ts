import { parentPort } from 'node:worker_threads';
import { GossipError, withPlace } from '../../../base/errors/index.ts';
import { explainUncaught } from '../../../base/plugins/uncaught.ts';
import { loadSetup, parseSetup } from '../../../model/setup.ts';
import { codeFromFiles } from '../../plugins/index.ts';
import { type CompletedRun, listRecordedBuffers } from '../../record/history.ts';
import { createExecutor } from './executor.ts';
import { type RecordingSetup, recordRounds } from './recording-executor.ts';
import type { ThreadReply, ThreadRequest } from './thread-executor.ts';

const port = parentPort!;
const executor = recordRounds(createExecutor());
let current: RecordingSetup | null = null;
/** An error of a promise or a timer. It may come between two requests, so it also fails all later ones. */
let uncaught: unknown;

port.on('message', async ({ setup, repetitions }: ThreadRequest) => {
  if (uncaught !== undefined) return fail(uncaught);
  try {
    if (setup !== null)
      current = { ...setup, host: await loadSetup(parseSetup(setup.host), codeFromFiles) };
    const done = async (repetition: number, result: CompletedRun) => {
      if (uncaught !== undefined) throw uncaught;
      const transferred = listRecordedBuffers(result).map(({ buffer }) => buffer as ArrayBuffer);
      reply({ repetition, result }, transferred);
    };
    await executor.executeAll(current!, repetitions, done, undefined, (share) => reply({ share }));
    reply({ over: true });
  } catch (error) {
    fail(error);
  }
});

// Deno would pass such an error to the main thread without the stack that tells whose code it is.
process.on('uncaughtException', (error) => {
  uncaught = explainUncaught(error) ?? error;
  fail(uncaught);
});

function fail(error: unknown): void {
  if (error instanceof GossipError)
    reply({ code: error.code, text: withPlace(error), reason: error.reason });
  else reply({ error });
}

function reply(message: ThreadReply, transferred: ArrayBuffer[] = []): void {
  port.postMessage(message, transferred);
}
