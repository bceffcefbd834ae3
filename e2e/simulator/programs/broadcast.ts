// node e2e/simulator/programs/broadcast.ts: checks that the broadcasts in Go and Rust deliver every item after a partition, that a
// seed gives the same runs on both runtimes and with any number of threads, and that sparse reads give the right times.
// Needs Go, Rust and deno.

import { exitCode, report } from '../../../testing/report.ts';
import { DENO, NODE } from '../../../testing/result-files.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';
import { buildExample, buildRustExample, gossip } from './examples.ts';

const RUNS = 4;
/** The last item is published at 4 s, and the partition ends at 8 s. */
const MIN_WAIT_MS = 4000;
const PARTITION = `--nodes 12 --peers 4 --items 5 --item-interval 1s --duration 20s --partition 0.5@0s-8s --loss 0.05 --repetitions ${RUNS}`;
const MANY_ITEMS =
  '--nodes 25 --peers 4 --latency regions --items 300 --item-interval 20ms --repetitions 1';
/** The largest error of a time with sparse reads, as a share of the exact time. */
const TOLERANCE = 0.05;

/** Returns the rows of the runs, as JSON. */
function run(module: string, flags: string, runtime = NODE): string {
  const results = temporaryFolder();
  gossip(
    ['run', '--protocol', module, ...flags.split(' '), '--seed', '1', '--results', results],
    runtime,
  );
  return gossip(['results', results, '--format', 'json']);
}

function checkPartition(language: string, module: string): void {
  const expected = run(module, `${PARTITION} --jobs 1`);
  const rows: { delivered: number; max_ms: number }[] = JSON.parse(expected);
  report(
    `${language}: every node receives every item`,
    rows.length === RUNS && rows.every(({ delivered }) => delivered === 1)
      ? []
      : [`delivered is ${rows.map(({ delivered }) => delivered)} in ${RUNS} runs`],
  );
  report(
    `${language}: the partition holds back the items`,
    rows.flatMap(({ max_ms }) => (max_ms >= MIN_WAIT_MS ? [] : `max_ms is ${max_ms}`)),
  );
  for (const [what, runtime, jobs] of [
    ['Node gives the same rows with 2 threads as with 1', NODE, 2],
    ['Deno gives the same rows with 1 thread', DENO, 1],
    ['Deno gives the same rows with 2 threads', DENO, 2],
  ] as const) {
    const actual = run(module, `${PARTITION} --jobs ${jobs}`, runtime);
    report(`${language}: ${what}`, actual === expected ? [] : actual.split('\n'));
  }
}

function checkReads(language: string, module: string): void {
  const [[sparse], [exact]] = [MANY_ITEMS, `${MANY_ITEMS} --read-interval 0ms`].map((flags) =>
    JSON.parse(run(module, flags)),
  );
  for (const outcome of ['delivered', 'mean_ms', 'delivery_p99_ms']) {
    report(
      `${language}: ${outcome} is ${sparse[outcome]} with reads every ${sparse.read_interval_ms} ms, and ${exact[outcome]} with exact reads`,
      sparse.read_interval_ms > 0 && Math.abs(sparse[outcome] / exact[outcome] - 1) <= TOLERANCE
        ? []
        : [`sparse reads must be within ${100 * TOLERANCE} %`],
    );
  }
}

const modules = { Go: buildExample('broadcast'), Rust: buildRustExample('batches') };
for (const [language, module] of Object.entries(modules)) {
  checkPartition(language, module);
  checkReads(language, module);
}
process.exitCode = exitCode();
