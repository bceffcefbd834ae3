import { status } from '@grpc/grpc-js';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../base/needs.fixture.ts';
import { watchProcesses } from './liveness.ts';
import { startProcesses } from './processes.ts';

needs(test, 'POSIX')(
  'names a killed host whose connection has closed before its exit is reported',
  async () => {
    const processes = await startProcesses(1);
    try {
      const [remote] = processes.remotes;
      await remote.client.describe({});
      const { watch } = watchProcesses([{ ...remote, name: 'the host' }], 10_000, () => 0);
      process.kill(processes.pids[0], 'SIGKILL');
      // Block the event loop while the host dies, so that the next call is written to the closed connection.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
      const call = Promise.reject(new Error('a peer failed'));
      const message = await watch('in round 1', call).catch((error) => error.message);
      assert.is(message, 'in round 1: the host was killed by SIGKILL');
    } finally {
      await processes.kill();
    }
  },
);

test('waits for the exit of a host whose stream was reset', async () => {
  const cause = { code: status.INTERNAL, details: 'Received RST_STREAM with code 2' };
  const fates = [null, null];
  const remote = {
    name: 'the host',
    client: { describe: () => Promise.reject(new Error('reset', { cause })) },
    fate: () => (fates.length > 0 ? fates.pop() : 'has exited'),
  };
  const { watch } = watchProcesses([remote], 600_000, () => 0);
  const failed = watch('in round 1', Promise.reject(new Error('a peer failed')));
  assert.is(await failed.catch(({ message }) => message), 'in round 1: the host has exited');
});

test.run();
