/** Chooses how often the nodes of a program are read. See engine/events/reads.ts. */
import { msg, setting } from '../../../base/errors/index.ts';
import { durationText, microseconds } from '../../../base/schema/units.ts';
import type { LoadedProtocol } from '../../model/protocols/index.ts';
import { isPolled } from '../../model/protocols/polled-protocol.ts';
import type { SimulationSpec } from '../../model/settings.ts';
import { specError } from './workload.ts';

/** Up to this many items, reads are exact by default. */
export const MAX_EXACT_ITEMS = 100;
/** A read costs time for each item. An interval that grows with the items keeps the reads' share of a run constant. */
const ITEMS_PER_MS = 10;
/** Deliveries within one interval of a deadline count as late, so the interval is at most this share of it. */
const DEADLINE_SHARE = 1 / 20;

/** Checks whether a value of `readInterval` asks for fewer reads than one after every event. */
function asksForSparseReads(readInterval = '0ms'): boolean {
  return readInterval === 'end' || microseconds(readInterval) > 0;
}

/**
 * Returns the `readInterval` to record. An interval of 0 is recorded only where it differs from the default, so that
 * small workloads have one id, and a spec that is planned again keeps its reads.
 *
 * @param isStored whether the spec is from a manifest, in which no interval means exact reads
 * @throws GossipError `input` if the spec asks for sparse reads, but its runs cannot have them
 */
export function resolveReadInterval(
  { readInterval, items = 0, deadline, live }: SimulationSpec,
  { name, protocol }: LoadedProtocol,
  isStored: boolean,
): string | undefined {
  if (isStored) return readInterval;
  const canBeSparse = isPolled(protocol) && !live;
  if (asksForSparseReads(readInterval)) {
    if (canBeSparse) return readInterval;
    const reason = isPolled(protocol)
      ? 'in a live run, which reads after every event'
      : `for ${name}, which reports its deliveries itself`;
    throw specError(
      'readInterval',
      msg`${setting('readInterval')} has no meaning ${reason}: remove it`,
    );
  }
  if (!canBeSparse || items <= MAX_EXACT_ITEMS) return undefined;
  const limit = deadline === undefined ? Infinity : DEADLINE_SHARE * microseconds(deadline);
  const interval = Math.min(1000 * Math.ceil(items / ITEMS_PER_MS), Math.floor(limit));
  return readInterval ?? durationText(interval);
}
