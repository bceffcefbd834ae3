import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { rebuildSimulation } from '../../analysis/results/index.ts';
import { inFolder } from '../../apps/cli/command.fixture.ts';
import { openCustomCode } from '../../apps/cli/flags/named-code.ts';
import { openStorage } from '../../storage/index.ts';
import { judgeTrace } from '../engine/live/judge.ts';
import { FACT } from '../engine/live/trace.ts';
import { parseManifest } from '../manifests/index.ts';
import { traceFile } from '../record/trace-file.ts';
import { manifestKey, traceKey } from '../results/index.ts';
import { evaluateStoredTrace, openTrace, storeTrace } from './live.ts';

const FLOOD = fileURLToPath(
  new URL('../../../testing/data/results/format-2/live-flood', import.meta.url),
);

/** Returns two measurements of one run: a stored one, and one in which nothing was delivered. */
async function measured() {
  const [folder] = readdirSync(FLOOD);
  const storage = await openStorage(FLOOD, {});
  const manifest = parseManifest((await storage.get(manifestKey(folder)))!, folder);
  const { executionOf } = await rebuildSimulation(storage, folder, manifest, {
    paths: [],
    strategies: openCustomCode({}),
    jobs: 1,
    signal: new AbortController().signal,
    notice: assert.unreachable,
  });
  const { setup, recorded } = await executionOf(0, 1);
  const place = { ...recorded.place, run: 1 };
  const one = await evaluateStoredTrace(storage, place, setup.host);
  const other = judgeTrace(setup.host, 1, { ...one.trace, facts: [] });
  assert.equal([one.spread.delivered, other.spread.delivered], [one.spread.pairs, 0]);
  return { place, host: setup.host, one, other };
}

test('a trace without a row stays, and decides the row', () =>
  inFolder({}, async (folder) => {
    const { place, host, one, other } = await measured();
    const storage = await openStorage(folder, {});
    assert.is(await storeTrace(storage, place, host, one), one);
    assert.equal(await storeTrace(storage, place, host, other), one);
    assert.equal(await evaluateStoredTrace(storage, place, host), one);
  }));

test('two runners that measure one run both get the outcomes of the trace that is stored', () =>
  inFolder({}, async (folder) => {
    const { place, host, one, other } = await measured();
    const kept = await Promise.all(
      [one, other].map(async (run) => storeTrace(await openStorage(folder, {}), place, host, run)),
    );
    const stored = await evaluateStoredTrace(await openStorage(folder, {}), place, host);
    assert.equal(kept, [stored, stored]);
  }));

test('an invalid trace is not replaced, and the error says what to do', () =>
  inFolder({}, async (folder) => {
    const { place, host, one } = await measured();
    const storage = await openStorage(folder, {});
    await storage.put(traceKey(place), 'damaged');
    const { message } = await storeTrace(storage, place, host, one).catch((error) => error);
    assert.match(
      message,
      /gz is not a valid trace: .*; remove the file, so that the live run is executed again$/,
    );
    assert.is(new TextDecoder().decode((await storage.get(traceKey(place)))!), 'damaged');
  }));

test('refuses a trace whose nodes or facts the simulation does not have', () =>
  inFolder({}, async (folder) => {
    const { place, host, one } = await measured();
    const storage = await openStorage(folder, {});
    const facts = [
      [1000, FACT.stream, 10, 0, 0, 215],
      [1000, FACT.stream, 1, 0, 1, 215],
      [1000, FACT.stream, 1, 0, 0, Number.NaN],
      [1000, FACT.deliver, 1, 0, 3, 0],
      [1000, FACT.publish, 1, 0, 3, 0],
      [1000, FACT.believe, 1, 0, 0, 0],
      [1000, FACT.change, 1, 0, 0, 5],
      [500_000, FACT.stream, 1, 0, 0, 215],
    ];
    for (const fact of facts) {
      const trace = { ...one.trace, facts: [Float64Array.from(fact)] };
      await storage.put(traceKey(place), traceFile(trace, place));
      const { message } = await evaluateStoredTrace(storage, place, host).catch((error) => error);
      assert.match(
        message ?? `accepted ${fact}`,
        /_trace\.csv\.gz.* of node \d+ at \d+ µs of run 1: /,
      );
    }
    const { message } = await openTrace(storage, place, 11).catch((error) => error);
    assert.match(message, /is not a trace of 11 nodes$/);
  }));

test.run();
