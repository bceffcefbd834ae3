/** Describes the faults of a simulation in words, for titles in the web UI. */
import { formatCount } from '../../../../base/errors/index.ts';
import type { FaultSpec, LengthsSpec } from '../../../../model/faults/fault-spec.ts';

const percent = (share: number) => `${Number((100 * share).toPrecision(10))} %`;
/** Inserts a space between the number and the unit of a duration: "50ms" becomes "50 ms". */
const duration = (time: string) => time.replace(/(?<=\d)(?=[a-z])/, ' ');
/** A time in a spec: either a number of rounds, or a duration string such as "50ms". */
type Time = number | string;
const length = (time: Time) =>
  typeof time === 'number' ? formatCount(time, 'round') : duration(time);
const moment = (word: string) => (time: Time) =>
  typeof time === 'number'
    ? `${word === 'at' ? 'in' : word} round ${time}`
    : `${word} ${duration(time)}`;

function lengths({ mean, distribution, shape }: LengthsSpec): string {
  const form = distribution === 'exponential' ? '' : `, distribution ${distribution}`;
  return `${length(mean)}${form}${shape === undefined ? '' : `, shape ${shape}`}`;
}

/** The formatter for each field of a fault. A field that is not listed is written as its name and value. */
const FIELDS: Readonly<Record<string, (value: never) => string>> = {
  share: (share: number) => `of ${percent(share)}`,
  count: (count: number) => `of ${formatCount(count, 'node')}`,
  nodes: (nodes: string[]) => `of node${nodes.length === 1 ? '' : 's'} ${nodes.join(' ')}`,
  community: (name: string) => `of community ${name}`,
  where: (selection: string) => `with ${selection}`,
  peers: (selection: string) => `toward ${selection}`,
  at: moment('at'),
  from: moment('from'),
  until: moment('until'),
  rate: (rate: number) => `at a rate of ${percent(rate)}`,
  recover: (mean: Time) => `for ${length(mean)}`,
  length: (time: string) => `for ${duration(time)}`,
  delay: (time: string) => `for ${duration(time)}`,
  every: (time: string) => `every ${duration(time)}`,
  over: (time: string) => `over ${duration(time)}`,
  session: (session: LengthsSpec) => `(up ${lengths(session)},`,
  pause: (pause: LengthsSpec) => `down ${lengths(pause)})`,
  amnesia: () => 'with amnesia',
  oneWay: () => 'one way',
  inbound: () => 'only inbound',
  datagrams: () => 'only datagrams',
};

/** Returns one description for each fault, such as "10 % loss" or "crash of 10 % in round 2". */
export function describeFaults({ loss, ...others }: FaultSpec = {}): string[] {
  const texts = Object.entries(others).flatMap(([fault, fields]) => {
    const words = Object.entries(fields ?? {})
      .filter(([, value]) => value !== undefined && value !== false)
      .map(([name, value]) => FIELDS[name]?.(value as never) ?? `${name} ${value}`);
    return fields === undefined ? [] : [fault === 'slow' ? 'delay' : fault, ...words].join(' ');
  });
  return [...(loss === undefined ? [] : [`${percent(loss)} loss`]), ...texts].map((text) =>
    text.toWellFormed(),
  );
}
