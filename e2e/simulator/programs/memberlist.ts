// node e2e/simulator/programs/memberlist.ts [all | TEXT]: runs the real hashicorp/memberlist beside swim, in one `gossip compare`
// for each case, and checks that they agree. `all` adds the slower cases, and TEXT selects cases by their flags. Needs Go.
import { type Interval, shareInterval } from '../../../src/base/statistics/index.ts';
import { exitCode, report } from '../../../testing/report.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';
import { buildExample, gossip } from './examples.ts';

/** Two means agree if they differ by at most this share of memberlist's, or if their 95 % intervals overlap. */
const TOLERANCE = 0.1;

interface Estimate {
  readonly mean: number | null;
  readonly interval: Interval | null;
  /** Without a mean: the estimate from the runs that have a value. */
  readonly partial?: Estimate & { readonly runs: number };
}

interface Row {
  readonly name: string;
  readonly runs: number;
  readonly converged: number;
  readonly outcomes: Record<string, Estimate>;
}

interface Case {
  readonly flags: string;
  /** `converged` is the share of runs whose views are right at the end. */
  readonly outcomes: readonly string[];
  readonly isSlow?: boolean;
  readonly runs?: number;
  /** How many runs may end before they have a value. The means then leave them out. Default: 0. */
  readonly unfinished?: number;
  /** The protocol to compare with. Default: swim. */
  readonly model?: string;
}

const DETECTION = ['detected', 'first_dead_ms', 'all_dead_ms'];
const LEAVES = ['leaves_known', 'all_left_ms', 'mistaken_leaves'];
const ROLLOUT = '--nodes 12 --rolling-restart all@2s:batch=2:wait=5s';
/** Among 10 nodes, 17 packets a second with 6 such items each can send about 13 new items 8 times. */
const BROADCASTS = '--nodes 10 --parameter broadcasts=true --item-size 200B';
const SPREAD = ['delivered', 'mean_ms', 'duplicates', 'queue_peak', 'queue_drops'];
const RETURN = ['converged', 'agreed_ms', 'false_deaths', 'wrong_views'];
const SPLIT = '--nodes 12 --partition 0.5@2s-92s --duration 200s';

const CASES: readonly Case[] = [
  // A node that misses both the confirmations of a suspicion and the death waits for its own timeout, which is up to 43 s
  // at 64 nodes. Shorter runs would leave out these slow detections.
  ...[16, 64].flatMap((nodes) =>
    [0, 0.05].map((loss) => ({
      flags: `--nodes ${nodes} --loss ${loss} --crash 3@2s --warm-up 12s --duration 50s`,
      outcomes: DETECTION,
      isSlow: nodes > 16 || loss === 0,
    })),
  ),
  { flags: '--nodes 12 --leave 3@2s --duration 10s', outcomes: LEAVES },
  { flags: '--nodes 12 --restart 1@2s-22s --duration 30s', outcomes: ['agreed_ms'], isSlow: true },
  { flags: `${ROLLOUT}:down=5s:leave=true --duration 70s`, outcomes: [...LEAVES, 'agreed_ms'] },
  // These nodes return while they are suspected. Agreement waits for the end of suspicions, which the library cannot report.
  {
    flags: `${ROLLOUT}:down=5s --duration 65s`,
    outcomes: ['false_deaths', 'agreed_ms'],
    model: 'swim-as-observed',
    // Rarely, the two nodes of the last batch miss each other's return.
    unfinished: 1,
  },
  { flags: `${ROLLOUT}:down=15s --duration 125s`, outcomes: DETECTION, isSlow: true },
  {
    flags: '--nodes 50 --loss 0.02 --rolling-restart all@0s:batch=10:down=60s:wait=10s:leave=true',
    outcomes: ['leaves_known', 'mistaken_leaves', 'false_deaths'],
    isSlow: true,
    runs: 10,
  },
  {
    flags: '--nodes 12 --partition 0.5@2s-22s --duration 150s',
    outcomes: ['converged'],
    isSlow: true,
  },
  {
    flags: '--nodes 3 --partition 1@2s-12s --duration 150s',
    outcomes: ['converged'],
    isSlow: true,
  },
  ...[
    '--items 50 --item-interval 210ms --duration 20s',
    '--items 400 --item-interval 25ms --duration 40s',
    '--items 400 --item-interval 10ms --duration 10s --parameter broadcastQueue=32',
    '--items 400 --item-interval 10ms --duration 70s --parameter broadcastQueue=32 --loss 0.05',
    '--items 400 --item-interval 25ms --duration 20s --parameter broadcastQueue=32 --parameter pruneInterval=5s',
  ].map((load, index) => ({
    flags: `${BROADCASTS} ${load}`,
    outcomes: SPREAD,
    isSlow: index !== 2,
    runs: 20,
  })),
  {
    flags: '--nodes 10 --parameter broadcasts=true --item-size 1500B --items 10 --duration 150s',
    outcomes: ['delivered', 'mean_ms', 'queue_peak'],
    isSlow: true,
  },
  // The state of 40 kB exceeds TCP's first window. The node joins after periodic push-pulls have repaired what gossip
  // missed, or the few runs whose contact lacks an item would decide the mean. It is not n0, through which the program
  // forms its cluster.
  {
    flags: `${BROADCASTS} --items 200 --item-interval 100ms --join name=9@90s --duration 100s`,
    outcomes: ['caught_up', 'catch_up_ms'],
    isSlow: true,
    runs: 20,
  },
  ...[
    '--restart 1@2s-4s:address=new',
    '--restart 1@2s-4s:address=new --parameter reclaimTime=1s',
    '--restart 1@2s-22s:address=new',
    '--restart 1@2s-22s:address=new --parameter reclaimTime=1s',
    '--leave 1@2s-7s:address=new',
    '--leave 1@2s-7s:address=new --parameter reclaimTime=1s',
    '--restart 1@2s-4s:address=new --parameter randomNames=true',
    '--rolling-restart all@2s:batch=2:wait=5s:address=new:leave=true',
  ].map((fault, index) => ({
    flags: `--nodes 8 ${fault} --duration 150s`,
    outcomes: RETURN,
    isSlow: index > 0,
  })),
  ...['rejoinInterval=30s --parameter rejoinSeeds=2', 'rejoinInterval=60s'].map((seeds, index) => ({
    flags: `${SPLIT} --parameter ${seeds}`,
    outcomes: ['converged', 'agreed_ms', 'wrong_views'],
    isSlow: index > 0,
  })),
];

const wanted = process.argv.at(2);
const common =
  '--preset memberlist --latency 5ms --seed 1 --format json --protocols e2e/simulator/programs/protocols';
const library = buildExample('memberlist');
for (const { flags, outcomes, isSlow, runs = 40, unfinished = 0, model: name = 'swim' } of CASES) {
  if (wanted === undefined ? isSlow : wanted !== 'all' && !flags.includes(wanted)) continue;
  const words = [
    '--protocol',
    `${library},${name}`,
    ...`${flags} ${common} --repetitions ${runs}`.split(' '),
    '--results',
    temporaryFolder(),
  ];
  const [{ rows }]: { rows: Row[] }[] = JSON.parse(gossip(['compare', ...words])).graphs;
  for (const outcome of outcomes) {
    const [real, model] = ['memberlist', 'swim'].map((protocol) =>
      readEstimate(rows.find((row) => row.name.startsWith(protocol))!, outcome, unfinished),
    );
    report(
      `${flags}: ${outcome} is ${format(real)} with memberlist, ${format(model)} with ${name}`,
      agree(real, model)
        ? []
        : [`they differ by more than ${100 * TOLERANCE} % and their intervals`],
    );
  }
}
process.exitCode = exitCode();

function readEstimate(
  { converged, runs, outcomes }: Row,
  outcome: string,
  unfinished: number,
): Estimate {
  if (outcome === 'converged')
    return { mean: converged / runs, interval: shareInterval(converged, runs) };
  const { partial } = outcomes[outcome];
  return partial && partial.runs + unfinished >= runs ? partial : outcomes[outcome];
}

function agree(real: Estimate, model: Estimate): boolean {
  if (real.mean === null || model.mean === null) return false;
  if (Math.abs(model.mean - real.mean) <= TOLERANCE * real.mean) return true;
  const first = real.interval;
  const second = model.interval;
  return first !== null && second !== null && first.low <= second.high && second.low <= first.high;
}

/** Formats a mean with half the width of its 95 % confidence interval, if it has one. */
function format({ mean, interval }: Estimate): string {
  const round = (value: number) => Number(value.toPrecision(3));
  if (mean === null) return 'missing';
  return `${round(mean)}${interval === null ? '' : ` ± ${round((interval.high - interval.low) / 2)}`}`;
}
