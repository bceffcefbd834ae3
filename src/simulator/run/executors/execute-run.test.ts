import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete } from '../../../graph/generators/index.ts';
import { clusterOf } from '../../engine/events/membership.fixture.ts';
import { broadcastOf } from '../../engine/events/run.fixture.ts';
import { findBuiltIn } from '../../model/protocols/protocols.ts';
import { executeTimedRun } from './execute-run.ts';

test('a run with slow events notices an abort after a few of them', async () => {
  const controller = new AbortController();
  let starts = 0;
  const slow = {
    start() {
      starts++;
      controller.abort();
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
    },
    publish() {},
    receive() {},
  };
  const host = broadcastOf(slow, { graph: complete(50) });
  const error = await executeTimedRun(host, 1, controller).catch((thrown) => thrown);
  assert.is(error, controller.signal.reason);
  assert.ok(starts <= 4, `${starts} events`);
});

test('a timed run fails at its limit of events', async () => {
  const host = clusterOf(findBuiltIn('swim'), 4);
  const error = await executeTimedRun(host, 1, { maxEvents: 100 }).catch((thrown) => thrown);
  assert.match(error.message, 'exceeds the limit of 100 events');
});

test.run();
