import assert from 'node:assert/strict';
import { deriveKey, sequence } from '../src/base/random/index.ts';
import { wordsOfHash } from '../src/base/random/seeds.ts';
import { contentHash } from '../src/graph/content-hash.ts';
import { randomRegular } from '../src/graph/generators/index.ts';
import { configureRequest } from '../src/hosts/converters/setup-message.ts';
import type { RemoteProcess } from '../src/hosts/executor/remote-process.ts';
import { createHost } from '../src/simulator/engine/index.ts';
import type { HostConfiguration } from '../src/simulator/model/index.ts';

const NODES = 100;
const DEGREE = 8;
/** Maximum number of rounds per run, which limits the memory of a host. */
const ROUNDS = 20;

/** A simulation in one process, with two hosts that exchange over TCP. */
export interface Running {
  /** Executes the next round. Throws if it differs from the round in memory. */
  run(): Promise<void>;
}

/** Configures the process and starts the simulation. */
export async function beginRunning(
  { client, peerAddress }: RemoteProcess,
  token: string,
): Promise<Running> {
  const graph = randomRegular(NODES, DEGREE, sequence(deriveKey([1])));
  const configuration: HostConfiguration = {
    graph,
    graphWords: wordsOfHash(contentHash(graph)),
    seed: 1,
    weights: null,
    memory: 'none',
    priorPartnerFactor: 1,
    aggregate: 'mean',
    schedule: 'ascending',
    start: { kind: 'random' },
    redraw: 'graph',
    tolerance: 0,
  };
  const nodes = [
    { first: 0, end: NODES / 2 },
    { first: NODES / 2, end: NODES },
  ];
  const peers = nodes.map((range) => ({ nodes: range, address: peerAddress }));
  await client.configure({ ...configureRequest(configuration, 1, token), nodes, peers });
  const local = createHost();
  await local.configure(configuration);
  let repetition = 0;
  let round = ROUNDS;
  return {
    async run() {
      if (round === ROUNDS) {
        round = 0;
        await local.reset(++repetition);
      }
      round++;
      const { rounds } = await client.play({
        epoch: 1n,
        repetition,
        firstRound: round,
        rounds: 1,
        start: round === 1 ? Array.from(await local.values()) : [],
      });
      await local.runRound(round);
      assert.deepEqual(rounds[0].values, Array.from(await local.values()));
    },
  };
}
