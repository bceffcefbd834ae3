import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { startTicker } from './ticker.ts';

const PERIOD = 200;

/** Starts a ticker in a fake time. `fire` lets its timer fire, late by some milliseconds. */
function start(onTick = () => {}) {
  let time = 1000;
  let timer = null;
  const ticks = [];
  const timers = {
    now: () => time,
    schedule(call, delay) {
      assert.is(timer, null, 'it has one timer');
      timer = { call, due: time + delay };
      return () => {
        timer = null;
      };
    },
  };
  const tick = (missed) => {
    ticks.push({ time, missed });
    onTick();
  };
  const stop = startTicker(PERIOD, tick, timers);
  function fire(late = 0) {
    const { call, due } = timer;
    timer = null;
    time = due + late;
    call();
  }
  return { ticks, fire, stop, due: () => timer?.due };
}

const assertClose = (actual, expected) =>
  assert.ok(Math.abs(actual - expected) < 1e-6, `${actual} is not ${expected}`);

test('phases are spread over the first period', () => {
  const phases = Array.from({ length: 1000 }, () => start().due() - 1000);
  assert.ok(phases.every((phase) => phase >= 0 && phase < PERIOD));
  assert.is(new Set(phases.map((phase) => Math.floor((10 * phase) / PERIOD))).size, 10);
});

test('ticks that were missed are dropped and counted', () => {
  const { ticks, fire, due } = start();
  const first = due();
  fire(10.5 * PERIOD);
  assert.equal(
    ticks.map(({ missed }) => missed),
    [10],
  );
  assertClose(due(), first + 11 * PERIOD);
});

test('however early or late timers fire, each period is taken or missed once', () => {
  const delays = fc.array(fc.integer({ min: -1, max: 5 * PERIOD }).map((late) => late + 0.25));
  const property = fc.property(delays, (lates) => {
    const { ticks, fire, due } = start();
    const first = due();
    for (const late of lates) {
      fire(late);
      assert.ok(due() > ticks.at(-1).time);
    }
    const periods = ticks.reduce((sum, { missed }) => sum + missed + 1, 0);
    assertClose(due(), first + periods * PERIOD);
  });
  fc.assert(property, { seed: 1 });
});

test('it leaves no timer when it is stopped, even by a tick', () => {
  const stopped = start();
  stopped.fire();
  stopped.stop();
  assert.is(stopped.due(), undefined);
  const stopping = start(() => stopping.stop());
  stopping.fire();
  assert.is(stopping.due(), undefined);
});

test.run();
