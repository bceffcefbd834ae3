/**
 * Lists the executions of a simulation: all combinations of the parameter values of its strategy and its timed
 * protocol.
 */
import {
  inputError,
  type Message,
  msg,
  type Place,
  setting,
  withErrorPlace,
} from '../../../base/errors/index.ts';
import type { LoadedStrategy, Parameters } from '../../../strategies/index.ts';
import { PARAMETER_FIELDS } from '../../../strategies/parameter-fields.ts';
import { executions, MAX_EXECUTIONS, unknownParameter } from '../../../strategies/parameters.ts';
import type { LoadedProtocol } from '../../model/protocols/index.ts';
import { timedExecutions } from '../../model/protocols/timed-parameters.ts';
import { isTimedProtocol, type TimedParameter } from '../../model/protocols/timed-protocol.ts';
import { type SimulationSpec, SWEEPS } from '../../model/settings.ts';

/** The code that a simulation runs. */
export interface SimulationCode {
  readonly algorithm: LoadedStrategy;
  readonly protocol: LoadedProtocol;
}

/** Returns a protocol's parameters by name. Only timed protocols have parameters. */
function parametersOfProtocol({
  protocol,
}: LoadedProtocol): Readonly<Record<string, TimedParameter>> {
  return (isTimedProtocol(protocol) && protocol.parameters) || {};
}

/**
 * Maps each parameter name and alias that users can write to the parameter's canonical name. When two protocols are
 * combined, a parameter name in one protocol may equal an alias in the other protocol. The parameter name then takes
 * precedence over the alias.
 */
function parameterNames(protocol: LoadedProtocol): Map<string, string> {
  const parameters = Object.entries(parametersOfProtocol(protocol));
  return new Map([
    ...parameters.flatMap(([name, { aliases = [] }]) =>
      aliases.map((alias) => [alias, name] as const),
    ),
    ...parameters.map(([name]) => [name, name] as const),
  ]);
}

/** Checks whether the strategy or the protocol has a parameter of this name or alias. */
export function hasParameter({ algorithm, protocol }: SimulationCode, name: string): boolean {
  return Object.hasOwn(algorithm.parameters, name) || parameterNames(protocol).has(name);
}

/**
 * Returns the parameters with aliases replaced by canonical names.
 *
 * @param others the strategy's parameters, whose names are never treated as aliases
 * @throws GossipError `input` if a parameter is given under two names
 */
export function withoutAliases(
  parameters: SimulationSpec['parameters'],
  protocol: LoadedProtocol,
  others: object = {},
): SimulationSpec['parameters'] {
  const names = parameterNames(protocol);
  const written = new Map<string, string>();
  for (const key of Object.keys(parameters)) {
    const name = Object.hasOwn(others, key) ? key : (names.get(key) ?? key);
    if (written.has(name)) {
      throw inputError(
        `${written.get(name)} and ${key} are the same parameter of ${protocol.name}: remove one of them`,
        {
          field: `spec.parameters.${key}`,
        },
      );
    }
    written.set(name, key);
  }
  return Object.fromEntries(Array.from(written, ([name, key]) => [name, parameters[key]]));
}

/**
 * Returns the error message for a parameter that none of the given simulations has. The message lists the available
 * parameters.
 */
export function describeUnknownParameter(
  unknownName: string,
  all: readonly SimulationCode[],
): Message {
  const noun = all.some((code) => isTimedProtocol(code.protocol.protocol))
    ? 'protocol'
    : 'algorithm';
  const names = [...new Set(all.map((code) => code[noun].name))];
  const parameters = Object.assign(
    {},
    ...all.flatMap((code) => [code.algorithm.parameters, parametersOfProtocol(code.protocol)]),
  );
  const name = names.length === 1 ? names[0] : `each of ${names.join(', ')}`;
  if (unknownName === 'preset' && noun === 'protocol') {
    return msg`preset is a setting, not a parameter: use ${setting('preset')} instead`;
  }
  return unknownParameter(unknownName, { name, parameters }, noun);
}

/**
 * Returns the executions (parameter combinations) of a spec. They are ordered by the strategy's parameters first, and
 * then by the protocol's parameters.
 *
 * @throws GossipError `input` if a parameter is unknown or invalid, or if the strategy and the protocol have a
 * parameter of the same name
 */
export async function listExecutions(
  spec: SimulationSpec,
  code: SimulationCode,
  place: Place | string,
): Promise<Parameters[]> {
  const { algorithm } = code;
  const { name, file, protocol } = code.protocol;
  const protocolParameters = Object.keys(parametersOfProtocol(code.protocol));
  const lists = Object.entries(collectValueLists(spec)).filter(
    ([key]) => !protocolParameters.includes(key),
  );
  const listStrategyExecutions = () =>
    withErrorPlace(place, () => executions(algorithm, Object.fromEntries(lists)), parameterField);
  if (!isTimedProtocol(protocol)) return listStrategyExecutions();
  const shared = protocolParameters.find((key) => Object.hasOwn(algorithm.parameters, key));
  if (shared !== undefined) {
    throw inputError(
      `both ${algorithm.name} and the protocol ${name} have a parameter named ${shared}: rename the parameter in the strategy's file or in the protocol's file`,
      { place, field: 'spec.algorithm' },
    );
  }
  const unknownName = Object.keys(spec.parameters).find((key) => !hasParameter(code, key));
  if (unknownName !== undefined) {
    throw inputError(describeUnknownParameter(unknownName, [code]), {
      place,
      field: `spec.parameters.${unknownName}`,
    });
  }
  const strategyExecutions = await listStrategyExecutions();
  const maxProtocolExecutions = Math.floor(MAX_EXECUTIONS / strategyExecutions.length);
  const protocolExecutions = await withErrorPlace(place, () =>
    timedExecutions({ name, file, protocol }, spec.preset, spec.parameters, maxProtocolExecutions),
  );
  return strategyExecutions.flatMap((first) =>
    protocolExecutions.map((second) => ({ ...first, ...second })),
  );
}

/** Returns the path of a parameter in a spec. */
function parameterField(name: string | null): string | null {
  if (name === null) return null;
  return PARAMETER_FIELDS.includes(name) ? `spec.${name}` : `spec.parameters.${name}`;
}

/** Returns the list of values for each parameter. Each combination of these values is one execution. */
export function collectValueLists(spec: SimulationSpec): Record<string, readonly unknown[]> {
  const lists: Record<string, readonly unknown[]> = {};
  for (const name of SWEEPS) if (spec[name] !== undefined) lists[name] = [spec[name]].flat();
  if (spec.favor !== undefined) lists.favor = [spec.favor];
  for (const [name, value] of Object.entries(spec.parameters)) lists[name] = [value].flat();
  return lists;
}
