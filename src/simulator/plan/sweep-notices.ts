/** The warnings about a sweep as a whole. */
import {
  distinctMessages,
  joinMessages,
  type Message,
  messageKey,
  msg,
  setting,
} from '../../base/errors/index.ts';
import { type Settings, toRecord } from '../../base/schema/record.ts';
import { formatCount } from '../../base/text/index.ts';
import type { Request } from '../requests/parse-request.ts';
import type { SharedWork } from '../requests/shared-work.ts';
import type { SimulationSource } from '../requests/simulation.ts';
import type { SimulationPlan } from './plan.ts';

interface PlannedRow {
  readonly plan: SimulationPlan;
  readonly shared?: SharedWork;
}

/** Returns the warnings about settings that rows got to match the others, and about rows that still do not. */
export function describeSweep(
  rows: readonly PlannedRow[],
  request: Request,
  simulations: readonly SimulationSource[],
): Message[] {
  const plans = rows.map(({ plan }) => plan);
  const exchange = plans.find(({ timedKind }) => timedKind?.isBroadcast === false);
  const isMixed = exchange !== undefined && plans.some(({ timedKind }) => timedKind?.isBroadcast);
  const isUnset = (field: string) =>
    isMixed &&
    request.lists.protocol !== undefined &&
    [request.lists, request.fields, ...simulations.map(({ spec }) => toRecord(spec))].every(
      (settings) => settings[field] === undefined,
    );
  const changed = rows
    .map((row) => ({ name: nameRow(row, request), added: findAdded(row, isUnset) }))
    .filter(({ added }) => Object.keys(added).length > 0);
  const clauses = Array.from(
    Map.groupBy(changed, ({ added }) => JSON.stringify(added)).values(),
    (same) => {
      const names = distinctMessages(same.map(({ name }) => name));
      const subject =
        names.length > 1
          ? msg`${joinMessages(names.slice(0, -1), ', ')}${names.length > 2 ? ',' : ''} and ${names.at(-1)!} run`
          : msg`${names[0]} runs`;
      return msg`${subject} with ${setting(same[0].added)}`;
    },
  );
  const warnings =
    clauses.length > 0 ? [msg`to match the other rows, ${joinMessages(clauses, '; ')}`] : [];
  if (isMixed && !plans.some(({ spec }) => spec.items === 1)) {
    warnings.push(
      msg`${exchange.protocol.name} spreads one item, so it is not ranked against protocols with another number of items: to rank it, use ${setting({ items: 1 })}`,
    );
  }
  return warnings;
}

/** Returns the settings that a row would need in order to run alone as it does in its sweep. */
function findAdded(
  { plan: { spec, timedKind }, shared }: PlannedRow,
  isUnset: (field: string) => boolean,
): Settings {
  const ofExchanges = timedKind?.isBroadcast === false && {
    ...(isUnset('latency') && isUnset('regions') && !spec.live && { latency: spec.latency }),
    ...(isUnset('start') && spec.nodes === undefined && spec.start && { start: spec.start }),
  };
  return { ...ofExchanges, ...shared };
}

/** Names the protocol, with its duration and interval if those are swept, because they have separate item counts. */
function nameRow({ plan: { spec, protocol }, shared }: PlannedRow, { lists }: Request): Message {
  const timing = (['duration', 'itemInterval'] as const)
    .filter((field) => shared?.items !== undefined && lists[field]?.length > 1)
    .map((field) => [field, spec[field]]);
  return timing.length === 0
    ? protocol.name
    : msg`${protocol.name} (${setting(Object.fromEntries(timing))})`;
}

/** Keeps each warning only in the first row that has it. If the warning names its row, it also counts the others. */
export function withoutRepeatedWarnings<Row extends PlannedRow>(rows: readonly Row[]): Row[] {
  const all = rows.flatMap(({ plan }) => plan.warnings.map((warning) => ({ plan, warning })));
  const repeats = Map.groupBy(all, ({ plan, warning }) =>
    messageKey(warning).replace(`${plan.name}: `, ''),
  );
  const kept = Array.from(repeats.values(), ([{ plan, warning }, ...others]) => {
    const { length } = others.filter((other) => messageKey(other.warning) !== messageKey(warning));
    const also =
      length === 0 ? '' : `; this also applies to ${formatCount(length, 'other simulation')}`;
    return { plan, warning: msg`${warning}${also}` };
  });
  const byPlan = Map.groupBy(kept, ({ plan }) => plan);
  return rows.map((row) => {
    const warnings = (byPlan.get(row.plan) ?? []).map(({ warning }) => warning);
    return { ...row, plan: { ...row.plan, warnings } };
  });
}
