import * as z from 'zod';
import {
  address,
  amnesia,
  batch,
  duration,
  durationAbove0,
  grace,
  length,
  lengths,
  moment,
  name,
  round,
  selection,
  selectionText,
} from './fault-fields.ts';
import { DEFAULT_STAGGER } from './settings.ts';

/** The maximum number of entries in `faults.schedule`. A rolling restart is one entry, however many nodes it has. */
export const MAX_SCHEDULE_LENGTH = 2000;

/** The faults that affect some of the nodes. Each can stand alone, or be an entry of a schedule. */
const nodeFaults = {
  crash: z
    .strictObject({
      ...selection,
      at: moment.optional().describe('the round or time at which the nodes go down'),
      rate: z
        .number()
        .min(1e-6)
        .lt(1)
        .optional()
        .describe(
          'probability that a node crashes, per round (per second in a timed simulation); an alternative to "at", which sets a fixed crash time',
        ),
      recover: length
        .optional()
        .describe('mean number of rounds, or mean time, until a node is up again (default: never)'),
      amnesia,
      until: duration
        .optional()
        .describe(
          'timed only: the time at which the nodes are up again; an alternative to "recover", which draws that time',
        ),
    })
    .optional()
    .describe('nodes that stop'),
  churn: z
    .strictObject({
      ...selection,
      session: lengths.describe('how long a node is up each time'),
      pause: lengths.describe('how long a node is down each time'),
      amnesia,
    })
    .optional()
    .describe('nodes that repeatedly leave and come back (default: all nodes are affected)'),
  partition: z
    .strictObject({
      ...selection,
      community: name
        .optional()
        .describe('the community that is cut off; requires the setting "communities: planted"'),
      from: moment.describe('the round or time at which the links between the two sides fail'),
      until: moment.describe('the round or time at which the links work again'),
      oneWay: z
        .boolean()
        .default(false)
        .describe('drop only messages from the selected nodes to the others'),
      inbound: z
        .boolean()
        .optional()
        .describe('timed only: drop only messages from the other nodes to the selected nodes'),
      datagrams: z
        .boolean()
        .optional()
        .describe('timed only: drop only datagrams, as if UDP were blocked'),
      peers: selectionText('all')
        .optional()
        .describe(
          'timed only: the nodes on the other side of the partition, such as region=west-europe; the value "all" also cuts the selected nodes off from each other (default: all other nodes)',
        ),
    })
    .optional()
    .describe('a split of the network into the selected nodes and the others'),
  pause: z
    .strictObject({
      ...selection,
      length: durationAbove0
        .optional()
        .describe(
          'timed only: the length of each repeated pause; set "from" and "until" to limit the period in which pauses occur',
        ),
      every: durationAbove0
        .optional()
        .describe(
          'the mean time between repeated pauses, which occur at random intervals; requires "length"',
        ),
      from: moment.optional().describe('the round or time at which the nodes go down'),
      until: moment.optional().describe('the round or time at which the nodes are up again'),
    })
    .optional()
    .describe('nodes that are down for a while and keep their state'),
  restart: z
    .strictObject({
      ...selection,
      from: duration.describe('the time at which the nodes crash'),
      until: duration.describe('the time at which the nodes start again'),
      address,
    })
    .optional()
    .describe('timed only: nodes that crash and come back without their state'),
  slow: z
    .strictObject({
      ...selection,
      delay: duration.describe('how long each message waits at a slow node before it is handled'),
      from: duration.optional().describe('the time at which the nodes become slow (default: 0s)'),
      until: duration
        .optional()
        .describe('the time at which the nodes stop being slow (default: never)'),
    })
    .optional()
    .describe(
      'timed only: overloaded nodes, which handle messages late while their timers keep running',
    ),
  join: z
    .strictObject({
      ...selection,
      at: duration.describe('the time at which the nodes start'),
      over: duration
        .optional()
        .describe('the length of time over which the start times of the nodes are evenly spread'),
      contact: name
        .optional()
        .describe(
          'with a membership protocol: the id or name of the node that new nodes contact in order to join (default: a random running node)',
        ),
    })
    .optional()
    .describe(
      'timed only: nodes that are absent at first, and start later without knowing any peers',
    ),
  leave: z
    .strictObject({
      ...selection,
      at: duration.describe('the time at which the nodes begin to leave'),
      until: duration
        .optional()
        .describe('the time at which the nodes start again, without their state (default: never)'),
      grace,
      address,
    })
    .optional()
    .describe(
      'timed only: nodes that leave gracefully: they can tell their peers before they stop',
    ),
  rollingRestart: z
    .strictObject({
      ...selection,
      at: duration.describe('the time at which the first batch stops, or begins to leave'),
      batch: batch
        .default(1)
        .describe(
          'number of nodes that restart together, or a percentage of the affected nodes, such as 25%, which is rounded down, but to at least 1',
        ),
      down: durationAbove0.default('5s').describe('how long each node does not run'),
      wait: duration
        .default('30s')
        .describe(
          'the time from the start of one batch until the next batch stops, or begins to leave',
        ),
      // Planning adds the default, because a stored spec without this field has no delays.
      stagger: duration
        .optional()
        .describe(
          `the longest random delay that is added to the start and to each wait; 0s gives an exact timetable (default: ${DEFAULT_STAGGER})`,
        ),
      leave: z.boolean().default(false).describe('nodes leave gracefully instead of crashing'),
      grace,
      address,
    })
    .optional()
    .describe(
      'timed only: nodes that restart batch by batch, and lose their state (default: all nodes are affected)',
    ),
};

/** An entry of a schedule, and the problems that a schedule can have as a whole, for messages. */
export const EXAMPLE_ENTRY = '{restart: {count: 1, from: 10s, until: 15s}}';
export const ONE_FAULT_PER_ENTRY = `an entry must have exactly one fault, such as ${EXAMPLE_ENTRY}`;
export const TOO_MANY_ENTRIES = `it has more than ${MAX_SCHEDULE_LENGTH} entries: use fewer, or combine restarts into a rolling restart`;

/** The schema of an entry of `faults.schedule`. */
export const scheduleEntry = z
  .strictObject({
    loss: z
      .strictObject({
        probability: z
          .number()
          .gt(0)
          .max(1, 'it must be a probability of at most 1, such as 0.05 for 5 %')
          .describe('probability that a message is lost'),
        from: duration.describe('the time at which the burst begins'),
        until: duration.optional().describe('the time at which the burst ends (default: never)'),
      })
      .optional()
      .describe('a burst of message loss'),
    ...nodeFaults,
  })
  .refine(
    (entry) => Object.values(entry).filter((fault) => fault !== undefined).length === 1,
    ONE_FAULT_PER_ENTRY,
  )
  .meta({ minProperties: 1, maxProperties: 1 });

/** The schema of a Simulation's `faults` field. */
export const faultSpec = z.strictObject({
  loss: z
    .number()
    .min(0)
    .lt(1, 'it must be a probability below 1, such as 0.05 for 5 %')
    .optional()
    .describe('probability that a message is lost; requests and replies are lost independently'),
  ...nodeFaults,
  schedule: z
    .array(scheduleEntry)
    .max(MAX_SCHEDULE_LENGTH, TOO_MANY_ENTRIES)
    .optional()
    .describe(
      'timed only: further faults, which all happen in each run; each entry has one fault, and a kind of fault may occur several times',
    ),
});

/** The paths of the faults and fault fields that only apply to timed simulations. */
export const TIMED_ONLY_FAULTS = [
  ['restart'],
  ['slow'],
  ['join'],
  ['leave'],
  ['rollingRestart'],
  ['schedule'],
  ['crash', 'until'],
  ['pause', 'length'],
  ['pause', 'every'],
  ['partition', 'inbound'],
  ['partition', 'datagrams'],
  ['partition', 'peers'],
] as const;

/** The parsed `faults` field. */
export type FaultSpec = z.infer<typeof faultSpec>;
/** A parsed entry of `faults.schedule`. */
export type ScheduleEntry = z.infer<typeof scheduleEntry>;
/** The fields that select nodes. */
export type SelectionSpec = Pick<NonNullable<FaultSpec['crash']>, keyof typeof selection>;
/** The parsed distribution of a random length of time. */
export type LengthsSpec = z.infer<typeof lengths>;

/** The schema of a Simulation's `until` field. */
export const untilSpec = z.strictObject({
  among: z
    .enum(['up', 'all'])
    .optional()
    .describe('which nodes must agree: "up" (running nodes only) or "all" (default: "up")'),
  rounds: z
    .int()
    .min(1)
    .max(1_000_000)
    .optional()
    .describe('number of consecutive rounds for which the nodes must agree (default: 1)'),
  coverage: z
    .number()
    .gt(0)
    .max(1)
    .optional()
    .describe('end when this share of all nodes holds the final value'),
  fixed: round.optional().describe('end after this number of rounds'),
});
