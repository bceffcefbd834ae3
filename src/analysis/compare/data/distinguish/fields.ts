/**
 * Determines how whole simulations differ, for `gossip results` and for the lists and titles of the web UI. These have
 * only the texts of fields. The web UI's first chunk includes this module, so unlike `distinguish`, which needs typed
 * samples, it must not import the schemas of settings.
 */

import {
  PARAMETER_DEFAULTS,
  SETTING_DEFAULTS,
} from '../../../../simulator/model/notation/setting-defaults.gen.ts';
import { LEADING_COLUMNS, listColumnsAt } from '../../../../simulator/model/setting-texts.ts';
import { PARAMETER_FIELDS } from '../../../../strategies/parameter-fields.ts';
import { isDetermined } from '../determined.ts';

/** A simulation with the texts of its fields, keyed by column name. See `formatFields`. */
export interface WithFields {
  readonly fields: Readonly<Record<string, string>>;
}

/** The placeholder value for a field that a simulation does not have. */
export const NONE = '-';

/**
 * Maps the name of each notable setting to its default value. A title mentions such a setting whenever its value
 * differs from the default. The settings appear in titles in this order.
 */
const NOTABLE_SETTINGS = new Map(
  [
    ...LEADING_COLUMNS,
    // The text column of `upload: nodes`.
    'upload',
    ...listColumnsAt('notable'),
  ].map((name) => [name, SETTING_DEFAULTS[name] ?? NONE]),
);

/** The minor fields that have a fixed name. `betweenness_sample` is not a setting, so it has no declaration. */
const MINOR_FIELDS = new Set([...listColumnsAt('minor'), 'betweenness_sample']);

/** The settings whose names look like those of a protocol's parameters, besides the notable ones. */
const OTHER_SETTINGS = [...PARAMETER_FIELDS, 'start', 'redraw', 'latency', 'items', 'peers'];

/**
 * Checks whether a field is minor. Most minor fields are derived from other fields. A title mentions one only if the
 * title would otherwise be identical to that of another simulation.
 */
export function isMinorField(name: string): boolean {
  return MINOR_FIELDS.has(name) || name.startsWith('graph ');
}

/** Returns the text of a field. A notable setting that is absent has its default. */
export function valueIn(simulation: WithFields, name: string): string {
  return readField(simulation, name) ?? NOTABLE_SETTINGS.get(name) ?? NONE;
}

/** Returns the text of a field as it is stored, or undefined if the simulation lacks it. */
export function readField({ fields }: WithFields, name: string): string | undefined {
  return Object.hasOwn(fields, name) ? fields[name] : undefined;
}

/** Returns the protocol of a timed simulation, or an empty string for a simulation in rounds. */
export function timedProtocolOf(simulation: WithFields): string {
  return 'latency' in simulation.fields ? valueIn(simulation, 'protocol') : '';
}

/** Returns the names of the fields that any of the simulations has. */
export function listFields(all: readonly WithFields[]): string[] {
  return [...new Set(all.flatMap(({ fields }) => Object.keys(fields)))];
}

/**
 * Returns the names of the fields in which simulations differ. A field named `graph <name>` holds the hash of that
 * graph, and is compared only among the simulations that use the graph.
 */
export function differingFields(all: readonly WithFields[]): string[] {
  return listFields(all).filter((name) => {
    const known = all.filter(({ fields }) => name in fields || !name.startsWith('graph '));
    return new Set(known.map((simulation) => readField(simulation, name) ?? NONE)).size > 1;
  });
}

/** Checks whether another field determines this one: `dLow` can follow from `d`, and any parameter from a preset. */
export function isFollowing(all: readonly WithFields[], name: string): boolean {
  const read = (field: string) => (simulation: WithFields) => valueIn(simulation, field);
  return listCauses(name).some(
    (cause) => cause !== name && isDetermined(all, read(name), read(cause)),
  );
}

function listCauses(name: string): string[] {
  if (name === 'source') return ['start'];
  const isSetting =
    NOTABLE_SETTINGS.has(name) || OTHER_SETTINGS.includes(name) || name.includes('_');
  return isSetting ? [] : ['preset', name.replace(/[A-Z].*/, '')];
}

/** Checks whether a field is a parameter of a built-in algorithm, and differs from its default. */
function isTuned(simulation: WithFields, name: string): boolean {
  if (!Object.hasOwn(PARAMETER_DEFAULTS, name)) return false;
  return ![NONE, `${PARAMETER_DEFAULTS[name]}`].includes(valueIn(simulation, name));
}

/**
 * How titles are read. A title that stands `alone` mentions each parameter and notable setting that differs from its default. Titles
 * that stand `together` omit what all share, and mention a setting that varies even at its default, as in "no faults".
 */
export type TitleContext = 'alone' | 'together';

/** Returns, for each simulation, the fields that its title mentions. Omits minor fields and those that follow others. */
export function selectTitleFields(
  all: readonly (WithFields & { readonly algorithm: string })[],
  context: TitleContext,
): string[][] {
  const names = [...new Set([...NOTABLE_SETTINGS.keys(), ...listFields(all)])].filter(
    (name) => !isMinorField(name),
  );
  const has = (simulation: WithFields, name: string) =>
    NOTABLE_SETTINGS.has(name) || valueIn(simulation, name) !== NONE;
  const varies = (some: readonly WithFields[], name: string) =>
    some.some((simulation) => valueIn(simulation, name) !== valueIn(some[0], name));
  const overall = names.filter((name) => {
    const having = all.filter((simulation) => has(simulation, name));
    return varies(having, name) && !isFollowing(having, name);
  });
  // A field that varies among the simulations of one strategy and protocol is judged among those alone.
  const subjects = all.map(
    (simulation) => `${timedProtocolOf(simulation)} ${simulation.algorithm}`,
  );
  const bySubject = new Map<string, string[]>();
  for (const [subject, siblings] of Map.groupBy(all, (_, index) => subjects[index])) {
    const distinguishes = (name: string) =>
      varies(siblings, name) ? !isFollowing(siblings, name) : overall.includes(name);
    bySubject.set(subject, names.filter(distinguishes));
  }
  return all.map((simulation, index) =>
    names.filter((name) => {
      if (name === 'protocol' && timedProtocolOf(simulation) !== '') return false;
      if (name.startsWith('item') && simulation.fields.items === '0') return false;
      if (isTuned(simulation, name) && (context === 'alone' || varies(all, name))) return true;
      if (context === 'alone' && NOTABLE_SETTINGS.has(name))
        return ![NONE, NOTABLE_SETTINGS.get(name)].includes(valueIn(simulation, name));
      return has(simulation, name) && bySubject.get(subjects[index])!.includes(name);
    }),
  );
}
