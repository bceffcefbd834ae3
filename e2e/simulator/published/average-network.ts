import { deriveKey, sequence } from '../../../src/base/random/index.ts';
import { mean } from '../../../src/base/statistics/index.ts';
import { normalQuantile } from '../../../src/base/statistics/normal.ts';
import { generate } from '../../../src/graph/generators/index.ts';
import { components, type Graph } from '../../../src/graph/index.ts';
import { createHost } from '../../../src/simulator/engine/index.ts';
import { PLAIN } from '../../../src/simulator/model/node/settings.ts';
import labelPropagation from '../../../src/strategies/builtin/community_label_propagation.ts';
import { createLearnerFactory } from '../../../src/strategies/learner.ts';

/** A published network of Sirocchi and Bogliolo: the parameters of FARZ, and a number for our seeds. */
export interface Network {
  readonly network: number;
  readonly k: number;
  readonly m: number;
  readonly beta: number;
  readonly alpha: number;
  readonly gamma: number;
}

/** The mean rates at which the error falls, in nats per round, with random and with community-based selection. */
export interface Rates {
  readonly random: number;
  readonly community: number;
}

const NODES = 1000;
/** They set phi to 10 for all networks. */
const PHI = 10;
/** They note the error every 5 units of time up to 75, and fit the slope to the second half. */
const TIMES = [40, 45, 50, 55, 60, 65, 70, 75] as const;

/** Executes `runs` runs with each selection on a network of ours with the same parameters. The runs are paired. */
export async function averageNetwork(network: Network, runs: number): Promise<Rates> {
  const graph = connectedGraph(network);
  const values = new Float64Array(NODES);
  const host = createHost();
  const common = {
    graph,
    graphWords: [network.network, 0, 0, 0],
    seed: 1,
    aggregate: 'mean',
    schedule: 'asynchronous',
    start: { kind: 'values', values },
    redraw: 'run',
    tolerance: 1e-9,
    weights: null,
    memory: 'none',
    priorPartnerFactor: 1,
  } as const;

  async function meanRate(behavior: object): Promise<number> {
    await host.configure({ ...common, ...behavior });
    const rates: number[] = [];
    for (let run = 1; run <= runs; run++) {
      const draw = sequence(deriveKey([network.network, run]));
      for (let node = 0; node < NODES; node++) values[node] = normalQuantile(draw());
      rates.push(await rateOf(host, run));
    }
    return mean(rates);
  }

  const createLearner = createLearnerFactory(labelPropagation, {
    parameters: {},
    measures: {},
    attributes: {},
    numbers: null,
  });
  return {
    random: await meanRate({}),
    community: await meanRate({ behavior: { ...PLAIN, createLearner } }),
  };
}

/** Returns the first connected graph with the parameters of a network. */
function connectedGraph({ network, k, ...rest }: Network): Graph {
  const { m, beta, alpha, gamma } = rest;
  const parameters = {
    nodeCount: NODES,
    communityCount: k,
    phi: PHI,
    m,
    beta,
    alpha,
    gamma,
    program: true,
  };
  for (let attempt = 0; ; attempt++) {
    const seed = 1000 * network + attempt;
    const { graph } = generate({ family: 'farz', parameters, seed, connect: 'none' });
    if (components(graph).count === 1) return graph;
  }
}

/** Executes a run and returns the rate at which its error falls. */
async function rateOf(host: ReturnType<typeof createHost>, run: number): Promise<number> {
  await host.reset(run);
  const middle = mean(Array.from(await host.values()));
  const errors: number[] = [];
  for (let round = 1; round <= TIMES[TIMES.length - 1]; round++) {
    await host.runRound(round);
    if (!TIMES.some((time) => time === round)) continue;
    let squares = 0;
    for (const value of await host.values()) squares += (value - middle) ** 2;
    // The norm at the start does not change the slope.
    errors.push(Math.log(squares) / 2);
  }
  return -slope(TIMES, errors);
}

/** Returns the slope of the line that fits best. */
export function slope(x: readonly number[], y: readonly number[]): number {
  const meanX = mean(x);
  const meanY = mean(y);
  const covariance = x.reduce((sum, value, i) => sum + (value - meanX) * (y[i] - meanY), 0);
  return covariance / x.reduce((sum, value) => sum + (value - meanX) ** 2, 0);
}
