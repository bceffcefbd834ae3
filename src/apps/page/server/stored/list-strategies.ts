import type { MessageInitShape } from '@bufbuild/protobuf';
import * as z from 'zod';
import { GossipError } from '../../../../base/errors/index.ts';
import type {
  ListStrategiesResponseSchema,
  StrategyChoiceSchema,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { MEMORY_CODES } from '../../../../cluster/host/converters/index.ts';
import { readingSpec } from '../../../../graph/formats/index.ts';
import { findRoundsSchema, TIMED_ONLY_FAULTS } from '../../../../model/faults/fault-spec.ts';
import { appliesIn, namesWhere } from '../../../../model/settings.ts';
import { describeStrategy, type Strategies } from '../../../../model/strategies/index.ts';
import { simulationSpec } from '../../../../simulation/plan/index.ts';

type Choice = MessageInitShape<typeof StrategyChoiceSchema>;

/**
 * Implements SimulationService.listStrategies. Skips invalid custom strategies.
 *
 * @param notice receives the errors of skipped strategies
 */
export function listStrategies(strategies: Strategies, notice: (text: string) => void) {
  let answer: Promise<MessageInitShape<typeof ListStrategiesResponseSchema>> | null = null;

  async function loadChoice(name: string): Promise<Choice | null> {
    try {
      const { summary, knows, parameters, memory } = await describeStrategy(strategies, name);
      const schema = { type: 'object', properties: parameters, additionalProperties: false };
      const parametersSchema = JSON.stringify(schema);
      return { name, summary, knows, parametersSchema, memory: MEMORY_CODES[memory] };
    } catch (error) {
      if (!(error instanceof GossipError)) throw error;
      notice(error.message);
      return null;
    }
  }

  return () => {
    answer ??= Promise.all(strategies.names().map(loadChoice)).then((choices) => ({
      strategies: choices.filter((choice) => choice !== null),
      specSchema: specSchema(),
      readingSchema: JSON.stringify(z.toJSONSchema(readingSpec, { io: 'input' })),
    }));
    return answer;
  };
}

/**
 * Returns the JSON schema of a Simulation's spec. Settings that apply only to timed simulations are marked with
 * `x-in-time`, so that the web UI's form for new simulations can omit them.
 */
function specSchema(): string {
  const schema = z.toJSONSchema(simulationSpec, {
    io: 'input',
    // The time of a fault can be given as a round number or as a duration. The web UI's form supports only round
    // numbers, so remove the duration from the schema.
    override({ zodSchema, jsonSchema }) {
      if (findRoundsSchema(zodSchema) === undefined) return;
      Object.assign(jsonSchema, jsonSchema.anyOf?.[0], { anyOf: undefined });
    },
  });
  for (const name of namesWhere((setting) => !appliesIn(setting, 'rounds'))) {
    Object.assign(schema.properties![name], { 'x-in-time': true });
  }
  for (const path of TIMED_ONLY_FAULTS) {
    const field = ['faults', ...path].reduce(
      (parent, name) => parent.properties![name] as typeof schema,
      schema,
    );
    Object.assign(field, { 'x-in-time': true });
  }
  return JSON.stringify(schema);
}
