/**
 * Combines the declarations of a broadcast protocol (upper) and the membership protocol that it runs on (lower).
 */
import type { HeapCost, ProtocolCost } from './cost.ts';
import type { ConditionalText, ProtocolDescription } from './description.ts';
import { isProgram } from './program-context.ts';
import { findDescription } from './stored-description.ts';
import type {
  MembershipProtocol,
  TimedParameter,
  TimedProtocol,
  TimedValues,
} from './timed-protocol.ts';

/** The declarations of the combined protocol, and what its handlers need to know of them. */
interface Joined {
  readonly declared: Omit<MembershipProtocol, 'receive'>;
  /** Takes the combined protocol's parameter values, and returns those that the lower protocol gets. */
  toLower(values: TimedValues): TimedValues;
  /** Maps each message kind of the lower protocol to its name in the combined protocol. */
  readonly prefixed: ReadonlyMap<string, string>;
}

/**
 * Merges what the two protocols declare.
 *
 * @throws Error if the two protocols share the name of a counter, or of a parameter that has no other name
 */
export function joinDeclarations(upper: TimedProtocol, lower: MembershipProtocol): Joined {
  const { views, bytesPerMember, addresses } = lower.membership;
  const upperKinds = upper.kinds ?? ['item'];
  const lowerKinds = lower.kinds ?? ['message'];
  const prefixed = new Map(lowerKinds.map((kind) => [kind, `membership_${kind}`]));
  const { parameters, caveats, toLower, fromLower, lowerNames } = exposeParameters(upper, lower);
  const presets = Object.keys({ ...upper.presets, ...lower.presets }).map((name) => [
    name,
    { ...upper.presets?.[name], ...fromLower(lower.presets?.[name]) },
  ]);
  const declared: Joined['declared'] = {
    summary: `${lower.summary}; on top of it, ${upper.summary}`,
    warmUp: (upper.warmUp ?? 0) + (lower.warmUp ?? 0),
    kinds: [...upperKinds, ...prefixed.values()],
    membership: { views, bytesPerMember, addresses },
    ...(isProgram(lower) && { runsProgram: true }),
    reportsDuplicates: upper.reportsDuplicates,
    keepsItems: upper.keepsItems,
    immutableMessages: upper.immutableMessages && lower.immutableMessages,
    libraryLimits: upper.libraryLimits,
    description: joinDescriptions(
      findDescription(upper),
      describeLower(lower, caveats),
      prefixed,
      upper.kinds ? undefined : { item: 'items' },
    ),
    estimateCost: (values) => joinCosts(upper.estimateCost?.(values), lower.estimateCost?.(values)),
    defaults(values, preset) {
      const {
        streamTimeout,
        mtu,
        afterFaults,
        warmUp = lower.warmUp ?? 0,
      } = lower.defaults?.(toLower(values), preset) ?? {};
      return {
        streamTimeout,
        ...(mtu !== undefined && { mtu }),
        afterFaults,
        warmUp: warmUp + (upper.warmUp ?? 0),
      };
    },
    parameters: mergeDisjoint(upper.parameters, parameters, 'parameter'),
    presets: Object.fromEntries(presets),
    counters: mergeDisjoint(upper.counters, lower.counters, 'counter'),
    peakCounters: [upper, lower].flatMap(({ peakCounters = [] }) => peakCounters),
    settle(values, given) {
      const first = upper.settle?.(values, given) ?? values;
      if (typeof first === 'string') return first;
      const second = lower.settle?.(toLower({ ...values, ...first }), lowerNames(given)) ?? {};
      return typeof second === 'string'
        ? second
        : { ...values, ...first, ...fromLower<number | boolean>(second) };
    },
  };
  return { declared, toLower, prefixed };
}

/**
 * Decides how users set the parameters of `lower`. If `upper` has one of the same name, an optional parameter keeps its
 * default, so that adding it breaks no combination, and any other goes by its first alias. An optional parameter also
 * keeps its default if it selects how `lower` spreads items, since it has none.
 */
function exposeParameters(upper: TimedProtocol, lower: MembershipProtocol) {
  const parameters: Record<string, TimedParameter> = {};
  const hidden: Record<string, number | boolean> = {};
  const names: [inner: string, outer: string][] = [];
  for (const [name, parameter] of Object.entries(lower.parameters ?? {})) {
    const isTaken = upper.parameters?.[name] !== undefined;
    if (parameter.optional && (isTaken || lower.whenEnabled?.[name])) {
      hidden[name] = parameter.default;
      continue;
    }
    const [alias = name, ...aliases] = parameter.aliases ?? [];
    const outer = isTaken ? alias : name;
    parameters[outer] = isTaken ? { ...parameter, aliases } : parameter;
    names.push([name, outer]);
  }
  return {
    parameters,
    caveats: names
      .filter(([inner, outer]) => inner !== outer)
      .map(([inner, outer]) => ({
        text: `${inner} belongs to the broadcast protocol, and that of the membership protocol is called ${outer}`,
      })),
    toLower: (values: TimedValues): TimedValues => ({
      ...values,
      ...hidden,
      ...Object.fromEntries(names.map(([inner, outer]) => [inner, values[outer]])),
    }),
    fromLower: <Value>(values: Readonly<Record<string, Value>> = {}): Record<string, Value> =>
      Object.fromEntries(
        names.filter(([inner]) => inner in values).map(([inner, outer]) => [outer, values[inner]]),
      ),
    lowerNames: (given: ReadonlySet<string>) =>
      new Set(names.filter(([, outer]) => given.has(outer)).map(([inner]) => inner)),
  };
}

/** Leaves out the counters of `whenEnabled`: they do not exist here, and the upper protocol may use their names. */
function describeLower(
  lower: MembershipProtocol,
  added: readonly ConditionalText[],
): ProtocolDescription | undefined {
  const description = findDescription(lower as TimedProtocol);
  const outcomes = Object.entries(description?.outcomes ?? {}).filter(
    ([name]) => lower.counters?.[name],
  );
  const caveats = [...(description?.caveats ?? []), ...added];
  return description && { ...description, caveats, outcomes: Object.fromEntries(outcomes) };
}

function mergeDisjoint<Entry>(
  upper: Readonly<Record<string, Entry>> = {},
  lower: Readonly<Record<string, Entry>> = {},
  noun: string,
): Record<string, Entry> {
  const shared = Object.keys(upper).find((name) => Object.hasOwn(lower, name));
  if (shared === undefined) return { ...upper, ...lower };
  throw new Error(
    `both protocols have a ${noun} named "${shared}": rename this ${noun} in one of the two protocol files`,
  );
}

/**
 * Formats a title with its citation, such as "SWIM (Das, Gupta and Motivala 2002)". Returns undefined if there is no
 * title.
 */
export function citeProtocol({ title, citation }: ProtocolDescription = {}): string | undefined {
  return title && citation ? `${title} (${citation})` : title;
}

/**
 * Merges the descriptions of the two protocols. Returns undefined if neither has one.
 *
 * @param kinds maps each message kind of the lower protocol to its name in the combined protocol
 * @param upperLabels the labels of the upper protocol's message kinds
 */
export function joinDescriptions(
  upper: ProtocolDescription | undefined,
  lower: ProtocolDescription | undefined,
  kinds: ReadonlyMap<string, string>,
  upperLabels = upper?.kindLabels,
): ProtocolDescription | undefined {
  if (upper === undefined && lower === undefined) return undefined;
  const renameOutcome = (outcome: string) =>
    outcome.replace(/(?<=^bytes_per_s_).*/, (kind) => kinds.get(kind) ?? kind);
  // The lower protocol publishes no items, so omit its sentences about items.
  const applies = (text: string | ConditionalText) => typeof text === 'string' || !text.when?.items;
  const lowerCaveats = (lower?.caveats ?? []).filter(applies).map((caveat) => ({
    ...caveat,
    about: caveat.about?.map(renameOutcome),
  }));
  const lowerLabels = Object.entries(lower?.kindLabels ?? {}).map(([kind, label]) => [
    kinds.get(kind),
    label,
  ]);
  const lowerMethods = (lower?.methods ?? []).filter(applies);
  return {
    title: `${citeProtocol(upper) ?? 'a custom broadcast protocol'} on top of ${citeProtocol(lower) ?? 'a custom membership protocol'}`,
    methods: [...(upper?.methods ?? []), ...lowerMethods],
    caveats: [...(upper?.caveats ?? []), ...lowerCaveats],
    kindLabels: { ...upperLabels, ...Object.fromEntries(lowerLabels) },
    itemLabel: upper?.itemLabel,
    payloads: upper?.payloads,
    outcomes: { ...upper?.outcomes, ...lower?.outcomes },
    probes: lower?.probes,
    suspects: lower?.suspects,
    configs: { ...upper?.configs, ...lower?.configs },
  };
}

/**
 * The default for `onFullViews`, used if a broadcast protocol does not declare it. The figures are those of a
 * mesh-based protocol such as gossipsub.
 */
const DEFAULT_ON_FULL_VIEWS = { bytes: 160, waiting: 0 };

/** Merges the costs of the two protocols. The heap cost is only known if both declare one. */
function joinCosts(upper: ProtocolCost = {}, lower: ProtocolCost = {}): ProtocolCost {
  const heap: Partial<Record<keyof HeapCost, number>> = { ...lower.heap };
  for (const [name, bytes = 0] of Object.entries(upper.heap ?? {}) as [keyof HeapCost, number?][])
    heap[name] = (heap[name] ?? 0) + bytes;
  const sum = (a = 0, b = 0) => a + b;
  return {
    ...upper,
    ...(lower.externalBytes && { externalBytes: sum(upper.externalBytes, lower.externalBytes) }),
    ...(lower.cpu && {
      cpu: {
        load: sum(upper.cpu?.load, lower.cpu.load),
        start: sum(upper.cpu?.start, lower.cpu.start),
        event: Math.max(upper.cpu?.event ?? 0, lower.cpu.event),
      },
    }),
    heap: upper.heap && lower.heap && (heap as HeapCost),
    onFullViews: upper.onFullViews ?? DEFAULT_ON_FULL_VIEWS,
    probeInterval: lower.probeInterval,
    ...(lower.digests && { digests: lower.digests }),
    calmBytesPerMember: lower.calmBytesPerMember,
  };
}
