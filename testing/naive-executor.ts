import { createNaive } from '../src/simulator/engine/testing/naive.ts';
import { type Executor, executeRun } from '../src/simulator/index.ts';
import { createFaults } from '../src/simulator/model/index.ts';
import { createOrder } from '../src/simulator/model/schedule/turns.ts';

/**
 * Creates an executor whose nodes are those of the naive implementation. It only knows the built-in protocols, and does not
 * report `sums`.
 */
export function createNaiveExecutor(): Executor {
  return {
    atOnce: 1,
    execute({ host: configuration, run }, repetition, onRound) {
      const naive = createNaive(configuration);
      const order = createOrder(configuration);
      const faults = createFaults(configuration);
      let last = 0;
      const host: Parameters<typeof executeRun>[0] = {
        async reset(next) {
          order.reset(next);
          faults?.begin(next);
          return naive.reset(next);
        },
        async runRound(round) {
          last = round;
          return naive.runRound(round);
        },
        values: async () => Float64Array.from(naive.nodes, ({ value }) => value),
        participations: async () => Uint32Array.from(naive.nodes, (node) => node.participations),
        timeOf: async (round, place) => order.timeOf(round, place),
        faults: () => faults?.ofRound(last) ?? null,
        async damage() {
          const ofRound = faults?.ofRound(last);
          return { isDown: (node) => ofRound?.isDown(node) ?? false, sums: null };
        },
      };
      return executeRun(host, run, repetition, undefined, onRound);
    },
    async close() {},
  };
}
