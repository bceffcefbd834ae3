/**
 * Flags for faults. A value starts with the affected nodes. The details of the fault follow after a colon, and its time
 * after an @, as in 4:2s@10s-40s. Numbers and units are validated later, by the schema of the Simulation spec.
 */
import { InvalidArgumentError } from 'commander';
import { inputError } from '../../../base/errors/index.ts';
import { isRecord, type Settings } from '../../../base/schema/record.ts';
import { amountText, parseAmount } from '../../../base/schema/units.ts';
import { toBoolean } from '../../../base/text/index.ts';
import { DEFAULT_GRACE, DEFAULT_STAGGER } from '../../../simulator/model/faults/settings.ts';
import { ROLLOUT_OPTIONS } from '../../../simulator/model/notation/to-flags.ts';
import { numberFlag, toNumber } from './flags.ts';

type Time = number | string | undefined;

/** Matches the affected nodes: a fraction, a count, or a selection such as class=home. */
const NODES = String.raw`[\d.]+|[^=:@]+=.+?`;
/** A round, or a duration such as 30s or 1m30s. */
const TIME = String.raw`(\d+|(?:[\d.]+ ?[^\d\s.:@/-]+)+)`;
/** Matches a start time and an optional end time. */
const OPEN_SPAN = `@${TIME}(?:-${TIME})?`;
const SPAN = `@${TIME}-${TIME}`;
/** Matches any number of options such as :batch=2. */
const OPTIONS = String.raw`((?::\w+=[^:=@]+)*)`;

/**
 * The fault flags. Each entry has the flag, its help text, and a parser that converts one value to the fields of the
 * fault.
 */
export const FAULT_FLAGS: readonly (readonly [string, string, (text: string) => unknown])[] = [
  [
    '--loss <p>',
    'lose each message with this probability; in a timed simulation, 0.3@10s-20s is a burst of loss from 10s to 20s, and 0.3@10s lasts until the end (default: 0)',
    lossFlag,
  ],
  [
    '--crash <nodes@round>',
    'stop nodes: 0.1@5 stops a tenth of the nodes in round 5; 3@5 stops 3 nodes; 3@30s stops 3 nodes at 30s in a timed simulation; 3@10s-15s stops them only until 15s, and they keep their state; class=home@30s or name=ann+bob@30s selects the nodes by attribute or by name (such selections work in all fault flags); 0 means no crash',
    faultFlag(
      'nodes@round, such as 0.1@5, or nodes@time in a timed simulation, such as 0.1@30s or 1@10s-15s',
      [OPEN_SPAN, toAtFields],
    ),
  ],
  [
    '--partition <nodes@from-until>',
    'disconnect some nodes from the rest: 0.5@5-25 cuts off half of the nodes in round 5 and reconnects them in round 25; 1:one-way@5-25 drops only the outgoing messages of one node; 0 means no partition. In a timed simulation: 0.5@10s-40s cuts off half from 10s to 40s; 1:inbound@10s-40s drops only the incoming messages of one node; 1:datagrams@10s-40s drops only datagrams; region=east-us:region=west-europe@10s-40s cuts only the links between these two groups of nodes',
    faultFlag(
      'nodes@from-until, such as 0.5@5-25, or 0.5@10s-40s in a timed simulation; after the nodes, you can add the options :one-way, :inbound and :datagrams, as in 1:inbound@10s-40s; you can also add either the option :all or a second selection of nodes',
      [
        `(:(?:one-way|inbound|datagrams|all)(?::[^@]+)?|:[^=:@]+=[^@]+|)${SPAN}`,
        (options, from, until) => ({
          ...toSpanFields(from, until),
          ...partitionFields(String(options)),
        }),
      ],
    ),
  ],
  [
    '--pause <nodes@from-until>',
    'freeze nodes without losing their state: 3@5-25 pauses 3 nodes from round 5 to 25; 3@10s-15s pauses them once in a timed simulation; 3:2s/30s pauses them repeatedly for 2s, with a mean of 30s between pauses; 3:2s/30s@10s-40s limits these repeated pauses to the time from 10s to 40s; 0 means no pause',
    faultFlag(
      'nodes@from-until, such as 3@5-25, or 3@10s-15s in a timed simulation; for repeated pauses, use the form nodes:length/every, such as 3:2s/30s or 3:2s/30s@10s-5min',
      // Try the form for repeated pauses first. A node selection may contain a colon, so the other form could mistake
      // `:length/every` for part of the selection.
      [
        `:${TIME}/${TIME}(?:${OPEN_SPAN})?`,
        (length, every, from, until) => ({ length, every, ...toSpanFields(from, until, length) }),
      ],
      [SPAN, toSpanFields],
    ),
  ],
  [
    '--churn <nodes:down/up>',
    'crash and restart nodes repeatedly: with 0.1:5/50, a tenth of the nodes are alternately down for 5 rounds and up for 50 rounds, on average; in a timed simulation, use durations, as in 0.1:20s/5min; 0 means no churn',
    faultFlag(
      'nodes:down/up ("down" is the mean downtime and "up" is the mean uptime), such as 0.1:5/50, or 0.1:20s/5min in a timed simulation',
      [
        `:${TIME}/${TIME}`,
        (down, up) => ({ session: { mean: up }, pause: { mean: down }, amnesia: true }),
      ],
    ),
  ],
  [
    '--restart <nodes@from-until>',
    'crash nodes and restart them, so that they lose their state: 1@10s-15s crashes 1 node at 10s and restarts it at 15s; 1@10s-15s:address=new gives it a new address; 0 means no restart',
    faultFlag('nodes@from-until, such as 1@10s-15s; you can add :address=new', [
      `${SPAN}${OPTIONS}`,
      (from, until, options) => ({
        ...toSpanFields(from, until),
        ...optionFields(options, ['address']),
      }),
    ]),
  ],
  [
    '--slow <nodes:delay>',
    'simulate overloaded nodes, which handle incoming messages late but fire their timers on time: 4:2s makes 4 nodes handle each message 2s late; 4:2s@10s-40s slows them only from 10s to 40s; 0 means no slow nodes',
    faultFlag('nodes:delay, such as 4:2s, or nodes:delay@from-until, such as 4:2s@10s-40s', [
      `:${TIME}(?:${OPEN_SPAN})?`,
      (delay, from, until) => ({ delay, ...toSpanFields(from, until, delay) }),
    ]),
  ],
  [
    '--join <nodes@time>',
    'start some nodes late, without any known peers: 10@30s starts 10 nodes at 30s; 10@30s-60s starts them one by one from 30s to 60s; 10@30s:contact=0 lets them join through node 0; 0 means no late joins',
    faultFlag(
      'nodes@time, such as 10@30s, or nodes@first-last, such as 10@30s-60s; you can add :contact=0',
      [
        `${OPEN_SPAN}${OPTIONS}`,
        (at, last, options) => ({ ...joinTimes(at, last), ...optionFields(options, ['contact']) }),
      ],
    ),
  ],
  [
    '--leave <nodes@time>',
    `let nodes leave gracefully: 3@10s tells 3 nodes to leave at 10s, and stops them ${DEFAULT_GRACE} later; 3@10s-15s starts them again at 15s, without their state, and :address=new adds a new address; 3@10s:grace=5s stops them only after 5s; 0 means no leave`,
    faultFlag(
      'nodes@time, such as 3@10s, or nodes@from-until, such as 3@10s-15s; you can add :grace=5s and :address=new',
      [
        `${OPEN_SPAN}${OPTIONS}`,
        (at, until, options) => ({
          ...toAtFields(at, until),
          ...optionFields(options, ['grace', 'address']),
        }),
      ],
    ),
  ],
  [
    '--rolling-restart <nodes@time>',
    `restart nodes batch by batch, so that they lose their state: all@10s:batch=2:down=5s:wait=30s:leave=true begins at 10s, takes 2 nodes down for 5s, and waits 30s before the next 2; each batch, including the first, begins after a random delay of up to stagger; batch=25% is a quarter of the nodes, rounded down; with leave=true, they first leave gracefully, as with --leave; with address=new, they return with new addresses; 0 means no rolling restart (default options: batch=1:down=5s:wait=30s:stagger=${DEFAULT_STAGGER}:leave=false:grace=${DEFAULT_GRACE}:address=same)`,
    faultFlag(
      'nodes@time with options, such as all@10s:batch=2:down=5s:wait=30s:leave=true; to compare several, separate whole values with commas',
      [
        `@${TIME}${OPTIONS}`,
        (at, options) => ({ at, ...optionFields(options, ROLLOUT_OPTIONS) }),
        true,
      ],
    ),
  ],
];

/**
 * Converts fault flags to the setting `faults`. A flag that is given once is a single fault. Each value of a repeated
 * flag, and each burst of loss, is an entry of the schedule.
 *
 * @param given for each kind of fault, the parsed value of each occurrence of its flag
 * @throws GossipError `input` if steady loss is given twice, or is swept together with bursts
 */
export function toFaults(given: Readonly<Record<string, readonly unknown[]>>): Settings {
  const faults: Record<string, unknown> = {};
  const schedule: Settings[] = [];
  for (const [kind, values] of Object.entries(given)) {
    for (const value of values) {
      if (kind === 'loss' ? isBurst(value) : values.length > 1) schedule.push({ [kind]: value });
      else if (!(kind in faults)) faults[kind] = value;
      else
        throw inputError(
          '--loss is given twice without times: separate values to compare with commas, or add times, as in 0.3@10s-20s',
        );
    }
  }
  return schedule.length === 0 ? faults : { ...faults, schedule };
}

function isBurst(value: unknown): boolean {
  const values = [value].flat();
  const steady = values.find((item) => !isRecord(item) && item !== 0);
  if (!values.some(isRecord)) return false;
  if (steady === undefined) return true;
  throw inputError(
    `--loss lists both bursts and the steady loss ${steady}: give that a time too, as in ${steady}@0s, or its own --loss flag`,
  );
}

/**
 * Creates a parser for a fault flag, whose value is the affected nodes followed by one of `forms`. Each form is a
 * regular expression with a function that converts its captures to fields, and says whether the nodes may be
 * `all`. `usage` describes the forms in error messages.
 */
function faultFlag(usage: string, ...forms: [string, (...times: Time[]) => object, boolean?][]) {
  return (text: string): object => {
    if (text === '0') return { count: 0 };
    for (const [form, toFields, allowsAll] of forms) {
      const [, nodes, ...times] =
        new RegExp(`^(${NODES}${allowsAll ? '|all' : ''})${form}$`).exec(text.trim()) ?? [];
      if (nodes === undefined) continue;
      const fields = toFields(...times.map((time) => (/^\d+$/.test(time) ? Number(time) : time)));
      return { ...nodeFields(nodes), ...fields };
    }
    throw new InvalidArgumentError(
      `It must be ${usage}. Specify the nodes as a share, a count, or a selection such as class=home or name=ann+bob.`,
    );
  };
}

/** Parses the affected nodes. A number with a decimal point is a fraction of the nodes, and an integer is a count. */
function nodeFields(nodes: string): object {
  if (nodes === 'all') return {};
  if (nodes.includes('=')) return { where: nodes };
  return nodes.includes('.') ? { share: numberFlag(nodes) } : { count: Number(nodes) };
}

/** Parses a probability, or a burst. Other text, such as a range or a mistake, is left to `parseRequest`. */
function lossFlag(text: string): unknown {
  if (!text.includes('@')) return toNumber(text);
  const [, probability, from, until] = new RegExp(`^([^@]+)${OPEN_SPAN}$`).exec(text) ?? [];
  if (probability !== undefined)
    return {
      probability: toNumber(probability),
      ...toSpanFields(from === '0' ? '0s' : from, until),
    };
  throw new InvalidArgumentError(
    'It must be a probability, such as 0.05, or a burst, such as 0.3@10s-20s.',
  );
}

/** Parses options such as :batch=2:leave=true. */
function optionFields(text: Time, known: readonly string[]): object {
  const options = String(text)
    .split(':')
    .slice(1)
    .map((option) => option.split('='));
  const names = options.map(([name]) => name);
  const wrong = names.find((name, at) => !known.includes(name) || names.indexOf(name) < at);
  if (wrong !== undefined) {
    throw new InvalidArgumentError(
      known.includes(wrong)
        ? `:${wrong} is given twice: remove one.`
        : `:${wrong} is not an option: use ${known.join(', ')}.`,
    );
  }
  const parse = (name: string, value: string) =>
    name === 'leave' ? toBoolean(value) : name === 'batch' ? toNumber(value) : value;
  return Object.fromEntries(options.map(([name, value]) => [name, parse(name, value)]));
}

const PARTITION_WORDS: ReadonlyMap<string, string> = new Map([
  ['one-way', 'oneWay'],
  ['inbound', 'inbound'],
  ['datagrams', 'datagrams'],
]);

/**
 * Parses the options that follow the nodes in a --partition value, such as :inbound:region=east-us. Not every colon
 * starts an option, because the value in a node selection may contain colons.
 */
function partitionFields(text: string): object {
  const options = text.split(/:(?=(?:one-way|inbound|datagrams|all)(?::|$)|[^=:]+=)/).slice(1);
  const wrong = options.find(
    (option) => !PARTITION_WORDS.has(option) && option !== 'all' && !option.includes('='),
  );
  if (wrong !== undefined)
    throw new InvalidArgumentError(
      `:${wrong} is not valid: use :one-way, :inbound, :datagrams, :all, or a selection of nodes.`,
    );
  const fields = options.map((option) =>
    PARTITION_WORDS.has(option) ? [PARTITION_WORDS.get(option), true] : ['peers', option],
  );
  if (new Set(fields.map(([name]) => name)).size === fields.length)
    return Object.fromEntries(fields);
  throw new InvalidArgumentError(
    'Each option can appear only once, and there can be at most two selections of nodes: to select several values, join them with +, as in region=a+b.',
  );
}

/**
 * Builds the `from` and `until` fields of a fault. `beside` is another time in the same flag value. If `beside` is a
 * duration, a `from` of 0 without a unit is read as 0s. This is unambiguous, because there is no round 0.
 */
function toSpanFields(from: Time, until: Time, beside = until): { from?: Time; until?: Time } {
  return {
    ...(from !== undefined && { from: from === 0 && typeof beside === 'string' ? '0s' : from }),
    ...(until !== undefined && { until }),
  };
}

function toAtFields(at: Time, until: Time): object {
  const { from, ...end } = toSpanFields(at, until);
  return { at: from, ...end };
}

function joinTimes(at: Time, last: Time): object {
  if (last === undefined) return { at };
  const [from, until] = [at, last].map((time) => parseAmount(String(time), 'duration'));
  if (from !== null && until !== null && until >= from)
    return { at, over: amountText(until - from, 'duration') };
  throw new InvalidArgumentError(
    'Both times need a unit, and the second must not be earlier than the first, as in 10@30s-60s.',
  );
}
