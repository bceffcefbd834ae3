/** Scuttlebutt's parameters. Their aliases are the names in chitchat's configuration and in Cassandra's. */
import type { MembershipProtocol } from '../../protocol.ts';
import { CASSANDRA_STATE_BYTES, maxValueBytes } from './sizes.ts';

/** The values of the parameters. Durations are in milliseconds. */
export interface ScuttlebuttValues {
  readonly interval: number;
  readonly fanout: number;
  readonly seeds: number;
  readonly threshold: number;
  readonly phiScale: number;
  readonly window: number;
  readonly initialInterval: number;
  readonly maxInterval: number;
  readonly deadGrace: number;
  readonly maxLocalPause: number;
  readonly nameBytes: number;
  readonly stateBytes: number;
  readonly cassandraRules: boolean;
}

const NAME_BYTES = 9;

/**
 * The parameters, presets and default settings. The defaults are chitchat's, with Quickwit's interval.
 * docs/reference/protocol-models.md has the version that each preset follows.
 */
export const SETTINGS = {
  parameters: {
    interval: {
      description: 'the time between two rounds (chitchat: gossip_interval; Cassandra: fixed)',
      type: 'duration',
      default: 1000,
      minimum: 1,
      aliases: ['gossip_interval'],
    },
    fanout: {
      description: 'the number of live members that a node contacts per round (fixed in both)',
      type: 'integer',
      default: 3,
      minimum: 1,
      maximum: 1000,
    },
    seeds: {
      description: 'the length of the seed list, which consists of the first nodes',
      type: 'integer',
      default: 3,
      minimum: 1,
      maximum: 1e6,
    },
    threshold: {
      description:
        'the value of phi above which a member is dead (chitchat: phi_threshold; Cassandra: phi_convict_threshold)',
      type: 'number',
      default: 8,
      minimum: 0.01,
      maximum: 1000,
      aliases: ['phi_threshold', 'phi_convict_threshold'],
    },
    phiScale: {
      description: 'the mean intervals of silence per unit of phi (chitchat: 1; Cassandra: ln 10)',
      type: 'number',
      default: 1,
      minimum: 0.01,
      maximum: 1000,
    },
    window: {
      description:
        'the number of intervals between heartbeats that the mean covers (chitchat: sampling_window_size)',
      type: 'integer',
      default: 1000,
      minimum: 1,
      maximum: 1e6,
      aliases: ['sampling_window_size'],
    },
    initialInterval: {
      description:
        'the interval that is assumed for a new member (chitchat: initial_interval; Cassandra: cassandra.fd_initial_value_ms)',
      type: 'duration',
      default: 5000,
      minimum: 1,
      aliases: ['initial_interval'],
    },
    maxInterval: {
      description:
        'the longest interval that counts toward the mean (chitchat: max_interval; Cassandra: cassandra.fd_max_interval_ms)',
      type: 'duration',
      default: 10_000,
      minimum: 1,
      aliases: ['max_interval'],
    },
    deadGrace: {
      description:
        'how long a dead member is kept; it is gossiped for half of this time, and 0 keeps it forever (chitchat: dead_node_grace_period)',
      type: 'duration',
      default: 24 * 3_600_000,
      aliases: ['dead_node_grace_period'],
      needs: { cassandraRules: false },
    },
    maxLocalPause: {
      description:
        'a node whose rounds were further apart than this convicts nobody for the same time; 0 disables this (Cassandra: cassandra.max_local_pause_in_ms)',
      type: 'duration',
      default: 0,
    },
    nameBytes: {
      description: "the length of a node's name, in bytes",
      type: 'integer',
      default: NAME_BYTES,
      minimum: 1,
      maximum: 1000,
      needs: { cassandraRules: false },
    },
    stateBytes: {
      description:
        'the size of the keys that every Cassandra node has, in bytes; add 19 for each token beyond 16',
      type: 'integer',
      default: 0,
      minimum: 0,
      maximum: 1e6,
      needs: { cassandraRules: true },
    },
    cassandraRules: {
      description:
        "whether nodes use Cassandra's exchange over TCP, its detector, its echo and its shutdown, instead of chitchat's rules",
      type: 'boolean',
      default: false,
    },
  },
  presets: {
    quickwit: { deadGrace: 15 * 60_000 },
    cassandra: {
      fanout: 1,
      phiScale: Math.LN10,
      initialInterval: 2000,
      maxInterval: 2000,
      deadGrace: 0,
      maxLocalPause: 5000,
      stateBytes: CASSANDRA_STATE_BYTES,
      cassandraRules: true,
    },
  },
  mostItemBytes: maxValueBytes(NAME_BYTES),
  settle: (values) =>
    values.maxLocalPause > 0 && values.interval > values.maxLocalPause
      ? 'interval is above maxLocalPause, so every round would count as a pause, and no member would ever be convicted: raise maxLocalPause, or set it to 0s'
      : values,
  defaults: ({ interval, threshold, phiScale, initialInterval }) => ({
    items: 0,
    itemBytes: 8,
    // The mean starts near `initialInterval`, and takes hundreds of arrivals to settle.
    warmUp: 300 * interval,
    afterFaults:
      20 * interval + Math.ceil(threshold * phiScale) * Math.max(initialInterval, interval),
  }),
} satisfies Partial<MembershipProtocol<unknown, unknown, unknown, ScuttlebuttValues>>;
