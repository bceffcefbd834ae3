/** What the library exposes of a search. Its types are published, so they must not depend on the planner's. */
import type { Settings } from '../../base/schema/record.ts';
import type { Property, Violation } from '../checks/properties.ts';
import type { Evidence, Objection, Verdict } from '../evidence/verdict.ts';
import { NETWORK_SETTINGS } from '../model/notation/setting-defaults.gen.ts';
import type { SettingName } from '../model/settings.ts';
import type { FuzzedFault } from './case.ts';

/** The settings that a user can keep fixed, besides faults. */
export const FUZZ_SETTINGS = [
  'protocol',
  'preset',
  'parameters',
  'nodes',
  'peers',
  'source',
  ...NETWORK_SETTINGS,
  'items',
  'itemSize',
  'itemInterval',
  'warmUp',
  'duration',
  'readInterval',
] as const satisfies readonly SettingName[];

/** One of those settings. */
export type FuzzSetting = (typeof FUZZ_SETTINGS)[number];

/** What a search has tried and found. */
export interface FuzzResult {
  /** `meets` only if no run broke the property, all runs finished, and some had evidence. */
  readonly verdict: Verdict;
  /** What the runs with evidence have tested. In such a run, something was owed, faults were drawn, and every fault was applied. */
  readonly evidence: Evidence;
  /** Why the verdict is `undecided`; otherwise null. */
  readonly objection: (Omit<Objection, 'fix'> & { readonly fix: string }) | null;
  /** The property that was checked. */
  readonly check: Property;
  /** The kinds of faults that were drawn. */
  readonly faults: readonly FuzzedFault[];
  readonly seed: number;
  /** How many runs were checked, up to the first violation. An extreme case counts only if it has the violation. */
  readonly runs: number;
  /** How many of them broke the property after the quiet period, but no longer after five times as long. */
  readonly slowRuns: number;
  /** The largest number of nodes, of items and of drawn faults in any run. */
  readonly most: Readonly<Record<'nodes' | 'items' | 'faults', number>>;
  /** Whether the time budget ended the search or the shrinking. The result then depends on the machine's speed. */
  readonly isOutOfTime: boolean;
  /** What the user should know about a program, such as that it writes to a file. */
  readonly warnings: readonly string[];
  /** The violations of the shrunk case. Empty if no run broke the property, which is no proof that none can. */
  readonly violations: readonly Violation[];
  /** The shrunk case as options of `simulate`; null without a violation, like the fields below. */
  readonly options: Settings | null;
  /** The same case as flags of `gossip run`, with `--check`. */
  readonly args: readonly string[] | null;
  /** If the shrunk case has no fault, a sentence that says so and names what it needs instead; otherwise null. */
  readonly cause: string | null;
  /** The events that matter for the first violation, one per line. */
  readonly explanation: readonly string[] | null;
  /** The same events as a sequence diagram, in SVG. */
  readonly diagram: string | null;
}
