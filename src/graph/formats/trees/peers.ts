/** Finds the pairs in a table whose entries list other entries: nodes with their peers, or sites with their latencies. */
import { findLatencyNames } from '../latency-names.ts';
import { isUnitName } from '../qualifiers.ts';
import { type Fields, flattenRecord, MAX_PATH_LENGTH, PEERS } from './records.ts';
import { copyTree, isBranch, isNull, keysOf, type Tree, use } from './tree.ts';
import { refersToItself } from './unwrap.ts';

/** One mention of a peer. */
export interface Link {
  /** The position in the table of the entry that lists the peer. */
  readonly entry: number;
  /** The peer's name; empty if it has none. */
  readonly peer: string;
  /** What the file says about the pair: a record, a number, or a list of samples. */
  readonly data: Tree | undefined;
  /** The value that names the peer, by its text or by its key. */
  readonly mention: Tree;
}

/** The names of a table's entries. */
interface Ids {
  /** The field that holds the names. It is "key" for the keys of an object and the positions in a list. */
  readonly idField: string;
  readonly ids: readonly string[];
}

/** The peers that a table's entries list in one field. */
export interface PeerList extends Ids {
  /** The path of the field; empty if each entry is nothing but its peers, as in a matrix. */
  readonly field: string;
  /** They are created on demand, because they need as much memory as the file's values. */
  readonly links: () => IteratorObject<Link>;
}

/** The value in which an entry lists its peers. */
interface Listing {
  readonly field: string;
  readonly entry: number;
  readonly peers: Tree;
}

/** Other fields, such as a stake or a port, could equal a peer's number by chance. */
export const ID =
  /(id|index|idx|number|name|key|label|node|peer|host|addr|address|ip|url|region|site|code|from|source|src|to|target|dest|dst|destination)$/i;
/** Each field that may name an entry is tried with each that may name a peer. */
const MAX_ID_FIELDS = 8;
const DIRECTED = /^(in|out)/i;

/**
 * Returns each field in which the entries of a table refer to each other. An entry may have several names, such as a key
 * and an alias, so the one that the most references match is its id.
 *
 * @param idField the field with the ids, if the user names it
 */
export function findPeerLists(table: Tree, idField?: string): PeerList[] {
  if (refersToItself(table)) return [listDirectPeers(table)];
  const listings = table.children.flatMap((record, entry) => findListings(record, entry));
  if (listings.length === 0) return [];
  const namings = listNamings(table, idField);
  const groups = [...Map.groupBy(listings, ({ field }) => field)];
  const matched = groups.map(([, group]) => matchNames(group, namings));
  const model = matched.find((match, at) => match && PEERS.test(groups[at][0]));
  return groups.flatMap(([field, group], at) => {
    // All inbound peers may be missing from the table, while the outbound ones show how peers are named.
    const match = matched[at] ?? (DIRECTED.test(field) && PEERS.test(field) ? model : undefined);
    if (match === undefined) return [];
    return [{ ...match.names, field, links: () => listLinks(group, match.peerField) }];
  });
}

/** Reads an object whose entries are nothing but their peers: a matrix or an adjacency list. */
export function listDirectPeers(table: Tree): PeerList {
  const names = { idField: 'key', ids: keysOf(table) };
  const group = table.children.map((peers, entry) => ({ field: '', entry, peers }));
  const hasLists = table.children.some(({ kind }) => kind === 'list');
  const match = hasLists ? matchNames(group, [createNaming(names)]) : undefined;
  return { ...names, field: '', links: () => listLinks(group, match?.peerField ?? '') };
}

/** A way to name the entries. */
interface Naming {
  readonly names: Ids;
  readonly known: ReadonlySet<string>;
  readonly isByPosition: boolean;
}

function createNaming(names: Ids, isByPosition = false): Naming {
  return { names, known: new Set(names.ids.filter(Boolean)), isByPosition };
}

/** Returns the ways to name the entries, in order of preference. */
function listNamings(table: Tree, requested: string | undefined): Naming[] {
  const { kind, children: entries } = table;
  const named = (requested === undefined ? listIdFields(entries) : [requested])
    .map((idField) =>
      createNaming({
        idField,
        ids: entries.map((entry) => fieldOf(entry, idField)?.text ?? ''),
      }),
    )
    // A field whose values mostly repeat, such as a region, does not identify the entries.
    .filter(({ known }) => 2 * known.size > entries.length);
  if (requested !== undefined && requested !== 'key') return named;
  const keys = createNaming({ idField: 'key', ids: keysOf(table) }, kind === 'list');
  return kind === 'list' ? [...named, keys] : [keys, ...named];
}

/** The names of the entries, and the field in which a peer's record has one of them. */
interface Match {
  readonly names: Ids;
  readonly peerField: string;
}

function matchNames(group: readonly Listing[], namings: readonly Naming[]): Match | undefined {
  const items = group.flatMap(({ peers }) =>
    peers.kind === 'list' ? peers.children.filter(isBranch) : [],
  );
  let best: Match | undefined;
  let maxMatches = 0;
  for (const peerField of ['', ...listIdFields(items)]) {
    const links = () => listLinks(group, peerField);
    for (const { names, known, isByPosition } of namings) {
      // Numbers that are not all positions count from 1, or are ids.
      if (isByPosition && (best || links().some(({ peer }) => !known.has(peer)))) continue;
      const matches = links()
        .filter(({ entry, peer }) => known.has(peer) && peer !== names.ids[entry])
        .reduce((count) => count + 1, 0);
      if (matches <= maxMatches) continue;
      maxMatches = matches;
      best = { names, peerField };
    }
  }
  return best;
}

/** Returns the lists and objects in a record, and those one level further down, such as "quorumSet.validators". */
function findListings(record: Tree, entry: number, prefix = ''): Listing[] {
  if (record.kind !== 'object' || prefix.length > MAX_PATH_LENGTH) return [];
  return record.children.filter(isBranch).flatMap((peers) => {
    const field = prefix + peers.key;
    const nested = prefix === '' ? findListings(peers, entry, `${field}.`) : [];
    return [{ field, entry, peers }, ...nested];
  });
}

/** Returns the fields that may name the records. */
export function listIdFields(records: readonly Tree[]): string[] {
  const names = new Set(records.flatMap(keysOf));
  return [...names].filter((name) => ID.test(name)).slice(0, MAX_ID_FIELDS);
}

/** Returns a field of a record. */
export function fieldOf({ children }: Tree, name: string): Tree | undefined {
  return children.find(({ key }) => key === name);
}

function* listLinks(group: readonly Listing[], peerField: string): Generator<Link> {
  for (const { entry, peers } of group) {
    for (const item of peers.children) {
      if (peers.kind === 'object') {
        yield { entry, peer: item.key, data: item, mention: item };
      } else if (isBranch(item)) {
        const mention = fieldOf(item, peerField) ?? item;
        const children = item.children.filter(({ key }) => key !== peerField);
        yield { entry, peer: mention.text, data: copyTree(item, { children }), mention };
      } else if (!isNull(item)) {
        yield { entry, peer: item.text, data: undefined, mention: item };
      }
    }
  }
}

/** The fields of one sample of a pair. */
export interface Sample {
  readonly link: Link;
  readonly fields: Fields;
}

/**
 * Yields each sample of each link, and marks the peers as used. A plain number is named after the key above it, if that
 * describes it or is the `selected` one. A unit beside an entry's peers applies to each of them.
 */
export function* listSamples(table: Tree, list: PeerList, selected?: string): Generator<Sample> {
  const [name = 'value'] =
    selected === list.field ? [selected] : findLatencyNames([list.field || table.key]);
  const isShared = ({ key, text }: Tree) => list.field !== '' && text !== '' && isUnitName(key);
  let shared = { entry: -1, fields: [] as [string, Tree][] };
  for (const link of list.links()) {
    const { entry, data, mention } = link;
    use(mention);
    if (entry !== shared.entry) {
      const record = table.children[entry];
      use(record);
      use(fieldOf(record, list.idField) ?? record);
      shared = {
        entry,
        fields: record.children.filter(isShared).map((field) => [field.key, field]),
      };
    }
    if (data === undefined) {
      yield { link, fields: NO_FIELDS };
      continue;
    }
    for (const sample of data.kind === 'list' ? data.children : [data]) {
      const own = isBranch(sample)
        ? flattenRecord(sample)
        : isNull(sample)
          ? []
          : [[name, sample] as const];
      yield { link, fields: new Map([...shared.fields, ...own]) };
    }
  }
}

const NO_FIELDS: Fields = new Map();
