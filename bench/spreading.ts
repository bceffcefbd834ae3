import { spawnSync } from 'node:child_process';
import { createHost } from '../src/simulator/engine/index.ts';
import { benchGraph, DEGREE } from './workload.ts';

const NODES = 200;
const RUNS = 300;
/**
 * At its turn, a node exchanges with one of its DEGREE neighbors, and both nodes of an edge have one turn per unit of
 * time. With push-pull, the value therefore crosses each edge at this rate: the SI process.
 */
const RATE = 2 / DEGREE;
/** The critical value of the two-sample test of Kolmogorov and Smirnov at the level 0.01. */
const CRITICAL = 1.628 * Math.sqrt(2 / RUNS);

/** Runs the SI process here, in EoN and in NDlib, and prints whether the times agree, and the ratio of speeds. */
export async function compareSpreading(): Promise<void> {
  const graph = benchGraph(NODES);
  const lines = Array.from(
    graph.neighbors,
    (other, slot) => `${Math.floor(slot / DEGREE)} ${other}`,
  );
  const ours = await simulate(graph);
  console.log(
    `SI process: a value spreads by push-pull with clocks; ${NODES} nodes of degree ${DEGREE}, ${RUNS} runs. The times until\n` +
      `all nodes know it have the same distribution if the distance is below ${CRITICAL.toFixed(3)} (Kolmogorov-Smirnov, level 0.01).`,
  );
  for (const library of ['EoN', 'NDlib']) {
    const { PYTHON = 'python3' } = process.env;
    const args = ['-B', 'bench/spreading.py', library, `${RATE}`, `${RUNS}`];
    const { status, stdout } = spawnSync(PYTHON, args, {
      input: lines.join('\n'),
      encoding: 'utf8',
    });
    if (status !== 0) {
      console.log(`${library}: not compared, because PYTHON or python3 does not have it`);
      continue;
    }
    const theirs: typeof ours = JSON.parse(stdout);
    const distance = distanceOf(ours.times, theirs.times).toFixed(3);
    console.log(
      `${library}: distance ${distance}; ours is ${(theirs.seconds / ours.seconds).toFixed(0)} times as fast`,
    );
  }
}

async function simulate(graph: ReturnType<typeof benchGraph>) {
  const host = createHost();
  await host.configure({
    graph,
    graphWords: [1],
    seed: 1,
    weights: null,
    memory: 'none',
    priorPartnerFactor: 1,
    aggregate: 'minimum',
    schedule: 'asynchronous',
    redraw: 'run',
    tolerance: 0,
    start: { kind: 'source', source: 'random' },
  });
  const times: number[] = [];
  const begin = performance.now();
  for (let run = 1; run <= RUNS; run++) {
    let { converged } = await host.reset(run);
    let arrivals: readonly number[] = [];
    let round = 0;
    while (!converged) ({ converged, arrivals } = await host.runRound(++round));
    times.push(await host.timeOf!(round, arrivals.at(-1)!));
  }
  return { times, seconds: (performance.now() - begin) / 1000 };
}

/** Returns the largest difference between the shares of both samples up to a time. */
function distanceOf(a: readonly number[], b: readonly number[]): number {
  const share = (sample: readonly number[], time: number) =>
    sample.filter((one) => one <= time).length / sample.length;
  return Math.max(...[...a, ...b].map((time) => Math.abs(share(a, time) - share(b, time))));
}
