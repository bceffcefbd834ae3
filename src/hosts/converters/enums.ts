import {
  Aggregate,
  DurationKind,
  Fate,
  Memory,
  Schedule,
} from '../../base/gen/gossip/v1/host_pb.ts';
import type {
  Aggregate as AggregateName,
  Duration,
  DeliveryResult as FateName,
  Schedule as ScheduleName,
} from '../../simulator/model/index.ts';
import type { MemoryKind } from '../../strategies/partners/memory.ts';

/** Maps aggregate names, which specs and hosts use, to their protobuf enum values. */
export const AGGREGATE_CODES = {
  minimum: Aggregate.MINIMUM,
  maximum: Aggregate.MAXIMUM,
  mean: Aggregate.MEAN,
} as const satisfies Record<AggregateName, Aggregate>;

/** Maps schedule names to their protobuf enum values. */
export const SCHEDULE_CODES = {
  ascending: Schedule.ASCENDING,
  shuffled: Schedule.SHUFFLED,
  random: Schedule.RANDOM,
  synchronous: Schedule.SYNCHRONOUS,
  asynchronous: Schedule.ASYNCHRONOUS,
} as const satisfies Record<ScheduleName, Schedule>;

/** Maps the kinds of memory to their protobuf enum values. */
export const MEMORY_CODES = {
  none: Memory.NONE,
  plain: Memory.PLAIN,
  complex: Memory.COMPLEX,
} as const satisfies Record<MemoryKind, Memory>;

/** Maps the possible results of an exchange (delivered, request lost or reply lost) to their protobuf enum values. */
export const FATE_CODES = {
  delivered: Fate.UNSPECIFIED,
  'request lost': Fate.REQUEST_LOST,
  'reply lost': Fate.REPLY_LOST,
} as const satisfies Record<FateName, Fate>;

/** Maps the kinds of duration distributions to their protobuf enum values. */
export const DURATION_CODES = {
  fixed: DurationKind.FIXED,
  exponential: DurationKind.EXPONENTIAL,
  weibull: DurationKind.WEIBULL,
  pareto: DurationKind.PARETO,
} as const satisfies Record<Duration['kind'], DurationKind>;

/**
 * Looks up an enum value in `codes` and returns its name. Returns undefined if the value has no name, as is usually the
 * case for `UNSPECIFIED`.
 */
export function findEnumName<Word extends string>(
  codes: Readonly<Record<Word, number>>,
  code: number,
): Word | undefined {
  return (Object.keys(codes) as Word[]).find((name) => codes[name] === code);
}
