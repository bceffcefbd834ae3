// node e2e/programs/broadcast.ts: checks that the Go broadcast delivers every item after a partition, and that a seed
// gives the same runs on both runtimes and with any number of threads. Needs Go and deno.
import { DENO, NODE } from '../../testing/played-files.ts';
import { exitCode, report } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import { buildExample, gossip } from './examples.ts';

const RUNS = 4;
/** The last item is published at 4 s, and the partition ends at 8 s. */
const MIN_WAIT_MS = 4000;
const FLAGS = `--nodes 12 --peers 4 --items 5 --item-interval 1s --duration 20s --partition 0.5@0s-8s --loss 0.05 --repetitions ${RUNS} --seed 1`;

const protocol = ['--protocol', buildExample('broadcast')];

/** Returns the rows of the runs, as JSON. */
function run(runtime: readonly string[], jobs: number): string {
  const results = temporaryFolder();
  gossip(
    ['run', ...protocol, ...FLAGS.split(' '), '--jobs', `${jobs}`, '--results', results],
    runtime,
  );
  return gossip(['results', results, '--format', 'json']);
}

const expected = run(NODE, 1);
const rows: { delivered: number; max_ms: number }[] = JSON.parse(expected);
report(
  'every node receives every item',
  rows.length === RUNS && rows.every(({ delivered }) => delivered === 1)
    ? []
    : [`delivered is ${rows.map(({ delivered }) => delivered)} in ${RUNS} runs`],
);
report(
  'the partition holds back the items',
  rows.flatMap(({ max_ms }) => (max_ms >= MIN_WAIT_MS ? [] : `max_ms is ${max_ms}`)),
);
for (const [what, runtime, jobs] of [
  ['Node gives the same rows with 2 threads as with 1', NODE, 2],
  ['Deno gives the same rows with 1 thread', DENO, 1],
  ['Deno gives the same rows with 2 threads', DENO, 2],
] as const) {
  const actual = run(runtime, jobs);
  report(what, actual === expected ? [] : actual.split('\n'));
}
process.exitCode = exitCode();
