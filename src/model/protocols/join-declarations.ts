/** The description and the cost of a broadcast protocol on top of a membership protocol. */
import type { HeapCost, ProtocolCost } from './cost.ts';
import type { ProtocolDescription } from './description.ts';

/** Returns "SWIM (Das, Gupta and Motivala 2002)"; undefined without a title. */
export function citeProtocol({ title, citation }: ProtocolDescription = {}): string | undefined {
  return title && citation ? `${title} (${citation})` : title;
}

/**
 * Joins two descriptions; undefined if neither exists.
 *
 * @param kinds by each kind of message of the lower protocol, its name in the joined one
 * @param upperLabels the labels of the upper protocol's kinds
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
  // The lower protocol publishes nothing.
  const lowerMethods = (lower?.methods ?? []).filter(
    (method) => typeof method === 'string' || !method.when?.items,
  );
  return {
    title: `${citeProtocol(upper) ?? 'a custom broadcast protocol'} on top of ${citeProtocol(lower) ?? 'a custom membership protocol'}`,
    methods: [...(upper?.methods ?? []), ...lowerMethods],
    caveats: [...(upper?.caveats ?? []), ...lowerCaveats],
    kindLabels: { ...upperLabels, ...Object.fromEntries(lowerLabels) },
    itemLabel: upper?.itemLabel,
    outcomes: { ...upper?.outcomes, ...lower?.outcomes },
    probes: lower?.probes,
    suspects: lower?.suspects,
    configs: { ...upper?.configs, ...lower?.configs },
  };
}

/** What a broadcast protocol that does not say so is assumed to need on full views: as much as one with a mesh. */
const DEFAULT_ON_FULL_VIEWS = { bytes: 160, waiting: 0 };

/** Joins two costs. The heap is known only if both declare theirs. */
export function joinCosts(upper: ProtocolCost = {}, lower: ProtocolCost = {}): ProtocolCost {
  const heap: Partial<Record<keyof HeapCost, number>> = { ...lower.heap };
  for (const [name, bytes = 0] of Object.entries(upper.heap ?? {}) as [keyof HeapCost, number?][])
    heap[name] = (heap[name] ?? 0) + bytes;
  return {
    ...upper,
    heap: upper.heap && lower.heap && (heap as HeapCost),
    onFullViews: upper.onFullViews ?? DEFAULT_ON_FULL_VIEWS,
    probeInterval: lower.probeInterval,
    calmBytesPerMember: lower.calmBytesPerMember,
  };
}
