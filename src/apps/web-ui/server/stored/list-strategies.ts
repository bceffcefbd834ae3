import type { MessageInitShape } from '@bufbuild/protobuf';
import * as z from 'zod';
import { GossipError, spellError } from '../../../../base/errors/index.ts';
import type {
  ListStrategiesResponseSchema,
  ProtocolChoiceSchema,
  StrategyChoiceSchema,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { readingSpec } from '../../../../graph/formats/index.ts';
import { MEMORY_CODES } from '../../../../hosts/converters/enums.ts';
import { findNumberSchema } from '../../../../simulator/model/faults/fault-fields.ts';
import { TIMED_ONLY_FAULTS } from '../../../../simulator/model/faults/fault-spec.ts';
import { spellFlag } from '../../../../simulator/model/notation/to-flags.ts';
import { isEpidemic } from '../../../../simulator/model/protocols/epidemics.ts';
import { writtenValue } from '../../../../simulator/model/protocols/timed-parameters.ts';
import {
  isMembership,
  isTimedProtocol,
} from '../../../../simulator/model/protocols/timed-protocol.ts';
import {
  appliesIn,
  resolveDefault,
  SETTINGS,
  settingsWhere,
  simulationSpec,
} from '../../../../simulator/model/settings.ts';
import type { Strategies } from '../../../../simulator/model/strategies.ts';
import { SHIPPED_REGIONS } from '../../../../simulator/model/time/regions.ts';
import { EPIDEMIC_SETTINGS, findContradiction } from '../../../../simulator/plan/model/epidemic.ts';
import { listAllAlgorithms } from '../../../../simulator/requests/algorithm-lists.ts';
import { LISTABLE_SETTINGS } from '../../../../simulator/requests/parse-request.ts';
import { describeStrategy } from '../../../../strategies/index.ts';

/**
 * Implements SimulationService.listStrategies. Skips invalid custom strategies and protocols.
 *
 * @param notice receives the errors of those that are skipped
 */
export function listStrategies(strategies: Strategies, notice: (text: string) => void) {
  const { protocols } = strategies;
  let answer: Promise<MessageInitShape<typeof ListStrategiesResponseSchema>> | null = null;

  async function loadStrategy(
    name: string,
  ): Promise<MessageInitShape<typeof StrategyChoiceSchema>> {
    const { summary, knows, parameters, memory } = await describeStrategy(strategies, name);
    return {
      name,
      summary,
      knows,
      parametersSchema: toSchema(parameters),
      memory: MEMORY_CODES[memory],
    };
  }

  async function loadProtocol(
    name: string,
  ): Promise<MessageInitShape<typeof ProtocolChoiceSchema>> {
    const { protocol } = await protocols.load(name);
    const { summary } = protocol;
    const fixedSettings = listFixedSettings(protocol);
    if (!isTimedProtocol(protocol))
      return {
        name,
        summary,
        kind: 'exchange',
        usesAlgorithm: !isEpidemic(protocol),
        fixedSettings,
      };
    // The protocol checks the values, since it also accepts durations and words such as "true".
    const parameters = Object.entries(protocol.parameters ?? {}).map(([key, parameter]) => [
      key,
      { description: parameter.description, default: writtenValue(parameter, parameter.default) },
    ]);
    return {
      name,
      summary,
      kind: isMembership(protocol) ? 'membership' : 'broadcast',
      parametersSchema: toSchema(Object.fromEntries(parameters)),
      presets: Object.keys(protocol.presets ?? {}),
      usesAlgorithm: protocol.picks === true,
      fixedSettings,
    };
  }

  async function loadValid<T>(
    names: readonly string[],
    load: (name: string) => Promise<T>,
    report = notice,
  ) {
    const skip = (error: unknown) => {
      if (!(error instanceof GossipError)) throw error;
      report(spellError(error, spellFlag).message);
      return null;
    };
    const loaded = await Promise.all(names.map((name) => load(name).catch(skip)));
    return loaded.filter((choice) => choice !== null);
  }

  async function list() {
    const singles = await loadValid(protocols.names(), loadProtocol);
    const namesOf = (kind: string) =>
      singles.filter((protocol) => protocol.kind === kind).map(({ name }) => name);
    const pairs = namesOf('broadcast').flatMap((upper) =>
      namesOf('membership').map((lower) => `${upper}+${lower}`),
    );
    return {
      strategies: await loadValid(strategies.names(), loadStrategy),
      // Two valid protocols need not fit together. Whoever starts such a pair is told why.
      protocols: [...singles, ...(await loadValid(pairs, loadProtocol, () => {}))],
      specSchema: specSchema(listAllAlgorithms(strategies)),
      readingSchema: JSON.stringify(z.toJSONSchema(readingSpec, { io: 'input' })),
      regions: [...SHIPPED_REGIONS.names],
    };
  }

  return () => {
    answer ??= list();
    return answer;
  };
}

function listFixedSettings(protocol: unknown): string[] {
  if (!isEpidemic(protocol)) return [...EPIDEMIC_SETTINGS];
  // No constraint allows null, so this finds each setting that has one.
  const constrained = Object.keys(SETTINGS).filter((name) =>
    findContradiction(protocol, name, null),
  );
  return protocol.gamma === 0 ? constrained : [...constrained, 'until'];
}

function toSchema(properties: object): string {
  return JSON.stringify({ type: 'object', properties, additionalProperties: false });
}

/**
 * Returns the JSON schema of a Simulation's spec, with the annotations of ListStrategiesResponse.spec_schema. What
 * applies only to timed simulations is also marked with `x-in-time`, and `algorithm` lists in `x-all` what the
 * keyword `all` stands for.
 */
function specSchema(allAlgorithms: readonly string[]): string {
  const schema = z.toJSONSchema(simulationSpec, {
    io: 'input',
    override({ zodSchema, jsonSchema }) {
      if (findNumberSchema(zodSchema) === undefined) return;
      // The form passes on text that is no number, such as a batch of 25%. Only durations are normalized by a pipe.
      const isDuration = zodSchema instanceof z.ZodPipe || undefined;
      Object.assign(jsonSchema, jsonSchema.anyOf?.[0], {
        anyOf: undefined,
        'x-duration': isDuration,
      });
    },
  });
  for (const [name, setting] of settingsWhere(() => true)) {
    Object.assign(schema.properties![name], {
      'x-modes': setting.modes,
      'x-dimension': setting.dimension,
      'x-in-time': !appliesIn(setting, 'rounds') || undefined,
      'x-list': LISTABLE_SETTINGS.some((listable) => listable === name) || undefined,
      'x-default': setting.defaultText === undefined ? resolveDefault(setting) : undefined,
    });
  }
  for (const path of TIMED_ONLY_FAULTS) {
    const field = ['faults', ...path].reduce(
      (parent, name) => parent.properties![name] as typeof schema,
      schema,
    );
    Object.assign(field, { 'x-in-time': true });
  }
  Object.assign(schema.properties!.algorithm, { 'x-all': allAlgorithms });
  return JSON.stringify(schema);
}
