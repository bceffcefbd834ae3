/**
 * A process that executes one row of rounds.ts. Its arguments: the checkout whose sources it uses, a file for the input of
 * rounds.c, and the arguments of `gossip run`. It answers each number n with the repetitions 1 to n.
 */
import { globSync } from 'node:fs';
import module from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { RunResult } from '../../src/simulator/run/executors/tally.ts';
import { writeWords } from './c-loop.ts';

/** The results of the repetitions from 1, and the processor time of all in seconds. */
export interface Batch {
  readonly seconds: number;
  readonly results: readonly RunResult[];
}

// Each row starts a process, which would otherwise spend most of its time on removing types. Deno has its own cache.
module.enableCompileCache?.();
const [checkout, input, ...args] = process.argv.slice(2);
const load = (path: string) => import(pathToFileURL(join(checkout, 'src', path)).href);
const { COMMANDS }: typeof import('../../src/apps/cli/main.ts') = await load('apps/cli/main.ts');
const runCommand = await COMMANDS.run();
const { planFromFlags }: typeof import('../../src/apps/cli/run/plan-from-flags.ts') = await load(
  'apps/cli/run/plan-from-flags.ts',
);
// --beside may name a release in which the folder has its earlier name.
const [simulator] = globSync('{simulator,simulation}/index.ts', { cwd: join(checkout, 'src') });
const {
  createMeasurer,
  createExecutor,
  createRunSetup,
}: typeof import('../../src/simulator/index.ts') = await load(simulator);

const command = runCommand(() => {})
  .action(() => {})
  .parse(args, { from: 'user' });
const [{ plan }] = await planFromFlags(command.args, command.opts());
const notice = () => {};
const { signal } = new AbortController();
const measurer = createMeasurer({ jobs: 1, exact: false, sample: null, signal, notice });
const setup = await createRunSetup(plan, { history: 'none' }, 0, 0, { measurer, notice }, false);
const { graph, graphWords, seed } = setup.host;
const words = [seed, Math.floor(seed / 2 ** 32), ...graphWords];
const counts = [graph.nodeCount, graph.neighbors.length, words.length];
writeWords(input, [counts, words, graph.offsets, graph.neighbors]);

const executor = createExecutor();
process.on('message', async (count: number) => {
  const repetitions = Array.from({ length: count }, (_, index) => index + 1);
  const results: RunResult[] = [];
  const start = process.threadCpuUsage();
  await executor.executeAll!(setup, repetitions, async (repetition, result) => {
    results[repetition - 1] = result;
  });
  const { user, system } = process.threadCpuUsage(start);
  process.send!({ seconds: (user + system) / 1e6, results } satisfies Batch);
});
process.send!('ready');
