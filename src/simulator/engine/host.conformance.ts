import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, sequence } from '../../base/random/index.ts';
import { randomRegular, ring } from '../../graph/generators/index.ts';
import { BASE, MEMORIES, randomWeights } from '../model/configuration.fixture.ts';
import type { HostConfiguration } from '../model/configuration.ts';
import { AGGREGATES } from '../model/node/aggregate.ts';
import { SCHEDULES } from '../model/schedule/schedule.ts';
import type { Host } from './host.ts';
import { createNaive } from './testing/naive.ts';

/** A host without a configuration, and a function that cleans up after the test. */
export interface OpenHost {
  readonly host: Host;
  cleanup(): Promise<void>;
}

const GRAPH = randomRegular(30, 4, sequence(deriveKey([3])));
const SETTINGS: HostConfiguration = {
  ...BASE,
  graph: GRAPH,
  graphWords: [1, 2, 3, 4],
  redraw: 'run',
};
const ROUNDS = 5;

/** Tests that every host must pass, wherever its nodes are. `open` is called once per test. */
export function hostConformance(name: string, open: () => Promise<OpenHost>): void {
  const hostSuite = suite(`host: ${name}`);
  const check = (title: string, body: (host: Host) => Promise<void>) =>
    hostSuite(title, async () => {
      const { host, cleanup } = await open();
      try {
        await body(host);
      } finally {
        await cleanup();
      }
    });

  check('runs by the rules with every schedule, memory and aggregate', async (host) => {
    for (const configuration of configurations()) {
      await host.configure(configuration);
      await compare(host, configuration, [1, 3]);
    }
  });

  check('rescales the weights of complex memory, unless they are to underflow', async (host) => {
    // Three contacts make a weight underflow, and far from the source no value changes for long.
    const start = { kind: 'source', source: 'random' } as const;
    const quiet = { ...SETTINGS, graph: ring(60), start, priorPartnerFactor: 1e-120 };
    for (const former of [{}, { underflows: true } as const]) {
      const configuration = { ...quiet, ...former, memory: 'complex' } as const;
      await host.configure(configuration);
      await compare(host, configuration, [1], 15);
    }
  });

  check('an unfinished run does not affect the next one', async (host) => {
    const configuration = { ...SETTINGS, memory: 'plain', schedule: 'shuffled' } as const;
    await host.configure(configuration);
    await host.reset(1);
    await host.runRound(1);
    await compare(host, configuration, [2]);
    await host.reset(3);
    await compare(host, configuration, [4]);
  });

  check('a new configuration starts over, also on another graph', async (host) => {
    const one = { ...SETTINGS, memory: 'complex' } as const;
    const other = { ...one, graph: ring(20), graphWords: [5, 6, 7, 8] };
    for (const configuration of [one, other, one, one]) {
      await host.configure(configuration);
      await compare(host, configuration, [1]);
    }
  });

  check('rejects calls before configure and after stop', async (host) => {
    const refused = async () => {
      const { reset, runRound, values, participations } = host;
      for (const call of [() => reset(1), () => runRound(1), values, participations]) {
        const outcome = await call().catch((error: Error) => error.message);
        assert.is(outcome, 'the host is not configured');
      }
    };
    await refused();
    await host.configure(SETTINGS);
    await host.reset(1);
    await host.stop();
    await refused();
  });

  hostSuite.run();
}

/** Yields configurations that cover all pairs of schedule, memory and aggregate. rule.test.ts covers all triples. */
function* configurations(): Generator<HostConfiguration> {
  for (const [row, schedule] of SCHEDULES.entries()) {
    for (const [column, memory] of MEMORIES.entries()) {
      // This order combines a synchronous mean with no memory, since hosts that share the nodes cannot run it
      // otherwise.
      const aggregate = AGGREGATES[(row + column + 2) % AGGREGATES.length];
      const weights = aggregate === 'minimum' ? null : randomWeights(GRAPH, 1);
      yield { ...SETTINGS, schedule, memory, aggregate, weights };
    }
  }
}

/** Executes these repetitions and compares all results of the host with the naive implementation. */
async function compare(
  host: Host,
  configuration: HostConfiguration,
  repetitions: readonly number[],
  rounds = ROUNDS,
): Promise<void> {
  const { schedule, memory, aggregate } = configuration;
  const naive = createNaive(configuration);
  const same = async (where: string) => {
    const values = naive.nodes.map(({ value }) => value);
    const participations = naive.nodes.map((node) => node.participations);
    assert.equal([...(await host.values())], values, where);
    assert.equal([...(await host.participations())], participations, where);
  };
  for (const repetition of repetitions) {
    const where = `${schedule}, memory ${memory}, ${aggregate}, run ${repetition}`;
    assert.equal(await host.reset(repetition), naive.reset(repetition), where);
    await same(where);
    for (let round = 1; round <= rounds; round++) {
      assert.equal(await host.runRound(round), naive.runRound(round), `${where}, round ${round}`);
      await same(`${where}, round ${round}`);
    }
  }
}
