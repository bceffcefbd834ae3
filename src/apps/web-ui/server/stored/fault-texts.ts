/** Describes the faults of a simulation in words, for titles in the web UI. */

import { formatCount } from '../../../../base/text/index.ts';
import { type ListedFault, listFaults, sortEntries } from '../../../../model/faults/fault-list.ts';
import { faultName } from '../../../../model/faults/fault-names.ts';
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
  probability: (probability: number) => `${percent(probability)} loss`,
  batch: (batch: number | string) => `in batches of ${String(batch).replace('%', ' %')},`,
  down: (time: string) => `down ${duration(time)},`,
  wait: (time: string) => `${duration(time)} apart`,
  stagger: (time: string) => `(stagger ${duration(time)})`,
  leave: () => 'with leaves',
  grace: (time: string) => `(grace ${duration(time)})`,
  address: (address: string) => `(${address} address)`,
  amnesia: () => 'with amnesia',
  oneWay: () => 'one way',
  inbound: () => 'only inbound',
  datagrams: () => 'only datagrams',
};

/** A longer schedule is described by its kinds of faults. */
const MAX_DESCRIBED_ENTRIES = 3;

/** Returns one description for each fault, such as "10 % loss" or "crash of 10 % in round 2". */
export function describeFaults({ loss, schedule = [], ...singles }: FaultSpec = {}): string[] {
  const entries = sortEntries({ schedule });
  return [
    ...(loss === undefined ? [] : [`${percent(loss)} loss`]),
    ...listFaults(singles).map(describeFault),
    ...(entries.length > MAX_DESCRIBED_ENTRIES ? [summarize(entries)] : entries.map(describeFault)),
  ].map((text) => text.toWellFormed());
}

function describeFault({ kind, fault }: ListedFault): string {
  const words = Object.entries(fault)
    .filter(([, value]) => value !== undefined && value !== false)
    .map(([name, value]) => FIELDS[name]?.(value as never) ?? `${name} ${value}`);
  return (kind === 'loss' ? words : [faultName(kind), ...words]).join(' ');
}

/** Returns a text such as "schedule of 12 faults (restart, loss)". */
function summarize(entries: readonly ListedFault[]): string {
  const kinds = [...new Set(entries.map(({ kind }) => faultName(kind)))];
  const named = kinds.slice(0, MAX_DESCRIBED_ENTRIES).join(', ');
  const more = kinds.length > MAX_DESCRIBED_ENTRIES ? ', …' : '';
  return `schedule of ${formatCount(entries.length, 'fault')} (${named}${more})`;
}
