import { inputError } from '../../../base/errors/index.ts';
import { isAmnesia, isLeave, listFaults } from '../../model/faults/fault-list.ts';
import type { LoadedProtocol } from '../../model/protocols/index.ts';
import { isPolled } from '../../model/protocols/polled-protocol.ts';
import { storeDescription } from '../../model/protocols/stored-description.ts';
import { isMembership, isTimedProtocol } from '../../model/protocols/timed-protocol.ts';
import type { SimulationSpec } from '../../model/settings.ts';
import { hasWindow } from '../../model/time/settings.ts';
import { isReservedColumn } from '../../record/describe-runs.ts';
import { withAddedOutcomes } from '../../record/outcomes.ts';
import type { TimedKind } from '../../record/timed-outcomes.ts';
import { CORRECTIONS, hasUplinks } from '../rules.ts';
import { mergeVariants } from './workload.ts';

/**
 * Returns the `TimedKind` of a planned timed spec, which determines its outcome columns.
 *
 * @throws GossipError `input` if one of the protocol's counters has the same name as another column
 */
export function inferTimedKind(spec: SimulationSpec, loaded: LoadedProtocol): TimedKind {
  const { protocol, file, sha256 } = loaded;
  const isBroadcast = isTimedProtocol(protocol);
  const { kinds = [] } = isBroadcast ? protocol : {};
  const {
    counters = {},
    peakCounters = [],
    supersedes,
  } = isBroadcast ? mergeVariants(loaded, spec) : {};
  const { membership } = isMembership(protocol) ? protocol : {};
  const taken = Object.keys(counters).find((name) => isReservedColumn(name, !!membership, spec));
  if (taken !== undefined) {
    throw inputError(
      `${file}: the counter ${taken} has the same name as another result column: rename the counter`,
    );
  }
  // The item size does not matter here: even with small items, a protocol can send messages that are large enough to be
  // limited by a congestion window.
  const hasWindows = isBroadcast && hasWindow(spec.streams) && !spec.live;
  const hasRegions = spec.regions !== undefined;
  // Only custom protocols store a description. Built-in protocols use their current description when results are read.
  const description = isBroadcast && sha256 !== null && storeDescription(protocol, spec.preset);
  return withAddedOutcomes({
    isBroadcast,
    isMean: spec.aggregate === 'mean',
    hasRegions,
    ...(membership && { views: membership.views }),
    ...(spec.items === 0 && { isWithoutItems: true }),
    ...(spec.live && { isLive: true }),
    // Some protocols had a counter called `backlog_bytes` before the built-in outcome of that name existed. Such a
    // counter keeps its column, and the built-in outcome is omitted.
    ...((hasUplinks(spec) || hasWindows) && !('backlog_bytes' in counters) && { hasBacklog: true }),
    ...(supersedes &&
      spec.items! > 1 &&
      !('superseded' in counters || 'newest_delivered' in counters) && { hasUpdates: true }),
    ...(spec.deadline && { hasDeadline: true }),
    ...(membership && listFaults(spec.faults).some(isLeave) && { hasLeaves: true }),
    ...(isPolled(protocol) &&
      !spec.live &&
      spec.items! > 0 &&
      listFaults(spec.faults).some(isAmnesia) && { hasForgetting: true }),
    ...(CORRECTIONS.survivors.affects({ spec }) && { hasReturns: true }),
    kinds,
    counters,
    ...(peakCounters.length > 0 && { peakCounters }),
    ...(description && { description }),
  });
}
