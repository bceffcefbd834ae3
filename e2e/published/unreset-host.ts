import type { Host } from '../../src/engine/host.ts';
import { createEngine, type Engine } from '../../src/engine/rounds/engine.ts';
import { playInTurn } from '../../src/engine/rounds/fast/in-turn.ts';
import type { HostConfiguration } from '../../src/model/configuration.ts';
import { createTurns } from '../../src/model/schedule/turns.ts';

/**
 * A deliberately wrong host: `reset` restores the start values, but keeps the memory. Does not support the synchronous
 * schedule.
 */
export function createUnresetHost(): Host {
  let engine: Engine;
  return {
    async configure(configuration: HostConfiguration) {
      engine = createEngine(configuration);
    },
    async reset(repetition) {
      const { memory } = engine.nodes.choice;
      const [weights, met] = [memory?.weights.slice(), memory?.met.slice()];
      const progress = engine.reset(repetition);
      if (weights !== undefined) memory?.weights.set(weights);
      if (met !== undefined) memory?.met.set(met);
      return progress;
    },
    async play(round) {
      const turns = createTurns(engine.nodes.values.length);
      return { ...playInTurn(engine, turns, engine.order.begin(round)), ...engine.progress() };
    },
    values: async () => engine.nodes.values,
    participations: async () => engine.nodes.participations,
    stop: async () => {},
  };
}
