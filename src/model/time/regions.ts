/** Tables of latencies between regions, and the one that Gossip ships. */
import { z } from 'zod';

/** Maximum number of regions. Packed, their table takes half of what a manifest may have. */
export const MAX_REGIONS = 2500;
/**
 * Maximum number of regions whose table is stored as numbers. It is also the limit of a Simulation resource, whose spec must
 * fit into an environment variable of a pod, which has 128 KiB.
 */
export const MAX_LISTED_REGIONS = 100;
/** Maximum length of a region's name. */
export const LONGEST_REGION = 64;
/** Maximum latency in a table or of an edge, in milliseconds: an hour. */
export const LONGEST_LATENCY = 3_600_000;
/** The latency inside a region unless a table gives another, in milliseconds. */
export const INSIDE_REGION = 1;

function createRegionsSchema(max: number, error?: string) {
  return z.strictObject({
    names: z
      .array(z.string().max(LONGEST_REGION))
      .min(1)
      .max(max, error)
      .describe('names of the regions'),
    ms: z
      .array(z.array(z.number().min(0).max(LONGEST_LATENCY)).max(max, error))
      .max(max, error)
      .describe(
        'one-way latencies in milliseconds: a row for each region that sends, with a number for each that receives, in the order of the names',
      ),
  });
}

/** The schema of the field `regions` of a Simulation resource. */
export const resourceRegionsSpec = createRegionsSchema(
  MAX_LISTED_REGIONS,
  `a Simulation resource has at most ${MAX_LISTED_REGIONS} regions: use fewer, or run up to ${MAX_REGIONS} without Kubernetes, with --latency FILE`,
);

/** The schema of the setting `regions`. */
export const regionsSpec = createRegionsSchema(MAX_REGIONS)
  .partial({ ms: true })
  .extend({
    packed: z
      .string()
      .optional()
      .describe(
        `in place of ms, as results have more than ${MAX_LISTED_REGIONS} regions: the same numbers in microseconds, as unsigned 32-bit little-endian integers in base64`,
      ),
    byName: z
      .literal(true)
      .optional()
      .describe('set in results if nodes are in the regions whose names they have'),
  });

/** One-way latencies between regions: `ms[a][b]` milliseconds from `names[a]` to `names[b]`, or the same `packed`. */
export type Regions = z.output<typeof regionsSpec>;

/** A multiple of 3, so that the pieces of base64 can be joined. */
const CHUNK_BYTES = 3 << 12;

/** Returns the table of some delays, which are whole microseconds, row by row. Equal delays give equal tables. */
export function createRegions(names: readonly string[], delays: Float64Array): Regions {
  const { length } = names;
  if (length <= MAX_LISTED_REGIONS) {
    const ms = names.map((_, from) => names.map((_, to) => delays[from * length + to] / 1000));
    return { names: [...names], ms };
  }
  const view = new DataView(new ArrayBuffer(4 * delays.length));
  for (let at = 0; at < delays.length; at++) view.setUint32(4 * at, delays[at], true);
  const bytes = new Uint8Array(view.buffer);
  const pieces: string[] = [];
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES)
    pieces.push(
      btoa(Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + CHUNK_BYTES))),
    );
  return { names: [...names], packed: pieces.join('') };
}

/** Returns the delays of a table in microseconds, row by row; null unless it has exactly one for each pair. */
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
  return delays.every((delay) => delay <= 1000 * LONGEST_LATENCY) ? delays : null;
}

/**
 * Median round trips in milliseconds, from the region of a row to the regions in the order of the rows.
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

/** The credit that the license of the shipped table asks for, for reports. */
export const REGIONS_CREDIT =
  'Latencies between regions are halves of the median round trips in Microsoft\'s "Azure network round-trip latency statistics" for the 30 days up to July 2, 2026 (CC BY 4.0), with 1 ms inside a region.';

/** The shipped table. Simulations store what they use of it, so it can be updated. */
export const SHIPPED_REGIONS: Regions = {
  names: Object.keys(ROUND_TRIPS),
  ms: Object.values(ROUND_TRIPS).map((row) =>
    row.map((trip) => (trip === null ? INSIDE_REGION : trip / 2)),
  ),
};

/** Returns what identifies a region: East US, east-us and eastus are the same. Empty if the text is no name. */
export function regionKey(name: string): string {
  // The addresses 10.1.11.1 and 10.11.1.1 differ. Node attributes with numbers lose their leading zeros.
  return name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}]+/gu, '.')
    .replace(/(?<!\d)\.|\.(?!\d)/g, '')
    .replace(/^0+(?=\d+$)/, '');
}

/**
 * Creates the search for a region by its name, which returns its index, or else undefined. Names such as us-east-1 and
 * us-east1 have the same key, so a table with both needs their exact spelling, in any case of letters.
 */
export function createRegionSearch(names: readonly string[]): (name: string) => number | undefined {
  const byKey = Map.groupBy(names.keys(), (region) => regionKey(names[region]));
  return (name) => {
    const alike = byKey.get(regionKey(name)) ?? [];
    const spelled = name.trim().replace(/\s+/g, ' ').toLowerCase();
    return alike.length === 1
      ? alike[0]
      : alike.find((region) => names[region].toLowerCase() === spelled);
  };
}
