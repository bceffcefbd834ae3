import type { WithFields } from '../../../../../analysis/compare/data/distinguish/fields.ts';
import type { Simulation } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import {
  PARAMETER_DEFAULTS,
  SETTING_DEFAULTS,
} from '../../../../../simulator/model/notation/setting-defaults.gen.ts';
import { createTitles } from '../../simulation-titles.ts';

/** The fields that hold strategy parameters. */
export const STRATEGY_FIELDS = [...Object.keys(PARAMETER_DEFAULTS), 'parameters'];

/**
 * Default values for settings that may be missing from a simulation's `fields`. These settings are stored only if they
 * differ from the default.
 */
const FIELD_DEFAULTS: Readonly<Record<string, string>> = {
  faults: 'none',
  protocol: SETTING_DEFAULTS.protocol,
  fan_out: SETTING_DEFAULTS.fan_out,
};

/**
 * Describes how each simulation differs from the others of its kind on the same graphs, such as "10 % loss · a rumor".
 * Names and seeds are omitted, because lists already show them.
 */
export function differences<
  T extends Pick<
    Simulation,
    'algorithm' | 'graphs' | 'fields' | 'faults' | 'isTimed' | 'tableFiles'
  >,
>(all: readonly T[]): ReadonlyMap<T, string> {
  return new Map(
    [...Map.groupBy(all, ({ graphs, isTimed }) => `${graphs} ${isTimed}`).values()].flatMap(
      (group) =>
        createTitles(
          group.map(({ algorithm, fields, faults, tableFiles }) => ({
            algorithm,
            fields,
            faults,
            tableFiles,
          })),
        ).map(({ details }, index) => [group[index], details.join(' · ')] as const),
    ),
  );
}

/** Returns the value of a field or, if it is absent, its default. Returns undefined if there is neither. */
export function getFieldValue({ fields }: WithFields, name: string): string | undefined {
  return [fields, FIELD_DEFAULTS].find((texts) => Object.hasOwn(texts, name))?.[name];
}
