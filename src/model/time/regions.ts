/** Tables of latencies between regions, and the one that Gossip ships. */
import { z } from 'zod';

/** Maximum number of regions. Their table must fit into an environment variable of a pod, which has 128 KiB. */
export const MOST_REGIONS = 100;
/** Maximum length of a region's name. */
export const LONGEST_REGION = 64;
/** Maximum latency in a table or of an edge, in milliseconds: an hour. */
export const LONGEST_LATENCY = 3_600_000;
/** The latency inside a region unless a table gives another, in milliseconds. */
export const INSIDE_REGION = 1;

/** The schema of the setting `regions`. */
export const regionsSpec = z.strictObject({
  names: z
    .array(z.string().max(LONGEST_REGION))
    .min(1)
    .max(MOST_REGIONS)
    .describe('names of the regions'),
  ms: z
    .array(z.array(z.number().min(0).max(LONGEST_LATENCY)).max(MOST_REGIONS))
    .max(MOST_REGIONS)
    .describe(
      'one-way latencies in milliseconds: a row for each region that sends, with a number for each that receives, in the order of the names',
    ),
});

/** One-way latencies between regions: `ms[a][b]` milliseconds from `names[a]` to `names[b]`. */
export type Regions = z.output<typeof regionsSpec>;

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
  // Node attributes with numbers lose their leading zeros.
  return name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}]/gu, '')
    .replace(/^0+(?=\d+$)/, '');
}
