import type { Test } from 'uvu';

/**
 * Declares a test that needs seconds of CPU time, for example to reach a real limit or to start several processes:
 * `slow(test)('name', …)`. By default it is skipped. With GOSSIP_RUNS=slow, which the suite `slow` sets, the other tests
 * of its file are skipped instead. With GOSSIP_RUNS=full, all of them run.
 */
export function slow<Context>(test: Test<Context>): Test<Context>['only'] {
  if (process.env.GOSSIP_RUNS === 'full') return test;
  return process.env.GOSSIP_RUNS === 'slow' ? test.only : test.skip;
}
