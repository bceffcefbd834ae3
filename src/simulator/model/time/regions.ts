/** Tables of latencies between regions, including the built-in table. */

import { toBase64 } from '@exodus/bytes/base64.js';
import * as z from 'zod';

/**
 * The maximum number of regions. Even in packed form, a table with this many regions takes up half of the maximum size
 * of a manifest.
 */
export const MAX_REGIONS = 2500;
/**
 * Tables with up to this many regions are stored as plain numbers (`ms`). Larger tables are stored in binary form
 * (`packed`). This is also the maximum number of regions in a Simulation resource, because the resource's spec must fit
 * into a pod's environment variable (128 KiB).
 */
export const MAX_LISTED_REGIONS = 100;
/** Maximum length of a region's name. */
export const MAX_REGION_NAME_LENGTH = 64;
/** The maximum latency in a table or an edge attribute, in milliseconds (one hour). */
export const MAX_LATENCY_MS = 3_600_000;
/** The default latency within a region, in milliseconds. A table can override it. */
export const INTRA_REGION_LATENCY_MS = 1;

function createRegionsSchema(max: number, error?: string) {
  return z.strictObject({
    names: z
      .array(z.string().max(MAX_REGION_NAME_LENGTH))
      .min(1)
      .max(max, error)
      .describe('names of the regions'),
    ms: z
      .array(z.array(z.number().min(0).max(MAX_LATENCY_MS)).max(max, error))
      .max(max, error)
      .describe(
        'one-way latencies in milliseconds: one row per sending region, with one number per receiving region, in the same order as "names"',
      ),
  });
}

/** The schema of a Simulation resource's `regions` field. */
export const resourceRegionsSpec = createRegionsSchema(
  MAX_LISTED_REGIONS,
  `a Simulation resource has at most ${MAX_LISTED_REGIONS} regions: use fewer regions, or run without Kubernetes, where a file of latencies may have up to ${MAX_REGIONS} regions`,
);

/** The schema of the `regions` setting. */
export const regionsSpec = createRegionsSchema(MAX_REGIONS)
  .partial({ ms: true })
  .extend({
    packed: z
      .string()
      .optional()
      .describe(
        `the latencies in microseconds, as base64-encoded unsigned 32-bit little-endian integers; stored results use this field instead of the field "ms" if there are more than ${MAX_LISTED_REGIONS} regions`,
      ),
    byName: z
      .literal(true)
      .optional()
      .describe(
        'true in stored results if each node was placed in the region that has the same name as the node',
      ),
  });

/**
 * One-way latencies between regions. `ms[a][b]` is the latency from `names[a]` to `names[b]` in milliseconds. Large
 * tables store the same data in `packed` instead.
 */
export type Regions = z.output<typeof regionsSpec>;

/**
 * Creates a table from a row-major matrix of delays in whole microseconds. Equal delays always produce identical
 * tables.
 */
export function createRegions(names: readonly string[], delays: Float64Array): Regions {
  const { length } = names;
  if (length <= MAX_LISTED_REGIONS) {
    const ms = names.map((_, from) => names.map((_, to) => delays[from * length + to] / 1000));
    return { names: [...names], ms };
  }
  const view = new DataView(new ArrayBuffer(4 * delays.length));
  for (let at = 0; at < delays.length; at++) view.setUint32(4 * at, delays[at], true);
  return { names: [...names], packed: toBase64(new Uint8Array(view.buffer)) };
}

/**
 * Returns a table's delays as a row-major matrix in microseconds. Returns null unless the table has exactly one delay
 * for each pair of regions.
 */
export function regionDelays({ names: { length }, ms, packed }: Regions): Float64Array | null {
  if (packed !== undefined) return ms === undefined ? unpack(packed, length ** 2) : null;
  if (ms?.length !== length || ms.some((row) => row.length !== length)) return null;
  return new Float64Array(length ** 2).map((_, at) =>
    Math.round(1000 * ms[Math.floor(at / length)][at % length]),
  );
}

function unpack(packed: string, count: number): Float64Array | null {
  if (
    packed.length !== 4 * Math.ceil((4 * count) / 3) ||
    /[^A-Za-z\d+/]/.test(packed.replace(/==?$/, ''))
  )
    return null;
  const bytes = atob(packed);
  const delays = new Float64Array(count);
  for (let at = 0; at < 4 * count; at++)
    delays[at >> 2] += bytes.charCodeAt(at) * (1 << (8 * (at & 3)));
  return delays.every((delay) => delay <= 1000 * MAX_LATENCY_MS) ? delays : null;
}

/**
 * Median round-trip times in milliseconds. Each row is a source region, and the columns are the destination regions in
 * the same order as the rows.
 *
 * Source: Microsoft, "Azure network round-trip latency statistics", 30 days up to July 2, 2026
 * (https://github.com/MicrosoftDocs/azure-docs, articles/networking/azure-network-latency.md), licensed under CC BY 4.0
 * (https://creativecommons.org/licenses/by/4.0/). This is a selection of its regions.
 */
const ROUND_TRIPS = {
  'East US': [null, 76, 121, 85, 205, 235, 172, 199],
  'West US 2': [79, null, 180, 147, 219, 167, 103, 165],
  'Brazil South': [120, 179, null, 187, 307, 338, 265, 297],
  'West Europe': [87, 147, 191, null, 142, 174, 238, 270],
  'Central India': [202, 216, 306, 138, null, 59, 127, 151],
  'Southeast Asia': [237, 166, 338, 171, 60, null, 74, 96],
  'Japan East': [171, 100, 264, 232, 124, 72, null, 103],
  'Australia East': [203, 167, 298, 265, 154, 96, 105, null],
};

/** The attribution that the built-in table's license requires. Reports include it. */
export const REGIONS_CREDIT =
  'Latencies between regions are half the median round-trip times in Microsoft\'s "Azure network round-trip latency statistics" for the 30 days up to July 2, 2026 (CC BY 4.0). The latency within a region is 1 ms.';

/**
 * The built-in table of latencies between regions. Each simulation stores a copy of the entries that it uses, so this
 * table can be updated without affecting stored results.
 */
export const SHIPPED_REGIONS: Regions = {
  names: Object.keys(ROUND_TRIPS),
  ms: Object.values(ROUND_TRIPS).map((row) =>
    row.map((trip) => (trip === null ? INTRA_REGION_LATENCY_MS : trip / 2)),
  ),
};

/**
 * Normalizes a region name to a lookup key, so that East US, east-us and eastus all match. Returns an empty string if
 * the name has no letters or digits.
 */
export function regionKey(name: string): string {
  // Keep separators between digits, so that 10.1.11.1 and 10.11.1.1 stay distinct. Strip leading zeros, because numeric
  // node attributes lose them.
  return name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}]+/gu, '.')
    .replace(/(?<!\d)\.|\.(?!\d)/g, '')
    .replace(/^0+(?=\d+$)/, '');
}

/**
 * Returns a function that looks up a region's index by name, or returns undefined if there is no match. Matching
 * normally ignores punctuation (see `regionKey`). If that leaves several candidates, such as us-east-1 and us-east1,
 * the name must match exactly, ignoring only case.
 */
export function createRegionSearch(names: readonly string[]): (name: string) => number | undefined {
  const byKey = Map.groupBy(names.keys(), (region) => regionKey(names[region]));
  return (name) => {
    const candidates = byKey.get(regionKey(name)) ?? [];
    const spelled = name.trim().replace(/\s+/g, ' ').toLowerCase();
    return candidates.length === 1
      ? candidates[0]
      : candidates.find((region) => names[region].toLowerCase() === spelled);
  };
}
