/**
 * Plans a list of protocols that includes a timed protocol or an epidemic. The exchange protocols in such a list get the
 * same workload. Each protocol receives only the settings, presets, algorithms and parameters that it uses. An option
 * that no protocol uses is passed to every protocol, so that planning reports it as an error.
 */
import {
  collectErrors,
  fieldError,
  type GossipError,
  msg,
  setting,
} from '../../base/errors/index.ts';
import type { Settings } from '../../base/schema/record.ts';
import type { LoadedStrategy } from '../../strategies/index.ts';
import type { Lists } from '../model/notation/lists.ts';
import { isEpidemic } from '../model/protocols/epidemics.ts';
import type { LoadedProtocol } from '../model/protocols/index.ts';
import { isPolled } from '../model/protocols/polled-protocol.ts';
import { isMembership, isTimedProtocol } from '../model/protocols/timed-protocol.ts';
import { appliesIn, SETTINGS, type Setting, type SimulationSpec } from '../model/settings.ts';
import type { Strategies } from '../model/strategies.ts';
import { EPIDEMIC_SETTINGS, findContradiction } from '../plan/model/epidemic.ts';
import { hasParameter, type SimulationCode } from '../plan/model/executions.ts';
import { canStartAtSource, DEFAULT_LATENCY } from '../plan/model/time-settings.ts';
import { isIdleInWarmUp } from '../plan/model/warm-up.ts';
import type { Overrides } from './overrides.ts';

/**
 * The simulations to run for one or more protocols. Each set of overrides in `groups` is run with every combination of
 * the values in `lists`.
 */
export interface ProtocolShare {
  readonly lists: Lists;
  readonly groups: readonly Overrides[];
  /**
   * Adapts a Simulation's spec to the protocols of this `ProtocolShare`. `overriding` holds the fields that the caller
   * will later set on the returned spec.
   */
  specFor(spec: SimulationSpec, overriding: Settings): SimulationSpec;
}

/** The listed protocols, and the algorithms that are requested with them. */
interface Listed {
  readonly protocols: readonly LoadedProtocol[];
  readonly algorithms: ReadonlyMap<string, LoadedStrategy>;
  /** Whether exchange protocols start from a source in at least one simulation. */
  readonly hasSource: boolean;
  /** Whether the list has a timed protocol. Otherwise, it has an epidemic. */
  readonly isTimed: boolean;
  /** Whether each run of a broadcast can draw its graph. */
  readonly canDrawGraphs: boolean;
  readonly isLive: boolean;
}

/**
 * Splits the setting values and overrides by protocol, and returns one `ProtocolShare` for each protocol. If there is
 * nothing to split, returns a single `ProtocolShare` that contains everything.
 *
 * @param lists the values of each setting, by name
 * @param specs the specs of the Simulations that `lists` and `groups` override
 * @param hasGraphs whether the user gave graphs
 * @throws GossipError `input` if the list has both a timed protocol and an epidemic
 */
export async function divideAmongProtocols(
  lists: Lists,
  groups: readonly Overrides[],
  specs: readonly SimulationSpec[],
  strategies: Strategies,
  hasGraphs: boolean,
): Promise<ProtocolShare[]> {
  const whole = [{ lists, groups, specFor: (spec: SimulationSpec) => spec }];
  if ((lists.protocol?.length ?? 0) < 2) return whole;
  const names = groups.flatMap((group) => group.algorithms ?? specs.map((spec) => spec.algorithm));
  const protocols: LoadedProtocol[] = [];
  const algorithms = new Map<string, LoadedStrategy>();
  const errors: GossipError[] = [];
  await collectErrors(errors, async () => {
    for (const name of lists.protocol) protocols.push(await strategies.protocols.load(`${name}`));
    for (const name of ['default', ...names]) algorithms.set(name, await strategies.load(name));
  });
  const timed = protocols.find(({ protocol }) => isTimedProtocol(protocol));
  const epidemic = protocols.find(({ protocol }) => isEpidemic(protocol));
  // Ignore load errors here: planning reports them later, with their location.
  if (errors.length > 0 || !(timed || epidemic)) return whole;
  if (timed && epidemic) {
    throw fieldError(
      'protocol',
      msg`${setting('protocol')} lists ${epidemic.name}, which runs only in rounds, and ${timed.name}, which is always timed: simulate them separately`,
    );
  }
  const starts = lists.start ?? specs.map(({ start = 'source' }) => start);
  const isLive = (lists.live ?? specs.map(({ live }) => live)).includes(true);
  const listed = {
    protocols,
    algorithms,
    hasSource: starts.includes('source'),
    isTimed: !epidemic,
    canDrawGraphs: !hasGraphs && !isLive,
    isLive,
  };
  return protocols.map((protocol) => createShare(protocol, listed, lists, groups, specs));
}

function createShare(
  protocol: LoadedProtocol,
  listed: Listed,
  lists: Lists,
  groups: readonly Overrides[],
  specs: readonly SimulationSpec[],
): ProtocolShare {
  const { protocols } = listed;
  const isKept = (field: string, value: unknown) =>
    uses(protocol, field, value, listed) ||
    !protocols.some((other) => uses(other, field, value, listed));

  /** Keeps only the algorithms, settings and parameters that apply to this protocol. */
  function filterForProtocol(algorithms: readonly string[], fields: object, parameters: object) {
    const kept = algorithms.filter((name) => isKept('algorithm', name));
    const effectiveAlgorithms = kept.length > 0 ? kept : ['default'];
    const protocolCodes = listCodeCombinations(listed, [protocol], effectiveAlgorithms);
    const all = listCodeCombinations(listed, protocols, algorithms);
    const keepsParameter = ([name]: [string, unknown]) =>
      protocolCodes.some((code) => hasParameter(code, name)) ||
      !all.some((code) => hasParameter(code, name));
    const settings = Object.entries(fields).filter(([name, value]) =>
      settingOf(name)?.role === 'parameter' ? keepsParameter([name, value]) : isKept(name, value),
    );
    return {
      algorithms: effectiveAlgorithms,
      fields: Object.fromEntries(settings),
      parameters: Object.fromEntries(Object.entries(parameters).filter(keepsParameter)),
    };
  }

  const filteredGroups = groups.map((group): Overrides => {
    const named = group.algorithms ?? specs.map((spec) => spec.algorithm);
    const { algorithms, ...filtered } = filterForProtocol(named, group.fields, group.parameters);
    return { ...group, ...filtered, ...(group.algorithms && { algorithms }) };
  });
  const filteredLists = Object.entries({ ...lists, protocol: [protocol.name] })
    .map(([field, values]) => [field, values.filter((value) => isKept(field, value))] as const)
    .filter(([, values]) => values.length > 0);
  return {
    lists: Object.fromEntries(filteredLists),
    // Deduplicate groups that differed only in settings that this protocol does not use.
    groups: [...new Map(filteredGroups.map((group) => [JSON.stringify(group), group])).values()],
    specFor(spec, overriding) {
      const { algorithms, fields, parameters } = filterForProtocol(
        [spec.algorithm],
        spec,
        spec.parameters,
      );
      const filteredSpec = { ...fields, algorithm: algorithms[0], parameters } as SimulationSpec;
      if (!listed.isTimed) return withEpidemicDefaults(filteredSpec, overriding, protocol);
      return isTimedProtocol(protocol.protocol)
        ? filteredSpec
        : withBroadcastDefaults(filteredSpec, overriding);
    },
  };
}

/**
 * Applies defaults to the spec of an exchange protocol that is listed together with broadcast protocols. The defaults
 * give it the same workload as those protocols.
 */
function withBroadcastDefaults(spec: SimulationSpec, overriding: Settings): SimulationSpec {
  const given = { ...spec, ...overriding };
  return {
    ...spec,
    ...((given.latency ?? given.regions) === undefined &&
      !given.live && { latency: DEFAULT_LATENCY }),
    ...(canStartAtSource(given) && { start: 'source' }),
  };
}

/** Lets a protocol that is listed with an epidemic spread a rumor in synchronous rounds too, unless it is told otherwise. */
function withEpidemicDefaults(
  spec: SimulationSpec,
  overriding: Settings,
  { protocol }: LoadedProtocol,
): SimulationSpec {
  const given = { ...spec, ...overriding };
  const hasOrder = spec.schedule !== 'ascending' || given.runningFor !== undefined;
  const isSynchronous = !hasOrder && !isTimedProtocol(protocol) && protocol.supports.synchronous;
  return {
    ...spec,
    ...(canStartAtSource(given) && { start: 'source' }),
    ...(isSynchronous && { schedule: 'synchronous' }),
  };
}

/** Checks whether a setting's value applies to a protocol in a list with an epidemic. Conditions apply to all alike. */
function usesInRounds(
  protocol: LoadedProtocol['protocol'],
  field: string,
  value: unknown,
): boolean {
  if (!isEpidemic(protocol)) return !EPIDEMIC_SETTINGS.some((name) => name === field);
  return settingOf(field)?.role === 'condition' || !findContradiction(protocol, field, value);
}

function settingOf(field: string): Setting | undefined {
  const settings: Readonly<Record<string, Setting>> = SETTINGS;
  return settings[field];
}

/** Checks whether a setting's value applies to a listed protocol. */
function uses(
  { protocol }: LoadedProtocol,
  field: string,
  value: unknown,
  listed: Listed,
): boolean {
  if (!listed.isTimed) return usesInRounds(protocol, field, value);
  const isBroadcast = isTimedProtocol(protocol);
  const declared = settingOf(field);
  if (declared && !appliesIn(declared, isBroadcast ? 'broadcasts' : 'exchanges')) return false;
  if (field === 'warmUp') return (isBroadcast && listed.isLive) || !isIdleInWarmUp(protocol);
  if (!isBroadcast) return field !== 'source' || listed.hasSource;
  if (isMembership(protocol) && changesEdges(field, value)) return false;
  if (field === 'redraw') return listed.canDrawGraphs && !isMembership(protocol);
  if (field === 'preset') return Object.hasOwn(protocol.presets ?? {}, `${value}`);
  if (field === 'readInterval') return isPolled(protocol);
  if (field === 'start') return value === 'source';
  if (field !== 'algorithm' || value === 'default') return true;
  return protocol.picks === true && !listed.algorithms.get(`${value}`)?.strategy.learning;
}

/**
 * Checks whether a setting changes the graph's edges. Such a setting can be dropped for a membership protocol, which
 * ignores edges. Other settings that the protocol does not support cannot be dropped, because that would change the
 * protocol's workload. Planning rejects those settings instead.
 */
function changesEdges(field: string, value: unknown): boolean {
  return field === 'peers' || (field === 'connect' && value === 'edges');
}

/** Pairs each protocol with the default algorithm and with each listed algorithm that it uses. */
function listCodeCombinations(
  listed: Listed,
  protocols: readonly LoadedProtocol[],
  names: readonly string[],
): SimulationCode[] {
  return protocols.flatMap((protocol) => {
    const used = names.filter((name) => uses(protocol, 'algorithm', name, listed));
    return ['default', ...used].flatMap((name) => {
      const algorithm = listed.algorithms.get(name);
      return algorithm === undefined ? [] : [{ protocol, algorithm }];
    });
  });
}
