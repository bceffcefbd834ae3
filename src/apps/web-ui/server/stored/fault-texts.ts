/** Describes the faults of a simulation in words, for titles in the web UI. */

import type * as z from 'zod';
import { formatCount } from '../../../../base/text/index.ts';
import {
  type ListedFault,
  listFaults,
  sortEntries,
} from '../../../../simulator/model/faults/fault-list.ts';
import { faultName } from '../../../../simulator/model/faults/fault-names.ts';
import {
  type FaultSpec,
  faultSpec,
  scheduleEntry,
} from '../../../../simulator/model/faults/fault-spec.ts';
import { partsOf, textsOfPart } from '../../../../simulator/model/setting-parts.ts';

/** A longer schedule is described by its kinds of faults. */
const MAX_DESCRIBED_ENTRIES = 3;

/** Returns one description for each fault, such as "10 % loss" or "crash of 10 % in round 2". */
export function describeFaults({ loss, schedule = [], ...singles }: FaultSpec = {}): string[] {
  const entries = sortEntries({ schedule });
  return [
    ...listPhrases(faultSpec, { loss }),
    ...listFaults(singles).map(describeFault),
    ...(entries.length > MAX_DESCRIBED_ENTRIES ? [summarize(entries)] : entries.map(describeFault)),
  ].map((text) => text.toWellFormed());
}

function describeFault({ kind, fault }: ListedFault): string {
  const words = listPhrases(scheduleEntry.shape[kind], fault);
  return (kind === 'loss' ? words : [faultName(kind), ...words]).join(' ');
}

/** Returns the phrases that the fields of a schema declare, for those that are set. */
function listPhrases(schema: z.ZodType, fields: object): string[] {
  const parts = partsOf(schema);
  return Object.entries(fields)
    .filter(([, value]) => value !== undefined && value !== false)
    .map(
      ([name, value]) => textsOfPart(parts[name])?.phrase?.(value as never) ?? `${name} ${value}`,
    );
}

/** Returns a text such as "schedule of 12 faults (restart, loss)". */
function summarize(entries: readonly ListedFault[]): string {
  const kinds = [...new Set(entries.map(({ kind }) => faultName(kind)))];
  const named = kinds.slice(0, MAX_DESCRIBED_ENTRIES).join(', ');
  const more = kinds.length > MAX_DESCRIBED_ENTRIES ? ', …' : '';
  return `schedule of ${formatCount(entries.length, 'fault')} (${named}${more})`;
}
