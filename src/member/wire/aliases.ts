/** A neighbor that is given only by its address, such as web-1.web, goes by that address here, whatever its own name. */
import type { Neighbor } from '../../transport/names.ts';
import type { Opened } from './seal.ts';

export interface Aliases {
  /** Whether a neighbor has last answered with a name of its own. */
  has(neighbor: string): boolean;
  /** Notes who has answered a call to a neighbor. Returns whether that may be the neighbor. */
  learn(neighbor: string, ownName: string): boolean;
  /** Returns a note with its sender under the name that it has here. */
  apply(opened: Opened): Opened;
}

export function createAliases(neighbors: readonly Neighbor[]): Aliases {
  const given = new Map(neighbors.map((neighbor) => [neighbor.name, neighbor]));
  const ownNames = new Map<string, string>();
  return {
    has: (neighbor) => ownNames.has(neighbor),
    learn(neighbor, ownName) {
      ownNames.delete(neighbor);
      if (ownName === neighbor) return true;
      if (!given.get(neighbor)?.hasAnyName || given.has(ownName)) return false;
      ownNames.set(neighbor, ownName);
      return true;
    },
    apply(opened) {
      const { sender } = opened;
      const [name] = ownNames.entries().find(([, ownName]) => ownName === sender.name) ?? [];
      return name ? { ...opened, sender: { ...sender, name, ownName: sender.name } } : opened;
    },
  };
}
