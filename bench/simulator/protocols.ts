/** Measures the timed protocols as whole commands, in turn with those of another checkout. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { median } from '../../src/base/statistics/index.ts';
import { csvRecords } from '../../src/simulator/results/index.ts';
import { row } from './events.ts';

/** The flags of `gossip run` for each row. */
export const PROTOCOL_ROWS: Readonly<Record<string, string>> = {
  flood: '--nodes 10000 --protocol flood --latency regions',
  gossipsub: '--nodes 10000 --protocol gossipsub --latency regions',
  plumtree: '--nodes 10000 --protocol plumtree --latency regions',
  'push-pull': '--nodes 100000 --protocol push-pull --latency 50ms',
  'swim-partition': '--nodes 500 --protocol swim --partition 0.5@10s-40s',
  'swim-loss': '--nodes 500 --protocol swim --loss 0.2 --crash 1@10s',
};
/** Rows that run only if they are named. */
export const MORE_PROTOCOL_ROWS: Readonly<Record<string, string>> = {
  'flood-loss': '--nodes 10000 --protocol flood --latency regions --loss 0.01',
  'gossipsub-loss': '--nodes 10000 --protocol gossipsub --latency regions --loss 0.01',
  'gossipsub-large': '--nodes 100000 --protocol gossipsub --latency regions',
  'swim-large': '--nodes 10000 --protocol swim --crash 1@10s',
  'swim-half': '--nodes 1000 --protocol swim --crash 0.5@10s',
  'swim-quiet': '--nodes 500 --protocol swim',
  scuttlebutt: '--nodes 500 --protocol scuttlebutt',
  hyparview: '--nodes 10000 --protocol hyparview --crash 1@10s',
  'plumtree-hyparview': '--nodes 10000 --protocol plumtree+hyparview',
};
/** A command that does almost nothing but start. */
const START_UP = '--nodes 4 --peers 2 --items 1 --protocol flood';
/** A row is repeated until it has reached both limits, because the times of short commands vary the most. */
const MIN_PAIRS = 3;
const MIN_SECONDS = 10;
/** A ratio to another checkout has to show differences of a few percent. */
const MIN_SECONDS_BESIDE = 90;

const once = (flags: string): string[] => [
  ...flags.split(' '),
  '--repetitions',
  '1',
  '--seed',
  '1',
];

/** Makes a process print its CPU time and peak memory as its last line. */
export const REPORT_USAGE =
  'data:text/javascript,process.on("exit",()=>console.error("\\n"+JSON.stringify(process.resourceUsage())))';

interface Usage {
  /** CPU time of all threads, in seconds. */
  readonly seconds: number;
  /** Peak resident memory, in MiB. */
  readonly peak: number;
  /** The folder of the simulation. */
  readonly results: string;
}

/**
 * Prints the CPU time and memory of rows, without the time to start. Both checkouts repeat the manifest that the other
 * one has written, so they do the same work even if defaults have changed. If the rules have changed, each repeats its
 * own manifest, because the other's would measure the code that only repeats stored results.
 *
 * @param folder a temporary folder
 */
export function measureProtocols(names: readonly string[], folder: string, beside?: string): void {
  // Reading a stored graph costs more than generating it, so the run that writes the manifest is not compared.
  const commandsFor = (flags: string): Record<string, string[]> => {
    if (!beside) return { '.': once(flags) };
    const [ours, theirs] = ['.', beside].map((checkout) =>
      join(runIn(checkout, once(flags), folder).results, 'manifest.json'),
    );
    const rulesOf = (manifest: string) => JSON.parse(readFileSync(manifest, 'utf8')).rules;
    const repeated = rulesOf(ours) === rulesOf(theirs) ? theirs : ours;
    return { '.': ['--from', repeated], [beside]: ['--from', theirs] };
  };
  const starting = commandsFor(START_UP);
  const run = (checkout: string, commands: Record<string, string[]>) => {
    // The speed of a shared machine drifts, so each command has its own measurement of the start.
    const startUp = runIn(checkout, starting[checkout], folder).seconds;
    const usage = runIn(checkout, commands[checkout], folder);
    return { ...usage, seconds: usage.seconds - startUp };
  };
  console.log('\nWhole commands with one run. Medians; seconds of CPU, less those to start.');
  row(
    'row',
    'runs',
    'seconds',
    'peak MiB',
    ...(beside ? ['speed-up', 'memory ratio', 'same outcomes'] : []),
  );
  for (const name of names) {
    const commands = commandsFor({ ...PROTOCOL_ROWS, ...MORE_PROTOCOL_ROWS }[name]);
    const ours: Usage[] = [];
    const theirs: Usage[] = [];
    const end = performance.now() + 1000 * (beside ? MIN_SECONDS_BESIDE : MIN_SECONDS);
    while (ours.length < MIN_PAIRS || performance.now() < end) {
      if (beside) theirs.push(run(beside, commands));
      ours.push(run('.', commands));
    }
    const seconds = median(ours.map((usage) => usage.seconds)).toFixed(2);
    const peak = median(ours.map((usage) => usage.peak)).toFixed(0);
    row(name, ours.length, seconds, peak, ...(beside ? compare(ours, theirs) : []));
  }
}

/** Returns the cells that compare pairs of runs: speed-up, memory ratio, and whether all outcomes are the same. */
function compare(ours: readonly Usage[], theirs: readonly Usage[]): string[] {
  return [
    median(ours.map(({ seconds }, pair) => theirs[pair].seconds / seconds)).toFixed(2),
    median(ours.map(({ peak }, pair) => peak / theirs[pair].peak)).toFixed(2),
    ours.every((usage, pair) => haveSameOutcomes(usage, theirs[pair])) ? 'yes' : 'no',
  ];
}

function runIn(cwd: string, flags: readonly string[], folder: string): Usage {
  const results = mkdtempSync(join(folder, 'results-'));
  const command = ['bin/gossip.js', 'run', ...flags, '--jobs', '1', '--results', results];
  const { status, stderr } = spawnSync(process.execPath, ['--import', REPORT_USAGE, ...command], {
    cwd,
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`gossip run ${flags.join(' ')} failed in ${cwd}: ${stderr}`);
  const usage: NodeJS.ResourceUsage = JSON.parse(stderr.trim().split('\n').at(-1)!);
  return {
    seconds: (usage.userCPUTime + usage.systemCPUTime) / 1e6,
    peak: usage.maxRSS / 1024,
    results: join(results, readdirSync(results)[0]),
  };
}

/** Compares the cells of runs.csv that both checkouts write. A later release can have more columns. */
function haveSameOutcomes(ours: Usage, theirs: Usage): boolean {
  const [cells, others] = [ours, theirs].map(({ results }) => {
    const [header, values] = csvRecords(readFileSync(join(results, 'runs.csv'), 'utf8'));
    return new Map(header!.map((column, index) => [column, values![index]]));
  });
  // The rules are part of the id.
  others.delete('id');
  return others.entries().every(([column, value]) => (cells.get(column) ?? value) === value);
}
