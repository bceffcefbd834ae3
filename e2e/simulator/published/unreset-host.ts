import type { Host } from '../../../src/simulator/engine/host.ts';
import type { Engine } from '../../../src/simulator/engine/rounds/engine.ts';
import { createGeneral } from '../../../src/simulator/engine/rounds/general.ts';
import type { HostConfiguration } from '../../../src/simulator/model/configuration.ts';

/** A deliberately wrong host: `reset` restores the start values, but keeps the memory. */
export function createUnresetHost(): Host {
  let engine: Engine;
  return {
    async configure(configuration: HostConfiguration) {
      engine = createGeneral(configuration);
    },
    async reset(repetition) {
      const { memory } = engine.nodes.choice;
      const weights = memory?.weights.slice();
      const progress = engine.reset(repetition);
      if (weights !== undefined) memory?.weights.set(weights);
      return progress;
    },
    runRound: async (round) => engine.runRound(round),
    values: async () => engine.nodes.values,
    participations: async () => engine.nodes.participations,
    stop: async () => {},
  };
}
