import * as z from 'zod';
import { toRecord } from '../../../base/schema/record.ts';
import { describePart, type PartTexts } from '../setting-parts.ts';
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
import { formatLengths, formatShare, formatTime, momentPhrase } from './fault-phrases.ts';
import { DEFAULT_STAGGER } from './settings.ts';

/** The maximum number of entries in `faults.schedule`. A rolling restart is one entry, however many nodes it has. */
export const MAX_SCHEDULE_LENGTH = 2000;

/** Returns the schema of a kind of fault. */
function declareFault<Fields extends z.ZodRawShape>({
  fields,
  ...texts
}: Omit<PartTexts, 'phrase'> & { readonly fields: Fields }) {
  return describePart(z.strictObject(fields).optional(), texts);
}

/** The faults that affect some of the nodes. Each can stand alone, or be an entry of a schedule. */
const nodeFaults = {
  crash: declareFault({
    help: 'nodes that stop',
    label: 'Crashes',
    fields: {
      ...selection('crash'),
      at: describePart(moment.optional(), {
        help: 'the round or time at which the nodes go down',
        label: 'Time of the crash',
        hint: 'The nodes are down from then on.',
        phrase: momentPhrase('at'),
      }),
      rate: describePart(z.number().min(1e-6).lt(1).optional(), {
        help: 'probability that a node crashes, per round (per second in a timed simulation); an alternative to "at", which sets a fixed crash time',
        label: 'Chance of a crash',
        hint: 'The chance per round, or per second in a timed simulation. Use this instead of "Time of the crash".',
        phrase: (rate) => `at a rate of ${formatShare(rate)}`,
      }),
      recover: describePart(length.optional(), {
        help: 'mean number of rounds, or mean time, until a node is up again (default: never)',
        label: 'Mean time until recovery',
        phrase: (time) => `for ${formatTime(time)}`,
      }),
      amnesia: amnesia('Lose state in a crash'),
      until: describePart(duration.optional(), {
        help: 'timed only: the time at which the nodes are up again; an alternative to "recover", which draws that time',
        label: 'End of the crash',
        hint: 'The nodes are up again from then on. Use this instead of "Mean time until recovery".',
        phrase: momentPhrase('until'),
      }),
    },
  }),
  churn: declareFault({
    help: 'nodes that repeatedly leave and come back (default: all nodes are affected)',
    label: 'Churn',
    fields: {
      ...selection('come and go'),
      session: describePart(lengths('up'), {
        help: 'how long a node is up each time',
        phrase: (session) => `(up ${formatLengths(session)},`,
      }),
      pause: describePart(lengths('down'), {
        help: 'how long a node is down each time',
        phrase: (pause) => `down ${formatLengths(pause)})`,
      }),
      amnesia: amnesia('Lose state while away'),
    },
  }),
  partition: declareFault({
    help: 'a split of the network into the selected nodes and the others',
    label: 'Partition',
    fields: {
      ...selection('are cut off'),
      community: describePart(name.optional(), {
        help: 'the community that is cut off; requires the setting "communities: planted"',
        label: 'Community that is cut off',
        phrase: (community) => `of community ${community}`,
      }),
      from: describePart(moment, {
        help: 'the round or time at which the links between the two sides fail',
        label: 'Time of the split',
        phrase: momentPhrase('from'),
      }),
      until: describePart(moment, {
        help: 'the round or time at which the links work again',
        label: 'Time of the repair',
        phrase: momentPhrase('until'),
      }),
      oneWay: describePart(z.boolean().default(false), {
        help: 'drop only messages from the selected nodes to the others',
        label: 'Cut one way only',
        phrase: () => 'one way',
      }),
      inbound: describePart(z.boolean().optional(), {
        help: 'timed only: drop only messages from the other nodes to the selected nodes',
        label: 'Cut only incoming messages',
        phrase: () => 'only inbound',
      }),
      datagrams: describePart(z.boolean().optional(), {
        help: 'timed only: drop only datagrams, as if UDP were blocked',
        label: 'Cut only datagrams',
        phrase: () => 'only datagrams',
      }),
      peers: describePart(selectionText('all').optional(), {
        help: 'timed only: the nodes on the other side of the partition, such as region=west-europe; the value "all" also cuts the selected nodes off from each other (default: all other nodes)',
        label: 'Nodes on the other side',
        phrase: (peers) => `toward ${peers}`,
      }),
    },
  }),
  pause: declareFault({
    help: 'nodes that are down for a while and keep their state',
    label: 'Pauses',
    fields: {
      ...selection('pause'),
      length: describePart(durationAbove0.optional(), {
        help: 'timed only: the length of each repeated pause; set "from" and "until" to limit the period in which pauses occur',
        label: 'Length of repeated pauses',
        phrase: (time) => `for ${formatTime(time)}`,
      }),
      every: describePart(durationAbove0.optional(), {
        help: 'the mean time between repeated pauses, which occur at random intervals; requires "length"',
        label: 'Mean time between pauses',
        phrase: (time) => `every ${formatTime(time)}`,
      }),
      from: describePart(moment.optional(), {
        help: 'the round or time at which the nodes go down',
        label: 'Time at which nodes stop',
        phrase: momentPhrase('from'),
      }),
      until: describePart(moment.optional(), {
        help: 'the round or time at which the nodes are up again',
        label: 'Time at which nodes resume',
        phrase: momentPhrase('until'),
      }),
    },
  }),
  restart: declareFault({
    help: 'timed only: nodes that crash and come back without their state',
    label: 'Restarts',
    fields: {
      ...selection('restart'),
      from: describePart(duration, {
        help: 'the time at which the nodes crash',
        label: 'Time at which nodes go down',
        phrase: momentPhrase('from'),
      }),
      until: describePart(duration, {
        help: 'the time at which the nodes start again',
        label: 'Time at which nodes start again',
        phrase: momentPhrase('until'),
      }),
      address: address('Address after a restart'),
    },
  }),
  slow: declareFault({
    help: 'timed only: overloaded nodes, which handle messages late while their timers keep running',
    label: 'Slow nodes',
    fields: {
      ...selection('are slow'),
      delay: describePart(duration, {
        help: 'how long each message waits at a slow node before it is handled',
        label: 'Delay at a slow node',
        phrase: (time) => `for ${formatTime(time)}`,
      }),
      from: describePart(duration.optional(), {
        help: 'the time at which the nodes become slow (default: 0s)',
        label: 'Time at which nodes slow down',
        phrase: momentPhrase('from'),
      }),
      until: describePart(duration.optional(), {
        help: 'the time at which the nodes stop being slow (default: never)',
        label: 'Time at which nodes recover',
        phrase: momentPhrase('until'),
      }),
    },
  }),
  join: declareFault({
    help: 'timed only: nodes that are absent at first, and start later without knowing any peers',
    label: 'Late joins',
    fields: {
      ...selection('join late'),
      at: describePart(duration, {
        help: 'the time at which the nodes start',
        label: 'Time of the first join',
        phrase: momentPhrase('at'),
      }),
      over: describePart(duration.optional(), {
        help: 'the length of time over which the start times of the nodes are evenly spread',
        label: 'Period of the joins',
        phrase: (time) => `over ${formatTime(time)}`,
      }),
      contact: describePart(name.optional(), {
        help: 'with a membership protocol: the id or name of the node that new nodes contact in order to join (default: a random running node)',
        label: 'Node to contact',
      }),
    },
  }),
  leave: declareFault({
    help: 'timed only: nodes that leave gracefully: they can tell their peers before they stop',
    label: 'Graceful leaves',
    fields: {
      ...selection('leave'),
      at: describePart(duration, {
        help: 'the time at which the nodes begin to leave',
        label: 'Time at which nodes begin to leave',
        phrase: momentPhrase('at'),
      }),
      until: describePart(duration.optional(), {
        help: 'the time at which the nodes start again, without their state (default: never)',
        label: 'Time at which nodes return',
        phrase: momentPhrase('until'),
      }),
      grace: grace('Grace period of a leave'),
      address: address('Address after a leave'),
    },
  }),
  rollingRestart: declareFault({
    help: 'timed only: nodes that restart batch by batch, and lose their state (default: all nodes are affected)',
    label: 'Rolling restart',
    fields: {
      ...selection('restart in turn'),
      at: describePart(duration, {
        help: 'the time at which the first batch stops, or begins to leave',
        label: 'Start of the rolling restart',
        hint: 'The time at which the first batch stops, or begins to leave. By default, all nodes restart.',
        phrase: momentPhrase('at'),
      }),
      batch: describePart(batch.default(1), {
        help: 'number of nodes that restart together, or a percentage of the affected nodes, such as 25%, which is rounded down, but to at least 1',
        label: 'Nodes in a batch',
        phrase: (size) => `in batches of ${String(size).replace('%', ' %')},`,
      }),
      down: describePart(durationAbove0.default('5s'), {
        help: 'how long each node does not run',
        label: 'Downtime of a batch',
        phrase: (time) => `down ${formatTime(time)},`,
      }),
      wait: describePart(duration.default('30s'), {
        help: 'the time from the start of one batch until the next batch stops, or begins to leave',
        label: 'Wait between batches',
        phrase: (time) => `${formatTime(time)} apart`,
      }),
      // Planning adds the default, because a stored spec without this field has no delays.
      stagger: describePart(duration.optional(), {
        help: `the longest random delay that is added to the start and to each wait; 0s gives an exact timetable (default: ${DEFAULT_STAGGER})`,
        label: 'Longest random delay of a batch',
        phrase: (time) => `(stagger ${formatTime(time)})`,
      }),
      leave: describePart(z.boolean().default(false), {
        help: 'nodes leave gracefully instead of crashing',
        label: 'Leave before restarting',
        phrase: () => 'with leaves',
      }),
      grace: grace('Grace period before restarting'),
      address: address('Address after a rolling restart'),
    },
  }),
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
        probability: describePart(
          z.number().gt(0).max(1, 'it must be a probability of at most 1, such as 0.05 for 5 %'),
          {
            help: 'probability that a message is lost',
            phrase: (probability) => `${formatShare(probability)} loss`,
          },
        ),
        from: describePart(duration, {
          help: 'the time at which the burst begins',
          phrase: momentPhrase('from'),
        }),
        until: describePart(duration.optional(), {
          help: 'the time at which the burst ends (default: never)',
          phrase: momentPhrase('until'),
        }),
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
  loss: describePart(
    z.number().min(0).lt(1, 'it must be a probability below 1, such as 0.05 for 5 %').optional(),
    {
      help: 'probability that a message is lost; requests and replies are lost independently',
      label: 'Share of lost messages',
      hint: 'For example, 0.05 or 5 %. Streams, which flood and gossipsub use, send lost packets again: that adds time, but is not counted as bytes.',
      phrase: (probability) => `${formatShare(probability)} loss`,
    },
  ),
  ...nodeFaults,
  schedule: describePart(
    z.array(scheduleEntry).max(MAX_SCHEDULE_LENGTH, TOO_MANY_ENTRIES).optional(),
    {
      help: 'timed only: further faults, which all happen in each run; each entry has one fault, and a kind of fault may occur several times',
      label: 'Schedule of faults',
      hint: 'A YAML list of faults that all happen in each run, one entry per line. To compare several values of a field, put them in brackets, as in count: [1, 3].',
    },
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

/** Returns the first of `TIMED_ONLY_FAULTS` that a `faults` field sets. The field need not be validated. */
export function findTimedOnlyFault(faults: unknown): readonly string[] | undefined {
  return TIMED_ONLY_FAULTS.find(
    (path) => path.reduce((fields, name) => toRecord(fields)[name], faults) !== undefined,
  );
}

/** The parsed `faults` field. */
export type FaultSpec = z.infer<typeof faultSpec>;
/** A parsed entry of `faults.schedule`. */
export type ScheduleEntry = z.infer<typeof scheduleEntry>;
/** The fields that select nodes. */
export type SelectionSpec = Pick<
  NonNullable<FaultSpec['crash']>,
  keyof ReturnType<typeof selection>
>;
/** The parsed distribution of a random length of time. */
export type LengthsSpec = z.infer<ReturnType<typeof lengths>>;

/** The schema of a Simulation's `until` field. */
export const untilSpec = z.strictObject({
  among: describePart(z.enum(['up', 'all']).optional(), {
    help: 'which nodes must agree: "up" (running nodes only) or "all" (default: "up")',
    label: 'Nodes that must agree',
  }),
  rounds: describePart(z.int().min(1).max(1_000_000).optional(), {
    help: 'number of consecutive rounds for which the nodes must agree (default: 1)',
    label: 'Rounds of agreement',
  }),
  coverage: describePart(z.number().gt(0).max(1).optional(), {
    help: 'end when this share of all nodes holds the final value',
    label: 'Share of nodes to reach',
  }),
  fixed: describePart(round.optional(), {
    help: 'end after this number of rounds',
    label: 'Fixed number of rounds',
  }),
});
