/** Resolves the site names in a table, which may spell the same site in several ways. */
import { quoted } from '../../../base/text/index.ts';
import type { Table } from '../../../graph/formats/tables/table.ts';
import { MAX_REGION_NAME_LENGTH, MAX_REGIONS, regionKey } from '../../model/time/regions.ts';
import { LATENCY_TABLE } from './layout.ts';

/** Collects the spellings of site names. Each distinct spelling gets an index, starting at 0. */
export interface Sites {
  /**
   * Returns the index of a spelling, adding the spelling if it is new. Throws GossipError `input` if it is not a valid
   * name.
   */
  add(name: string, isSender: boolean, line: number): number;
  nameOf(spelling: number): string;
  /**
   * Records that a matrix row belongs to the same site as a column. `spelling` is the spelling index of that column,
   * and is also the return value. Used for a matrix in which the rows, the columns or both are unnamed. `name` is the
   * row's name, or null if it has none.
   */
  addRow(spelling: number, name: string | null, line: number): number;
  /** Records that the table has a latency between two site names, given by the indices of their spellings. */
  connect(from: number, to: number): void;
  /**
   * Returns the site names and the site index of each spelling. Throws GossipError `input` if there are too many sites.
   */
  resolve(): { readonly names: readonly string[]; readonly siteOf: readonly number[] };
}

interface Spelling {
  name: string;
  /** All spellings that have the same letters and digits, including this one. */
  readonly alike: Spelling[];
  isSender: boolean;
  isReceiver: boolean;
  isDistinct: boolean;
}

/**
 * Creates an empty collection of site names. Spellings with the same letters and digits, such as "East US" and
 * "eastus", normally refer to the same site.
 *
 * However, us-east-1 (AWS) and us-east1 (Google) are different sites. Two such spellings are therefore treated as
 * different sites if both of these conditions hold:
 * - The table has a latency between them.
 * - Both appear as senders, or both appear as receivers.
 */
export function createSites({ error }: Table): Sites {
  const spellings: Spelling[] = [];
  const byText = new Map<string, number>();
  const byKey = new Map<string, Spelling[]>();
  const connected = new Map<number, readonly [Spelling, Spelling]>();
  const tooMany = (line?: number) =>
    error(
      `the table has more than ${MAX_REGIONS} sites, which is the limit: remove some sites`,
      line,
    );

  function checkName(text: string, line: number): string {
    if (regionKey(text) === '' || text.length > MAX_REGION_NAME_LENGTH) {
      throw error(
        `${quoted(text)} is not a valid site name (a name has letters or digits, and at most ${MAX_REGION_NAME_LENGTH} characters): ${LATENCY_TABLE.form}`,
        line,
      );
    }
    return text.replace(/\s+/g, ' ');
  }

  function register(text: string, line: number): number {
    const name = checkName(text, line);
    const key = regionKey(name);
    const variants = byKey.get(key) ?? [];
    byKey.set(key, variants);
    if (byKey.size > MAX_REGIONS || byText.size === 4 * MAX_REGIONS) throw tooMany(line);
    const same = variants.find((other) => other.name.toLowerCase() === name.toLowerCase());
    if (same !== undefined) return spellings.indexOf(same);
    const added = { name, alike: variants, isSender: false, isReceiver: false, isDistinct: false };
    variants.push(added);
    return spellings.push(added) - 1;
  }

  return {
    add(text, isSender, line) {
      let index = byText.get(text);
      if (index === undefined) {
        index = register(text, line);
        byText.set(text, index);
      }
      spellings[index][isSender ? 'isSender' : 'isReceiver'] = true;
      return index;
    },
    nameOf: (spelling) => spellings[spelling].name,
    addRow(spelling, name, line) {
      spellings[spelling].isSender = true;
      if (name !== null) spellings[spelling].name = checkName(name, line);
      return spelling;
    },
    connect(from, to) {
      if (from !== to && spellings[from].alike === spellings[to].alike)
        connected.set((from << 16) | to, [spellings[from], spellings[to]]);
    },
    resolve() {
      for (const [from, to] of connected.values())
        if (to.isSender || from.isReceiver) from.isDistinct = to.isDistinct = true;
      const standsFor = (spelling: Spelling) =>
        spelling.isDistinct ? spelling : spelling.alike[0];
      const sites = new Map(
        Array.from(new Set(spellings.map(standsFor)), (site, index) => [site, index]),
      );
      if (sites.size > MAX_REGIONS) throw tooMany();
      return {
        names: Array.from(sites.keys(), ({ name }) => name),
        siteOf: spellings.map((spelling) => sites.get(standsFor(spelling))!),
      };
    },
  };
}
