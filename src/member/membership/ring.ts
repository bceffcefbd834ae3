/**
 * The members that have neither failed nor left, sorted by zone and by a hash of their names, and the tree down which a
 * write travels.
 *
 * A call hands over an arc of the ring (El-Ansary and others, "Efficient broadcast in structured P2P networks", 2003).
 * Arcs follow the hexadecimal digits of the hash, so a depth names one, any member in it can stand in for another, and a
 * join changes only the links next to it.
 */
import { deriveKey } from '../../base/random/index.ts';
import type { NamedAddress } from '../../transport/names.ts';
import type { Peer } from '../peer.ts';

const PLACES = 2 ** 32;
/** Into how many arcs a crowded one is divided. */
const FAN_OUT = 16;
/** Up to this many members of a zone, and of a smaller arc, are called directly. */
const MAX_DIRECT = { zone: 64, arc: 32 };
/** How many members of an arc a write tries. Anti-entropy repairs the rest. */
const MAX_DELEGATES = 8;

/** The values of `Note.depth`. Each between `zone` and `member` is a sixteenth of the one before. */
export const DEPTH = { none: 0, cluster: 1, zone: 2, member: 11 } as const;

export interface RingMember extends Peer {
  readonly zone: string;
  readonly place: number;
}

/** A part of the tree, which any of its delegates can take over. */
export interface Branch {
  readonly id: string;
  readonly depth: number;
  readonly delegates: readonly RingMember[];
}

/** The ring as one member sees it. */
export interface Ring {
  /** This node is among them. */
  readonly members: readonly RingMember[];
  /** Returns the index of this node in `members`. */
  rank(): number;
  has(member: RingMember): boolean;
  add(member: RingMember): void;
  remove(member: RingMember): void;
  /** Returns up to so many others, the nearest first. */
  successors(count?: number): RingMember[];
  predecessors(count: number): RingMember[];
  /** Returns the branches that together cover this node's own arc of a depth, without this node. */
  divide(depth: number): Branch[];
  /** In a crowded zone, returns the branch of its first members, unless this node is the very first. */
  findRoot(): Branch | undefined;
}

interface Arc {
  readonly zone: string;
  readonly low: number;
  readonly width: number;
}

export function toRingMember({ name, address }: NamedAddress, zone: string): RingMember {
  const place = deriveKey(Array.from(name, (letter) => letter.charCodeAt(0))).k0 >>> 0;
  return { name, address, zone, place };
}

export function createRing(self: RingMember): Ring {
  const members = [self];

  /** Returns the number of members before a place. */
  function find(zone: string, place: number, name = ''): number {
    let begin = 0;
    let end = members.length;
    while (begin < end) {
      const middle = (begin + end) >>> 1;
      const other = members[middle];
      const isLower = other.place === place ? other.name < name : other.place < place;
      if (other.zone === zone ? isLower : other.zone < zone) begin = middle + 1;
      else end = middle;
    }
    return begin;
  }

  const indexOf = ({ zone, place, name }: RingMember) => find(zone, place, name);
  const has = (member: RingMember) => members[indexOf(member)] === member;
  const count = ({ zone, low, width }: Arc) => find(zone, low + width) - find(zone, low);

  function walk(step: 1 | -1, limit = Infinity): RingMember[] {
    const start = indexOf(self) + members.length;
    const length = Math.min(limit, members.length - 1);
    return Array.from(
      { length },
      (_, index) => members[(start + step * (index + 1)) % members.length],
    );
  }

  /** The delegates begin at this node's own offset in the arc, so that all members share that work. */
  function toBranch(arc: Arc, depth: number): Branch {
    const begin = find(arc.zone, arc.low);
    const size = count(arc);
    const first = find(arc.zone, arc.low + (self.place % arc.width)) - begin;
    const length = Math.min(size, MAX_DELEGATES);
    const delegates = Array.from({ length }, (_, step) => members[begin + ((first + step) % size)]);
    return { id: `${arc.zone} ${arc.low} ${depth}`, depth, delegates };
  }

  function listOtherZones(): Branch[] {
    const zones: string[] = [];
    for (let index = 0; index < members.length; index = find(members[index].zone, PLACES))
      zones.push(members[index].zone);
    return zones
      .filter((zone) => zone !== self.zone)
      .map((zone) => toBranch({ zone, low: 0, width: PLACES }, DEPTH.zone));
  }

  function divide(depth: number): Branch[] {
    if (depth === DEPTH.cluster) return [...listOtherZones(), ...divide(DEPTH.zone)];
    const { zone, place } = self;
    const width = PLACES / FAN_OUT ** (depth - DEPTH.zone);
    const low = place - (place % width);
    const limit = depth === DEPTH.zone ? MAX_DIRECT.zone : MAX_DIRECT.arc;
    if (count({ zone, low, width }) <= limit || width === 1)
      return members
        .slice(find(zone, low), find(zone, low + width))
        .filter((member) => member !== self)
        .map((member) => ({ id: member.name, depth: DEPTH.member, delegates: [member] }));
    const part = width / FAN_OUT;
    const arcs = Array.from({ length: FAN_OUT }, (_, digit) => low + digit * part)
      .filter((begin) => begin !== place - (place % part))
      .map((begin) => ({ zone, low: begin, width: part }))
      .filter((arc) => count(arc) > 0);
    return [...arcs.map((arc) => toBranch(arc, depth + 1)), ...divide(depth + 1)];
  }

  return {
    members,
    has,
    divide,
    rank: () => indexOf(self),
    add(member) {
      if (!has(member)) members.splice(indexOf(member), 0, member);
    },
    remove(member) {
      if (has(member)) members.splice(indexOf(member), 1);
    },
    successors: (limit) => walk(1, limit),
    predecessors: (limit) => walk(-1, limit),
    findRoot() {
      const begin = find(self.zone, 0);
      const isCrowded = find(self.zone, PLACES) - begin > MAX_DIRECT.zone;
      const delegates = members.slice(begin, Math.min(indexOf(self), begin + MAX_DELEGATES));
      return isCrowded && delegates.length > 0
        ? { id: '', depth: DEPTH.cluster, delegates }
        : undefined;
    },
  };
}
