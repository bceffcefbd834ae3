/** Finds the pairs in a table whose entries list other entries: nodes with their peers, or sites with their latencies. */
import { findLatencyNames } from '../latency-names.ts';
import { flattenRecord, MAX_PATH_LENGTH, PEERS } from './records.ts';
import { isBranch, isNull, keysOf, type Tree } from './tree.ts';
import { refersToItself } from './unwrap.ts';

/** One mention of a peer. */
export interface Link {
  /** The position in the table of the entry that lists the peer. */
  readonly entry: number;
  /** The peer's name; empty if it has none. */
  readonly peer: string;
  /** What the file says about the pair: a record, a number, or a list of samples. */
  readonly data: Tree | undefined;
  readonly line: number;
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
  readonly links: readonly Link[];
}

/** The value in which an entry lists its peers. */
interface Listing {
  readonly field: string;
  readonly entry: number;
  readonly peers: Tree;
}

/** Other fields, such as a stake or a port, could equal a peer's number by chance. */
const ID =
  /(id|index|idx|number|name|key|label|node|peer|host|addr|address|ip|url|region|site|from|source|src|to|target|dest|dst|destination)$/i;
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
  const candidates = listCandidates(table, idField);
  const groups = [...Map.groupBy(listings, ({ field }) => field)];
  const matched = groups.map(([, group]) => matchNames(group, candidates));
  const model = matched.find((match, at) => match && PEERS.test(groups[at][0]));
  return groups.flatMap(([field, group], at) => {
    // All inbound peers may be missing from the table, while the outbound ones show how peers are named.
    const match = matched[at] ?? (DIRECTED.test(field) && PEERS.test(field) ? model : undefined);
    if (match === undefined) return [];
    const links = group.flatMap((listing) => listLinks(listing, match.peerField));
    return [{ ...match.names, field, links }];
  });
}

/** Reads an object whose entries are nothing but their peers: a matrix or an adjacency list. */
export function listDirectPeers(table: Tree): PeerList {
  const names = { idField: 'key', ids: keysOf(table) };
  const group = table.children.map((peers, entry) => ({ field: '', entry, peers }));
  const hasLists = table.children.some(({ kind }) => kind === 'list');
  const match = hasLists ? matchNames(group, [createCandidate(names)]) : undefined;
  const links = group.flatMap((listing) => listLinks(listing, match?.peerField ?? ''));
  return { ...names, field: '', links };
}

/** A way to name the entries. */
interface Candidate {
  readonly names: Ids;
  readonly known: ReadonlySet<string>;
  readonly isByPosition: boolean;
}

function createCandidate(names: Ids, isByPosition = false): Candidate {
  return { names, known: new Set(names.ids.filter(Boolean)), isByPosition };
}

/** Returns the ways to name the entries, in order of preference. */
function listCandidates(table: Tree, requested: string | undefined): Candidate[] {
  const { kind, children: entries } = table;
  const named = (requested === undefined ? listIdFields(entries) : [requested])
    .map((idField) =>
      createCandidate({ idField, ids: entries.map((entry) => textOf(entry, idField)) }),
    )
    // A field whose values mostly repeat, such as a region, does not identify the entries.
    .filter(({ known }) => 2 * known.size > entries.length);
  if (requested !== undefined && requested !== 'key') return named;
  const keys = createCandidate({ idField: 'key', ids: keysOf(table) }, kind === 'list');
  return kind === 'list' ? [...named, keys] : [keys, ...named];
}

/** The names of the entries, and the field in which a peer's record has one of them. */
interface Match {
  readonly names: Ids;
  readonly peerField: string;
}

function matchNames(
  group: readonly Listing[],
  candidates: readonly Candidate[],
): Match | undefined {
  const items = group.flatMap(({ peers }) => (peers.kind === 'list' ? peers.children : []));
  let best: Match | undefined;
  let maxMatches = 0;
  for (const peerField of ['', ...listIdFields(items)]) {
    const links = group.flatMap((listing) => listLinks(listing, peerField));
    for (const { names, known, isByPosition } of candidates) {
      // Numbers that are not all positions count from 1, or are ids.
      if (isByPosition && (best || links.some(({ peer }) => !known.has(peer)))) continue;
      const { length } = links.filter(
        ({ entry, peer }) => known.has(peer) && peer !== names.ids[entry],
      );
      if (length <= maxMatches) continue;
      maxMatches = length;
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

function listIdFields(records: readonly Tree[]): string[] {
  const names = new Set(records.flatMap(keysOf));
  return [...names].filter((name) => ID.test(name)).slice(0, MAX_ID_FIELDS);
}

function textOf({ children }: Tree, field: string): string {
  return children.find(({ key }) => key === field)?.text ?? '';
}

function listLinks({ entry, peers }: Listing, peerField: string): Link[] {
  if (peers.kind === 'object')
    return peers.children.map((data) => ({ entry, peer: data.key, data, line: data.line }));
  return peers.children
    .filter((item) => !isNull(item))
    .map((item) => {
      const { kind, text, line, children } = item;
      if (kind === 'scalar') return { entry, peer: text, data: undefined, line };
      const data = { ...item, children: children.filter(({ key }) => key !== peerField) };
      return { entry, peer: textOf(item, peerField), data, line };
    });
}

/** Returns the name for the plain numbers in a list of peers: the key above them, if that describes them. */
export function nameNumbers(table: Tree, { field }: PeerList): string {
  return findLatencyNames([field || table.key])[0] ?? 'value';
}

/** Returns the cells of each sample that a link has. A plain number gets the given name. */
export function listSamples({ data }: Link, name: string): Map<string, string>[] {
  if (data === undefined) return [new Map()];
  return (data.kind === 'list' ? data.children : [data]).map((sample) =>
    isBranch(sample) ? flattenRecord(sample) : new Map(isNull(sample) ? [] : [[name, sample.text]]),
  );
}
