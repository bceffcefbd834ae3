import { CONTROL, type Form } from './form.ts';
import type { FormSchemas } from './resources.ts';

/** A preset for the form: a question that a simulation can answer, and the settings needed to answer it. */
export interface Intent {
  readonly title: string;
  readonly summary: string;
  readonly algorithms: readonly string[];
  readonly fields: Readonly<Record<string, string>>;
}

const INTENTS: readonly Intent[] = [
  {
    title: 'Which strategy is fastest?',
    summary: 'Compare how nodes choose their partners.',
    algorithms: ['default', 'default_memory', 'default_complex_memory', 'community_probabilities'],
    fields: {},
  },
  {
    title: 'How does a rumor spread?',
    summary: 'One node knows the rumor at the start.',
    algorithms: ['default'],
    fields: { start: 'source' },
  },
  {
    title: 'How fast do nodes agree?',
    summary: 'Neighbors average their values, as in a sensor network.',
    algorithms: ['default'],
    fields: { aggregate: 'mean' },
  },
  {
    title: 'What if messages are lost?',
    summary: 'Compare how a rumor spreads with 20 % message loss and with no loss.',
    algorithms: ['default'],
    fields: { start: 'source', 'faults.loss': '0.2', [CONTROL]: 'yes' },
  },
];
/** The algorithms of the first preset in `INTENTS`. A new form selects them by default. */
export const FIRST_ALGORITHMS = INTENTS[0].algorithms;
/** The names of all form fields that any preset in `INTENTS` sets. */
const FIELDS = [...new Set(INTENTS.flatMap(({ fields }) => Object.keys(fields)))];

/** Returns the presets (intents) whose algorithms and fields the server supports. */
export function listSupportedIntents({ spec, parameters }: FormSchemas): Intent[] {
  return INTENTS.filter(
    ({ algorithms, fields }) =>
      algorithms.every((name) => parameters[name] !== undefined) &&
      Object.keys(fields).every((name) => name === CONTROL || spec[name] !== undefined),
  );
}

/**
 * Applies a preset (intent) to the form, and returns the resulting algorithms and fields. Fields that no preset uses
 * keep their values.
 */
export function withIntent({ fields }: Form, intent: Intent): Pick<Form, 'algorithms' | 'fields'> {
  const others = Object.entries(fields).filter(([name]) => !FIELDS.includes(name));
  return {
    algorithms: intent.algorithms,
    fields: { ...Object.fromEntries(others), ...intent.fields },
  };
}

/** Returns whether the form's current settings match a preset (intent). */
export function hasIntent({ algorithms, fields }: Form, intent: Intent): boolean {
  return (
    `${[...algorithms].sort()}` === `${[...intent.algorithms].sort()}` &&
    FIELDS.every((name) => (fields[name] ?? '') === (intent.fields[name] ?? ''))
  );
}
