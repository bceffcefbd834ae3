import assert from 'node:assert/strict';
import type { Client } from '../client.ts';
import type { Flags } from '../request.ts';
import type { Relation } from './relation.ts';

const GRAPHS = ['examples/karate.yaml', 'examples/networks/kite.txt'];
/** A third graph, whose communities are weak. */
const GENERATED = 'holme-kim --node-count 60 --new-edges 2 --triangle-probability 0.5 --seed 1';
/** Algorithms that are often close, so that chance or a start can decide between them. */
const LOCAL = ['default', 'default_memory', 'default_complex_memory'];
const GLOBAL = ['community_based', 'community_probabilities', 'weighted_factor_memory'];
const SEEDS = 20;
/** One of two opposite winners is wrong. At 2.5 % for each seed, more than this have a probability of 0.14 %. */
const MAX_WRONG = 3;

export const winners: Relation = {
  claim:
    'headlines without a stated scope name opposite winners no more often than their confidence allows',
  async test(client, random) {
    const algorithms = [random.pick(LOCAL), random.pick(GLOBAL)];
    const start = random.pick(['random', 'source']);
    let isJudged = false;
    for (const graph of [...GRAPHS, await client.generate(GENERATED.split(' '))]) {
      for (const redraw of ['graph', 'run']) {
        const flags = {
          algorithm: algorithms.join(),
          start,
          redraw,
          repetitions: 300,
          history: 'none',
        };
        const named = await listWinners(client, graph, flags);
        const counts = algorithms.map((name) => named.filter((winner) => winner === name).length);
        assert(
          Math.min(...counts) <= MAX_WRONG,
          `${algorithms[0]} wins with ${counts[0]} seeds, and ${algorithms[1]} with ${counts[1]}`,
        );
        isJudged ||= named.length > 0;
      }
    }
    return isJudged;
  },
};

/** Returns the sole winner for each seed whose headline names one, and states no scope. */
async function listWinners(client: Client, graph: string, flags: Flags): Promise<string[]> {
  const named = [];
  for (let seed = 1; seed <= SEEDS; seed++) {
    const headline = await client.rank(graph, { flags: { ...flags, seed }, faults: [] });
    const [, winner] = /(\w+) is fastest:/.exec(headline[0]) ?? [];
    if (winner && !headline.join(' ').includes('this rests on')) named.push(winner);
  }
  return named;
}
