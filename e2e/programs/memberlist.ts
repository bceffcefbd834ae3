// node e2e/programs/memberlist.ts [NODES [RUNS]]: runs the real hashicorp/memberlist beside swim, in one
// `gossip compare`, and checks that both detect crashes equally fast. Needs Go.
import type { Interval } from '../../src/base/statistics/index.ts';
import { exitCode, report } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import { buildExample, gossip } from './examples.ts';

/** The largest accepted difference between the mean detection times, as a share of memberlist's. */
const TOLERANCE = 0.1;
const OUTCOMES = ['first_dead_ms', 'all_dead_ms'];
const LOSSES = [0, 0.05];

interface Row {
  readonly name: string;
  readonly settings: { readonly loss?: number };
  readonly outcomes: Record<string, { mean: number; interval: Interval | null }>;
}

// With three crashes at 16 nodes, a run's detection time has a standard deviation of about 10 %. With 30 runs, the
// standard error of a difference is 2.5 %, so the tolerance is four standard errors.
const [nodes = '16,64', runs = '30'] = process.argv.slice(2);
// A node that misses both the confirmations of a suspicion and the death waits for its own timeout, which is up to 43 s
// at 64 nodes. Shorter runs would leave out these slow detections.
const flags = `--nodes ${nodes} --loss ${LOSSES} --crash 3@2s --latency 5ms --warm-up 12s --duration 50s --repetitions ${runs} --seed 1`;
const protocols = ['--protocol', `${buildExample('memberlist')},swim`];
const { graphs }: { graphs: { conditions: { nodes: number }; rows: Row[] }[] } = JSON.parse(
  gossip([
    'compare',
    ...protocols,
    ...flags.split(' '),
    '--format',
    'json',
    '--results',
    temporaryFolder(),
  ]),
);

for (const nodeCount of nodes.split(',').map(Number)) {
  for (const loss of LOSSES) {
    const rows = graphs
      .filter(({ conditions }) => conditions.nodes === nodeCount)
      .flatMap((graph) => graph.rows)
      .filter(({ settings }) => (settings.loss ?? 0) === loss);
    const [real, model] = ['memberlist', 'swim'].map(
      (protocol) => rows.find(({ name }) => name === protocol)!.outcomes,
    );
    const place = `${nodeCount} nodes, loss ${loss}`;
    report(
      `${place}: share of detected crashes is ${real.detected.mean} with memberlist, ${model.detected.mean} with swim`,
      real.detected.mean === 1 && model.detected.mean === 1 ? [] : ['both must be 1'],
    );
    for (const outcome of OUTCOMES) {
      const difference = model[outcome].mean / real[outcome].mean - 1;
      report(
        `${place}: ${outcome} is ${format(real[outcome])} with memberlist, ${format(model[outcome])} with swim (${(100 * difference).toFixed(1)} %)`,
        Math.abs(difference) <= TOLERANCE ? [] : [`the tolerance is ${100 * TOLERANCE} %`],
      );
    }
  }
}
process.exitCode = exitCode();

/** Formats a mean with half the width of its 95 % confidence interval, if there are enough runs for one. */
function format({ mean, interval }: Row['outcomes'][string]): string {
  const margin = interval === null ? '' : ` ± ${Math.round((interval.high - interval.low) / 2)}`;
  return `${Math.round(mean)}${margin}`;
}
