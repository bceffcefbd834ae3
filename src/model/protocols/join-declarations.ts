/**
 * Combines the declarations of a broadcast protocol (upper) and the membership protocol that it runs on (lower).
 */
import type { HeapCost, ProtocolCost } from './cost.ts';
import type { ConditionalText, ProtocolDescription } from './description.ts';
import { isProgram } from './program-context.ts';
import { findDescription } from './stored-description.ts';
import type { MembershipProtocol, TimedProtocol, TimedValues } from './timed-protocol.ts';

/** The declarations of the combined protocol, and what its handlers need to know of them. */
interface Joined {
  readonly declared: Omit<MembershipProtocol, 'receive'>;
  /** The parameters of the lower protocol that users cannot set, with their defaults. */
  readonly hidden: TimedValues;
  /** Maps each message kind of the lower protocol to its name in the combined protocol. */
  readonly prefixed: ReadonlyMap<string, string>;
}

/**
 * Merges what the two protocols declare. An optional parameter of `lower` is hidden if `upper` has one of the same name,
 * so that adding it breaks no combination. It is also hidden if it selects how `lower` spreads items, since it has none.
 *
 * @throws Error if the two protocols share any other name of a parameter or of a counter
 */
export function joinDeclarations(upper: TimedProtocol, lower: MembershipProtocol): Joined {
  const { views, bytesPerMember, addresses } = lower.membership;
  const [upperKinds, lowerKinds] = [upper.kinds ?? ['item'], lower.kinds ?? ['message']];
  const prefixed = new Map(lowerKinds.map((kind) => [kind, `membership_${kind}`]));
  const hidden = Object.fromEntries(
    Object.entries(lower.parameters ?? {})
      .filter(
        ([name, { optional }]) => optional && name in { ...upper.parameters, ...lower.whenEnabled },
      )
      .map(([name, parameter]) => [name, parameter.default]),
  );
  const visible = <Entry>(all: Readonly<Record<string, Entry>> = {}) =>
    Object.fromEntries(Object.entries(all).filter(([name]) => !(name in hidden)));
  const presets = Object.keys({ ...upper.presets, ...lower.presets }).map((name) => [
    name,
    { ...upper.presets?.[name], ...visible(lower.presets?.[name]) },
  ]);
  const declared: Joined['declared'] = {
    summary: `${lower.summary}; on top of it, ${upper.summary}`,
    warmUp: (upper.warmUp ?? 0) + (lower.warmUp ?? 0),
    kinds: [...upperKinds, ...prefixed.values()],
    membership: { views, bytesPerMember, addresses },
    ...(isProgram(lower) && { runsProgram: true }),
    reportsDuplicates: upper.reportsDuplicates,
    immutableMessages: upper.immutableMessages && lower.immutableMessages,
    libraryLimits: upper.libraryLimits,
    description: joinDescriptions(
      findDescription(upper),
      describeLower(lower),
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
      } = lower.defaults?.({ ...values, ...hidden }, preset) ?? {};
      return {
        streamTimeout,
        ...(mtu !== undefined && { mtu }),
        afterFaults,
        warmUp: warmUp + (upper.warmUp ?? 0),
      };
    },
    parameters: mergeDisjoint(upper.parameters, visible(lower.parameters), 'parameter'),
    presets: Object.fromEntries(presets),
    counters: mergeDisjoint(upper.counters, lower.counters, 'counter'),
    peakCounters: [upper, lower].flatMap(({ peakCounters = [] }) => peakCounters),
    settle(values, given) {
      const first = upper.settle?.(values, given) ?? values;
      if (typeof first === 'string') return first;
      const second = lower.settle?.({ ...values, ...first, ...hidden }, given) ?? {};
      return typeof second === 'string'
        ? second
        : { ...values, ...first, ...visible<number | boolean>(second) };
    },
  };
  return { declared, hidden, prefixed };
}

/** Leaves out the counters of `whenEnabled`: they do not exist here, and the upper protocol may use their names. */
function describeLower(lower: MembershipProtocol): ProtocolDescription | undefined {
  const description = findDescription(lower as TimedProtocol);
  const outcomes = Object.entries(description?.outcomes ?? {}).filter(
    ([name]) => lower.counters?.[name],
  );
  return description && { ...description, outcomes: Object.fromEntries(outcomes) };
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
