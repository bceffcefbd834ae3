/**
 * Gives all rows of a sweep the same work. Left to itself, each row would derive the number and the size of its items
 * from its protocol and its faults, and the network's MTU from its protocol.
 */
import { amountText } from '../../base/schema/units.ts';
import type { LoadedProtocol } from '../model/protocols/index.ts';
import { isTimedProtocol } from '../model/protocols/timed-protocol.ts';
import type { SimulationSpec } from '../model/settings.ts';
import { DEFAULT_ITEM_BYTES, DEFAULT_MTU } from '../model/time/settings.ts';
import { checkFaultUnits, inferModeWith } from '../plan/model/time-settings.ts';
import { resolveItemCount, resolveProtocolDefaults } from '../plan/model/workload.ts';

/** The settings that a row gets only so that it does the same work as the other rows of its sweep. */
export type SharedWork = Pick<Partial<SimulationSpec>, 'items' | 'itemSize' | 'mtu'>;

/** A row of a sweep, with the work that it would do alone. */
export interface OwnWork {
  readonly spec: SimulationSpec;
  readonly isExchange: boolean;
  readonly items: number;
  /** The protocol's default, which applies unless the spec has `itemSize`. */
  readonly itemBytes: number;
  /** The protocol's default MTU in bytes, if it has one. */
  readonly mtu?: number;
}

/**
 * Returns the work that a spec would do alone; null in a round-based simulation.
 *
 * @throws GossipError `input` if a fault or a parameter is invalid
 */
export function findOwnWork(spec: SimulationSpec, loaded: LoadedProtocol): OwnWork | null {
  if (inferModeWith(spec, loaded.protocol) === 'rounds') return null;
  if (!isTimedProtocol(loaded.protocol))
    return { spec, isExchange: true, items: 1, itemBytes: DEFAULT_ITEM_BYTES };
  checkFaultUnits(spec, 'broadcasts');
  const defaults = resolveProtocolDefaults(loaded, spec);
  const { itemBytes = DEFAULT_ITEM_BYTES, mtu } = defaults;
  return { spec, isExchange: false, items: resolveItemCount(spec, defaults), itemBytes, mtu };
}

/**
 * Returns a function that gives a row of a sweep the settings to add to its spec: the largest default size, and the
 * most items that any row needs. Beside an exchange protocol, which spreads one item, the count is 1. Rows with another
 * duration or interval keep their own count, and explicit values are never replaced. A setting is omitted if the row
 * would get that value anyway. A row without items keeps its size, which `swim` also uses for its members' metadata.
 *
 * If protocols have their own default MTU, all rows get the largest, so that they run on the same network.
 */
export function shareWork(rows: readonly OwnWork[]): (row: OwnWork) => SharedWork {
  const timing = ({ spec }: OwnWork) => `${spec.duration} ${spec.itemInterval}`;
  const broadcasts = rows.filter(({ isExchange }) => !isExchange);
  const counts = new Map<string, number>();
  for (const row of broadcasts)
    counts.set(timing(row), Math.max(row.items, counts.get(timing(row)) ?? 0));
  // One item has no interval, so it would make the rows of an interval sweep identical.
  const intervals = new Set(broadcasts.map(({ spec }) => spec.itemInterval));
  const isSingle = broadcasts.length < rows.length && intervals.size === 1;
  const itemBytes = Math.max(...rows.map((row) => row.itemBytes));
  const mtus = rows.flatMap((row) => row.mtu ?? []);
  const mtu = mtus.length > 0 ? Math.max(...mtus) : DEFAULT_MTU;
  return (row) => {
    const items = isSingle ? 1 : counts.get(timing(row));
    const { spec } = row;
    const hasItems = row.isExchange || (spec.items ?? items) !== 0;
    return {
      ...(!row.isExchange && spec.items === undefined && items !== row.items && { items }),
      ...(hasItems &&
        spec.itemSize === undefined &&
        itemBytes !== row.itemBytes && { itemSize: amountText(itemBytes, 'size') }),
      ...(spec.mtu === undefined &&
        mtu !== (row.mtu ?? DEFAULT_MTU) && { mtu: amountText(mtu, 'size') }),
    };
  };
}
