import { settingValues } from '../../../simulator/model/setting-values.ts';
import { PLAIN_TEXTS } from './combination.ts';
import type { Sample } from './samples.ts';

/** For tests: returns a sample whose runs took these rounds; 0 means that a run did not converge. */
export function sampleOf(
  algorithm: string,
  rounds: readonly number[],
  { graph = 'ring', ...given }: Partial<Sample> & { readonly graph?: string } = {},
): Sample {
  return {
    conditions: {
      graph,
      sha256: graph,
      nodes: 9,
      edges: 9,
      fields: { schedule: 'ascending' },
      furtherRuns: 'further runs on the same graph',
    },
    folder: `sim-${algorithm}`,
    algorithm,
    execution: 1,
    parameters: '',
    parameterValues: {},
    settings: {},
    faultSpec: {},
    behavior: PLAIN_TEXTS,
    knows: 'nothing',
    seed: 1,
    version: '1',
    planned: rounds.length,
    runs: rounds.map((count, index) => ({
      simulation: 'sim',
      graph,
      algorithm,
      execution: 1,
      run: index + 1,
      seed: 1,
      factor: null,
      prior_partner_factor: null,
      weighting_param_a: null,
      num_rounds: count || 100,
      converged: count > 0,
      value: 0,
      exchanges: 9 * count,
      useful: 8,
      t50: 1,
      t90: 2,
      t99: count,
      max_load: 3,
    })),
    ...given,
  };
}

function listFaultColumns(faults) {
  const others = settingValues({});
  return Object.fromEntries(
    Object.entries(settingValues({ faults })).filter(([name]) => !(name in others)),
  );
}

/** For tests: returns the settings of `timed` for a partition from 1 s until this many milliseconds. */
export const cutUntil = (ms = 9000) => ({
  faults: { partition: { share: 0.5, from: '1s', until: `${ms}ms` } },
});

/** For tests: returns 12 runs of a broadcast protocol, whose times vary a little around `time`. */
export function timed(protocol, { time, delivered = 1, bytes = 1000, faults = {}, ...given }) {
  const faultSpec = { ...(given.loss && { loss: given.loss }), ...faults };
  const base = sampleOf('default', [], { faultSpec });
  const settings = { ...given, ...listFaultColumns(faults) };
  return {
    ...base,
    folder: `${protocol}-${JSON.stringify(settings)}`,
    planned: 12,
    conditions: { ...base.conditions, isTimed: true, fields: { ...settings } },
    timedKind: { isBroadcast: true, isMean: false, hasRegions: false, kinds: [], counters: {} },
    behavior: { protocol },
    settings: { protocol, latency_ms: 50, items: 1, max_duration_ms: 13_000, ...settings },
    runs: Array.from({ length: 12 }, (_, run) => {
      const ms = time && time * (1 + ((run * protocol.length) % 7) / 100);
      return {
        run: run + 1,
        converged: delivered === 1,
        value: null,
        duration_ms: 13_000,
        delivered,
        mean_ms: ms,
        p50_ms: ms,
        p99_ms: ms,
        max_ms: ms,
        bytes_per_item: bytes + run,
      };
    }),
  };
}

const HOUR = 3_600_000;

/** For tests: returns 12 runs of one hour without items. `of` gives what a run has besides one crash that all detect. */
export function members(
  protocol,
  { time = 5000, hours = 10, of = (_run) => ({}), ...settings } = {},
) {
  const base = timed(protocol, { time, items: 0, max_duration_ms: HOUR, ...settings });
  return {
    ...base,
    timedKind: { ...base.timedKind, views: 'full', isWithoutItems: true },
    runs: base.runs.map(({ run, mean_ms }) => ({
      run,
      converged: true,
      value: null,
      duration_ms: HOUR,
      bytes_per_s: 1e6 / time + run,
      datagrams_per_s: 2,
      crashes: 1,
      detected: 1,
      all_dead_ms: mean_ms,
      agreed_ms: null,
      node_hours: hours,
      false_suspicions: 0,
      false_deaths: 0,
      healthy_deaths: 0,
      ...of(run),
    })),
  };
}

/** What a run without a crash has of detection. */
export const NO_CRASH = { crashes: 0, detected: null, all_dead_ms: null };
