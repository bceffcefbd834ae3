import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError } from '../errors/errors.ts';
import { startThread } from './threads.ts';

for (const [what, end, said] of [
  [
    'runs out of memory',
    { code: 'ERR_WORKER_OUT_OF_MEMORY' },
    /^a thread ran out of memory: .*--max-old-space-size=.*lower "jobs"/,
  ],
  ['ends', null, /^a thread exited with code \d+ before its work was done$/],
] as const) {
  test(`a thread that ${what} is an error in words`, async () => {
    const failed = Promise.withResolvers<unknown>();
    const thread = startThread(
      'src/simulator/run/executors/thread-executor.worker',
      null,
      assert.unreachable,
      failed.resolve,
    );
    if (end !== null) thread.emit('error', Object.assign(new Error(), end));
    await thread.terminate();
    const error = await failed.promise;
    assert.instance(error, GossipError);
    assert.match((error as GossipError).message, said);
  });
}

test.run();
