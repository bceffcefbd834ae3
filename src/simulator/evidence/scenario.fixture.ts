import { faultSpec } from '../model/faults/fault-spec.ts';

/** For tests: returns a timed scenario of 10 nodes and 100 s, with 20 items. `addedOutcomes` says what its rows record. */
export function scenarioOf(faults = {}, timedKind = {}, settings = {}) {
  return {
    faultSpec: faultSpec.parse(faults),
    settings: { items: 20, item_interval_ms: 3000, max_duration_ms: 100_000, ...settings },
    timedKind: timedKind && { isBroadcast: true, ...timedKind },
    conditions: { nodes: 10 },
  };
}
