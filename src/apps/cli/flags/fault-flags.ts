/**
 * Flags for faults that affect a subset of the nodes. A value starts with the affected nodes, followed by the details
 * of the fault after a colon and its time after an @. The schema of the spec validates the numbers and units.
 */
import { InvalidArgumentError } from 'commander';
import { amountOf, amountText } from '../../../base/schema/units.ts';
import { numberFlag } from './flags.ts';

type Time = number | string | undefined;

/** Matches the affected nodes: a fraction, a count, or a selection such as class=home. */
const NODES = String.raw`([\d.]+|[^=:@]+=.+?)`;
/** A round, or a duration such as 30s or 1m30s. */
const TIME = String.raw`(\d+|(?:[\d.]+ ?[^\d\s.:@/-]+)+)`;
/** Matches a start time and an optional end time. */
const OPEN_SPAN = `@${TIME}(?:-${TIME})?`;
const SPAN = `@${TIME}-${TIME}`;

/**
 * The fault flags. Each entry has the flag, its help text, and a parser that converts one value to the fields of the
 * fault.
 */
export const FAULT_FLAGS: readonly (readonly [string, string, (text: string) => object])[] = [
  [
    '--crash <nodes@round>',
    'stop nodes for good from this round on: a share such as 0.1@5, or a number such as 3@5; in time, 3@30s. Every fault also takes a selection, such as class=home@30s or name=ann+bob@30s; 0 is no crash',
    faultFlag('nodes@round, such as 0.1@5, or in time 0.1@30s', [`@${TIME}`, (at) => ({ at })]),
  ],
  [
    '--partition <nodes@from-until>',
    'cut off a share or a number of nodes in these rounds: 0.5@5-25 cuts off half, and reconnects them in round 25; in time, 0.5@10s-40s; 1:one-way@10s-40s loses only what 1 node sends; in time, :inbound only what it receives, :datagrams only datagrams, and region=east-us:region=west-europe@10s-40s only the links between two selections; 0 is no partition',
    faultFlag(
      'nodes@from-until, such as 0.5@5-25, or in time 0.5@10s-40s; :one-way, :inbound, :datagrams, and :all or a second selection can follow the nodes, as in 1:inbound@10s-40s',
      [
        `(:(?:one-way|inbound|datagrams|all)(?::[^@]+)?|:[^=:@]+=[^@]+|)${SPAN}`,
        (options, from, until) => ({ ...spanOf(from, until), ...partitionFields(String(options)) }),
      ],
    ),
  ],
  [
    '--pause <nodes@from-until>',
    'freeze nodes, which keep their state: once, as in 3@5-25, or in time 3@10s-15s; or again and again, as in 3:2s/30s, for 2s after a mean of 30s, and with @10s-40s only in that time; 0 is no pause',
    faultFlag(
      'nodes@from-until, such as 3@5-25, or in time 3@10s-15s; for repeated pauses, nodes:length/every, such as 3:2s/30s or 3:2s/30s@10s-5min',
      // Try this form first, because the value in a selection may contain a colon.
      [
        `:${TIME}/${TIME}(?:${OPEN_SPAN})?`,
        (length, every, from, until) => ({ length, every, ...spanOf(from, until, length) }),
      ],
      [SPAN, spanOf],
    ),
  ],
  [
    '--churn <nodes:down/up>',
    'let nodes crash and start anew, again and again: with 0.1:5/50, a tenth is down for a mean of 5 rounds and up for 50, in turn; in time, 0.1:20s/5min; 0 is no churn',
    faultFlag('nodes:down/up with mean lengths, such as 0.1:5/50, or in time 0.1:20s/5min', [
      `:${TIME}/${TIME}`,
      (down, up) => ({ session: { mean: up }, pause: { mean: down }, amnesia: true }),
    ]),
  ],
  [
    '--restart <nodes@from-until>',
    'crash nodes, and start them anew without their state: 1@10s-15s; 0 is no restart',
    faultFlag('nodes@from-until, such as 1@10s-15s', [SPAN, spanOf]),
  ],
  [
    '--slow <nodes:delay>',
    'overload nodes, which handle each message this late while their timers run: 4:2s, or for a while 4:2s@10s-40s; 0 is no slow node',
    faultFlag('nodes:delay, such as 4:2s, or nodes:delay@from-until, such as 4:2s@10s-40s', [
      `:${TIME}(?:${OPEN_SPAN})?`,
      (delay, from, until) => ({ delay, ...spanOf(from, until, delay) }),
    ]),
  ],
  [
    '--join <nodes@time>',
    'let some of the nodes start late, knowing nobody: 10@30s, or one by one 10@30s-60s; 0 is no join',
    faultFlag('nodes@time, such as 10@30s, or nodes@first-last, such as 10@30s-60s', [
      OPEN_SPAN,
      joinTimes,
    ]),
  ],
];

/**
 * Creates a parser for values that consist of the affected nodes followed by one of `forms`. `usage` describes the
 * forms in error messages.
 */
function faultFlag(usage: string, ...forms: [string, (...times: Time[]) => object][]) {
  return (text: string): object => {
    if (text === '0') return { count: 0 };
    for (const [form, fieldsOf] of forms) {
      const [, nodes, ...times] = new RegExp(`^${NODES}${form}$`).exec(text.trim()) ?? [];
      if (nodes === undefined) continue;
      const fields = fieldsOf(...times.map((time) => (/^\d+$/.test(time) ? Number(time) : time)));
      return { ...nodeFields(nodes), ...fields };
    }
    throw new InvalidArgumentError(
      `It must be ${usage}. The nodes are a share, a number, or a selection such as class=home or name=ann+bob.`,
    );
  };
}

/** Parses the affected nodes. A number with a decimal point is a fraction of the nodes, and an integer is a count. */
function nodeFields(nodes: string): object {
  if (nodes.includes('=')) return { where: nodes };
  return nodes.includes('.') ? { share: numberFlag(nodes) } : { count: Number(nodes) };
}

const PARTITION_WORDS: ReadonlyMap<string, string> = new Map([
  ['one-way', 'oneWay'],
  ['inbound', 'inbound'],
  ['datagrams', 'datagrams'],
]);

/**
 * Parses the options that follow the nodes of a partition, such as :inbound:region=east-us. The value in a selection
 * may itself contain colons.
 */
function partitionFields(text: string): object {
  const options = text.split(/:(?=(?:one-way|inbound|datagrams|all)(?::|$)|[^=:]+=)/).slice(1);
  const wrong = options.find(
    (option) => !PARTITION_WORDS.has(option) && option !== 'all' && !option.includes('='),
  );
  if (wrong !== undefined)
    throw new InvalidArgumentError(
      `:${wrong} is none of :one-way, :inbound, :datagrams, :all and a selection.`,
    );
  const fields = options.map((option) =>
    PARTITION_WORDS.has(option) ? [PARTITION_WORDS.get(option), true] : ['peers', option],
  );
  if (new Set(fields.map(([name]) => name)).size === fields.length)
    return Object.fromEntries(fields);
  throw new InvalidArgumentError(
    'It can have each word once, and two selections at most: join values with +, as in region=a+b.',
  );
}

/** Builds the `from` and `until` fields. There is no round 0, so a `from` of 0 means 0s if `beside` is a duration. */
function spanOf(from: Time, until: Time, beside = until): object {
  return {
    ...(from !== undefined && { from: from === 0 && typeof beside === 'string' ? '0s' : from }),
    ...(until !== undefined && { until }),
  };
}

function joinTimes(at: Time, last: Time): object {
  if (last === undefined) return { at };
  const [from, until] = [at, last].map((time) => amountOf(String(time), 'duration'));
  if (from !== null && until !== null && until >= from)
    return { at, over: amountText(until - from, 'duration') };
  throw new InvalidArgumentError('It must have two ascending times with units, as in 10@30s-60s.');
}
