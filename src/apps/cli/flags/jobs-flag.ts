import { availableParallelism } from 'node:os';
import { Option } from 'commander';
import { integerFlag } from './flags.ts';

/** Creates `--jobs`. Its help text must not depend on the machine, because the manual contains a copy of the help. */
export function createJobsOption(): Option {
  return new Option('--jobs <n>', 'number of worker threads')
    .argParser(integerFlag(1, 1024))
    .default(availableParallelism(), 'one per core');
}
