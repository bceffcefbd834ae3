const count = (description: string, value: number, minimum: number, maximum = 100) =>
  ({ description, type: 'integer', default: value, minimum, maximum }) as const;
const duration = (description: string, value: number) =>
  ({ description, type: 'duration', default: value, minimum: 1 }) as const;

/** HyParView's parameters. The defaults are those of iroh-gossip. */
export const PARAMETERS = {
  activeView: {
    ...count(
      'the maximum number of neighbors of a node (paper: active view size, fanout + 1; iroh: active_view_capacity)',
      5,
      2,
    ),
    aliases: ['active_view_capacity'],
  },
  passiveView: {
    ...count(
      'the maximum number of backup peers of a node (paper: passive view size; iroh: passive_view_capacity)',
      30,
      1,
      1000,
    ),
    aliases: ['passive_view_capacity'],
  },
  activeWalk: {
    ...count(
      'the number of hops for which a join request is forwarded before the receiver adds the joining node as a neighbor (paper: ARWL; iroh: active_random_walk_length)',
      6,
      0,
    ),
    aliases: ['active_random_walk_length'],
  },
  passiveWalk: {
    ...count(
      'if a join request has this many hops left, the node that receives it adds the joining node to its backup peers (paper: PRWL; iroh: passive_random_walk_length)',
      3,
      0,
    ),
    aliases: ['passive_random_walk_length'],
  },
  shuffleWalk: {
    ...count(
      'the number of hops for which a shuffle message is forwarded (paper: time to live; iroh: shuffle_random_walk_length)',
      6,
      0,
    ),
    aliases: ['shuffle_random_walk_length'],
  },
  shuffleActive: {
    ...count(
      'the number of neighbors sent in a shuffle (paper: ka; iroh: shuffle_active_view_count)',
      3,
      0,
    ),
    aliases: ['shuffle_active_view_count'],
  },
  shufflePassive: {
    ...count(
      'the number of backup peers sent in a shuffle (paper: kp; iroh: shuffle_passive_view_count)',
      4,
      0,
    ),
    aliases: ['shuffle_passive_view_count'],
  },
  shuffleInterval: {
    ...duration(
      'the time between two shuffles of a node (paper: a cycle; iroh: shuffle_interval)',
      60_000,
    ),
    aliases: ['shuffle_interval'],
  },
  neighborTimeout: {
    ...duration(
      'how long to wait for the reply to a neighbor request before asking the next peer (iroh: neighbor_request_timeout)',
      500,
    ),
    aliases: ['neighbor_request_timeout'],
  },
  irohRules: {
    description:
      'whether a node requests and answers neighbors as iroh-gossip does, which leaves active views less full; otherwise, it asks backup peers until its view is full',
    type: 'boolean',
    default: false,
  },
} as const;

/** The values of the parameters. Durations are in milliseconds. */
export type Values = Readonly<
  Record<Exclude<keyof typeof PARAMETERS, 'irohRules'>, number> & { irohRules: boolean }
>;
