import { setImmediate as nextTurn } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ring } from '../../graph/generators/index.ts';
import { BASE } from '../../simulator/model/configuration.fixture.ts';
import { createProcessExecutor } from './process-executor.ts';
import { type Processes, startProcesses } from './processes.ts';

// Lost hosts are tested in e2e/hosts/lost-hosts.test.ts.
test('closing an executor during the start of its processes leaves none', async () => {
  let begun = null as Promise<Processes> | null;
  const executor = createProcessExecutor({
    nodesPerHost: 1,
    processes: 9,
    runsAtOnce: 1,
    retries: 2,
    notice() {},
    start(count, signal) {
      begun = startProcesses(count, { signal });
      return begun;
    },
  });
  const setup = {
    host: { ...BASE, graph: ring(9) },
    run: { maxRounds: 10, aggregate: BASE.aggregate },
  };
  const outcome = executor.execute(setup, 1).catch((error: Error) => error.message);
  while (begun === null) await nextTurn();
  await executor.close();
  assert.is(await outcome, 'the executor is closed');
  assert.is(
    await begun.then(
      () => 'started',
      () => 'ended',
    ),
    'ended',
  );
});

test.run();
