/**
 * Measures what the reads of a program cost, with the example broadcast in Go on 25 nodes with 4 peers: the CPU time of
 * whole commands beside a release with only exact reads, and the share of a run that reads take. Needs Go and git.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { buildExample, gossip } from '../../e2e/simulator/programs/examples.ts';
import { broadcastOf } from '../../src/simulator/engine/events/run.fixture.ts';
import { createTimedRun } from '../../src/simulator/engine/events/run.ts';
import type { PolledProtocol } from '../../src/simulator/model/protocols/polled-protocol.ts';
import { generateNodesGraph } from '../../src/simulator/networks/nodes-graph.ts';
import { loadWasmProtocol } from '../../src/simulator/programs/index.ts';
import { exitCode, report } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';

const EXACT_RELEASE = 'b7a8d986';
const MAX_READ_SHARE = 1 / 3;
const FLAGS =
  '--nodes 25 --peers 4 --latency 100ms --item-interval 20ms --repetitions 1 --jobs 1 --seed 1';
/** Prints the CPU time of a process that exits, in microseconds. */
const PRINT_CPU = `data:text/javascript,process.on('exit', () => {
  const { user, system } = process.cpuUsage(); console.log(user + system);
})`;

const module = buildExample('broadcast');

/** Returns the CPU seconds of a whole command, and the resolution of its times in milliseconds. */
function measureCommand(checkout: string, items: number): { seconds: number; resolution: number } {
  const results = temporaryFolder();
  const output = gossip(
    ['run', '--protocol', module, ...FLAGS.split(' '), '--items', `${items}`, '--results', results],
    [process.execPath, '--import', PRINT_CPU, join(checkout, 'bin/gossip.js')],
  );
  const [run] = JSON.parse(gossip(['results', results, '--format', 'json']));
  return {
    seconds: Number(output.trimEnd().split('\n').at(-1)) / 1e6,
    resolution: run.read_interval_ms ?? 0,
  };
}

/** Returns the share of one run's time that goes into reading nodes and searching their messages. */
function measureReadShare(items: number, resolution: number): number {
  const protocol = loadWasmProtocol(readFileSync(module)) as PolledProtocol;
  let reading = 0;
  const timed =
    <Given, Result>(work: (given: Given) => Result) =>
    (given: Given) => {
      const begin = performance.now();
      const result = work(given);
      reading += performance.now() - begin;
      return result;
    };
  const { time, ...configuration } = broadcastOf(
    { ...protocol, readItems: timed(protocol.readItems), findItems: timed(protocol.findItems) },
    {
      graph: generateNodesGraph({ nodes: 25, peers: 4, isListed: true }, 1).graph,
      start: { kind: 'source', source: 'random' },
      latency: { kind: 'constant', delay: 100_000 },
      items,
      interval: 20_000,
    },
  );
  const begin = performance.now();
  const readInterval = 1000 * resolution;
  createTimedRun({ ...configuration, time: { ...time!, readInterval } }, 1).advance(Infinity);
  return reading / (performance.now() - begin);
}

function checkOut(commit: string): string {
  const folder = temporaryFolder();
  const archive = join(folder, 'release.tar');
  execFileSync('git', ['archive', '--output', archive, commit]);
  execFileSync('tar', ['-xf', archive, '-C', folder]);
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'));
  return folder;
}

const release = checkOut(EXACT_RELEASE);
for (const items of [100, 1000, 3000]) {
  const perItem = (seconds: number) =>
    `${((1000 * seconds) / items).toFixed(1)} ms of CPU per item`;
  const { seconds, resolution } = measureCommand('.', items);
  const share = measureReadShare(items, resolution);
  const exact =
    items > 1000 ? '' : `; ${EXACT_RELEASE}: ${perItem(measureCommand(release, items).seconds)}`;
  report(
    `${items} items: ${perItem(seconds)}, a resolution of ${resolution} ms, ${Math.round(100 * share)} % in reads${exact}`,
    resolution === 0 || share <= MAX_READ_SHARE ? [] : ['reads may take at most a third of a run'],
  );
}
process.exitCode = exitCode();
