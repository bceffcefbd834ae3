import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { search } from './search.ts';
import { NOTHING } from './series.ts';

test('the first series with a violation counts, whichever ends first, and later ones are abandoned', async () => {
  const startWorker = (signal) => ({
    async runSeries({ index }, onRun) {
      this.index = index;
      onRun({ ...NOTHING, runs: 1 });
      if (index < 2) await setImmediate();
      if (index === 3) await once(signal, 'abort');
      signal.throwIfAborted();
      return { ...NOTHING, runs: 2, failing: index === 0 ? null : { index } };
    },
  });
  const { signal } = new AbortController();
  const { tried, finder } = await search({
    seed: 1,
    runs: 600,
    budget: 1e6,
    jobs: 4,
    signal,
    startWorker,
  });
  assert.equal(
    [tried.runs, tried.unfinished, tried.failing, finder.index],
    [4, 0, { index: 1 }, 1],
  );
});

test.run();
