import { availableParallelism } from 'node:os';
import { Option } from 'commander';
import { integerFlag } from './flags.ts';

/** Creates `--jobs`. Its help is the same on every machine, because the manual has a copy. */
export function createJobsOption(): Option {
  return new Option('--jobs <n>', 'number of worker threads')
    .argParser(integerFlag(1, 1024))
    .default(availableParallelism(), 'one per core');
}
