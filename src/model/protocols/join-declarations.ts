/**
 * Combines the descriptions and costs of a broadcast protocol (upper) and the membership protocol that it runs on
 * (lower).
 */
import type { HeapCost, ProtocolCost } from './cost.ts';
import type { ProtocolDescription } from './description.ts';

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
  const lowerCaveats = (lower?.caveats ?? []).map((caveat) => ({
    ...caveat,
    about: caveat.about?.map(renameOutcome),
  }));
  const lowerLabels = Object.entries(lower?.kindLabels ?? {}).map(([kind, label]) => [
    kinds.get(kind),
    label,
  ]);
  // The lower protocol publishes no items, so omit its sentences about items.
  const lowerMethods = (lower?.methods ?? []).filter(
    (method) => typeof method === 'string' || !method.when?.items,
  );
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
export function joinCosts(upper: ProtocolCost = {}, lower: ProtocolCost = {}): ProtocolCost {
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
    calmBytesPerMember: lower.calmBytesPerMember,
  };
}
