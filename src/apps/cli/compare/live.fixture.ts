import { Command } from 'commander';
import { hostsOf, runOnHosts } from '../../../simulator/engine/live/hosts.fixture.ts';
import { createMeasurer, runSimulations } from '../../../simulator/index.ts';
import { openStorageToWrite } from '../../../storage/index.ts';
import { wordsOf } from '../command.fixture.ts';
import { runOptions } from '../flags/run-flags.ts';
import { planFromFlags } from '../run/plan-from-flags.ts';

/**
 * For tests: stores a measurement whose hosts have virtual clocks, and returns its folders.
 *
 * @param flags those of `gossip run`, separated by spaces
 * @param options `delayOf` returns by how many microseconds timers fire late in a run, and `latency` the one between two hosts
 */
export async function measure(results: string, flags: string, options = {}): Promise<string[]> {
  const { delayOf = (_run, _protocol) => 0, latency = (a, b, _run) => 50 + 1000 * (a + b) } =
    options;
  const parsed = runOptions(new Command()).parse(['--live', ...wordsOf(flags)], { from: 'user' });
  const plans = (await planFromFlags([], parsed.opts())).map(({ plan }) => plan);
  const { signal } = new AbortController();
  const quiet = { signal, notice() {}, jobs: 1, sample: null };
  const storage = await openStorageToWrite(results, {}, quiet);
  for (const plan of plans) {
    async function executeLive({ host }, repetition) {
      const hosts = hostsOf(host, (a, b) => latency(a, b, repetition));
      const delay = delayOf(repetition, plan.spec.protocol);
      return runOnHosts(host, { hosts, repetition, wakeAt: (_, due) => due + delay });
    }
    await runSimulations([plan], {
      ...quiet,
      storage,
      history: null,
      timestamp: '2026-01-01-00-00-00',
      onRun() {},
      measurer: createMeasurer({ ...quiet, exact: true }),
      processes: {
        refuse() {},
        createExecutor: async () => ({ atOnce: 1, executeLive, close() {} }),
      },
    });
  }
  return plans.map(({ folder }) => `${results}/${folder}`);
}
